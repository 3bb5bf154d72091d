"""Reads which events of a challenge have happened, and what else the player has changed."""

from dataclasses import dataclass
from math import inf

from core.journal import reading
from core.journal.actors import SENT_FROM_OUTSIDE
from core.journal.events import ClockSet, Intervened
from core.journal.events.base import JournalEvent
from core.lib.kube.manual_roles import ManualRole
from core.models import TAKEN_OVER, ChallengeRun, ChaosExperiment, Fault
from core.simulator.faults.experiments.parsing import API_VERBS
from core.simulator.faults.experiments.steps import Step
from core.teaching.challenges.progress import end_of
from core.teaching.challenges.scenario import events_of

ENTRIES_MAX = 2000
ROLE_VERBS = ("take-over", "hand-back")
WRITTEN_BY_ROLES = ("pods", "nodes", "endpointslices.discovery.k8s.io", "events")
DELAY_MAX = 15.0  # virtual seconds by which a slow worker can perform an event late


@dataclass(frozen=True, slots=True)
class Deviations:
    """How a run differs from one in which the player did every job, and nothing else.

    helped          the roles that Kubernetes had for some or all of the time
    has_changes     the player injected a fault, or changed an object that no role writes
    has_missed      an event did not happen, for example because its Pod was deleted
    has_extra_time  the player or an instructor paused or slowed the clock
    """

    helped: tuple[ManualRole, ...] = ()
    has_changes: bool = False
    has_missed: bool = False
    has_extra_time: bool = False

    @property
    def is_same_scenario(self) -> bool:
        """Whether both clusters met the same events, so that the work explains their difference."""
        return not (self.has_changes or self.has_missed)


def past_events(run: ChallengeRun, elapsed: float) -> list[Step]:
    """Return the events of the experiment that have happened in the first `elapsed` seconds."""
    faults = _entries(run, Intervened)
    experiments = ChaosExperiment.objects.filter(cluster=run.cluster_id, began=run.began)
    ended = experiments.values_list("ended", flat=True).first() or inf

    def has_happened(event: Step) -> bool:
        if event.verb in API_VERBS:
            return run.began + event.at <= ended
        return any(_is_event(run, entry, event) for entry in faults)

    due = (event for event in events_of(run.experiment) if event.at <= elapsed)
    return list(filter(has_happened, due))


def deviations_of(run: ChallengeRun, stopped_at: float = inf) -> Deviations:
    """Return the deviations of a run that is over, or that an instructor has ended at the virtual time `stopped_at`."""
    end, events = min(end_of(run), stopped_at), events_of(run.experiment)
    elapsed = end - run.began
    is_early = end < end_of(run)
    overdue = [event for event in events if not is_early or event.at + DELAY_MAX <= elapsed]
    others = [
        entry
        for entry in _entries(run, Intervened)
        if entry.time < end and entry.event.verb not in ROLE_VERBS
        if not any(_is_event(run, entry, event) for event in events)
    ]
    kept = _kept_targets(run)
    return Deviations(
        helped=tuple(role for role in ManualRole if role.target not in kept),
        has_changes=bool(others) or _has_other_writes(run, end),
        has_missed=not set(overdue) <= set(past_events(run, elapsed)),
        has_extra_time=any(_is_slowed(run, entry) for entry in _entries(run, ClockSet)),
    )


def _entries[H: JournalEvent](run: ChallengeRun, kind: type[H]) -> list[reading.Entry[H]]:
    found = reading.newest(run.cluster_id, [kind], ENTRIES_MAX)
    return [entry for entry in found if entry.time >= run.began]


def _is_event(run: ChallengeRun, entry: reading.Entry[Intervened], event: Step) -> bool:
    is_on_time = -0.1 <= entry.time - run.began - event.at <= DELAY_MAX
    return is_on_time and (entry.event.verb, entry.event.target, entry.event.peer) == event[1:4]


def _kept_targets(run: ChallengeRun) -> set[str]:
    """Return the targets of the roles that the player had from the start to the end."""
    taken = Fault.objects.filter(cluster=run.cluster_id, kind=TAKEN_OVER, since__lte=run.began)
    return set(taken.exclude(healed__lt=end_of(run)).values_list("target", flat=True))


def _has_other_writes(run: ChallengeRun, end: float) -> bool:
    """The experiment's own requests also count as a person's."""
    writes = run.cluster.revisions.filter(time__gte=run.began, time__lt=end_of(run))
    scales = sum(event.verb in API_VERBS for event in events_of(run.experiment) if run.began + event.at <= end)
    return writes.filter(SENT_FROM_OUTSIDE).exclude(resource__in=WRITTEN_BY_ROLES).count() > scales


def _is_slowed(run: ChallengeRun, entry: reading.Entry[ClockSet]) -> bool:
    is_pause = entry.event.paused and entry.time > run.began
    return entry.time < end_of(run) and (is_pause or entry.event.speed < 1)
