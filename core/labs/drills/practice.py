"""A learner's progress through the drills: the status of each, the totals by domain, and which to do next."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

from core.labs.drills.curricula import WEIGHTS
from core.labs.drills.drill import DIFFICULTIES, DOMAINS, DRILL, TASK, Drill
from core.labs.drills.results import result_of
from core.labs.model.lab import Lab
from core.language import marked, tr
from core.models import ArchivedRun, LabRun

NEW, STARTED, TRIED, SOLVED = "new", "started", "tried", "solved"
KINDS = {DRILL: marked("Repair drill"), TASK: marked("Hands-on task")}
STATUSES = {
    NEW: marked("Not started"),
    STARTED: marked("In progress"),
    TRIED: marked("Tried, not solved"),
    SOLVED: marked("Solved"),
}


@dataclass(frozen=True, slots=True)
class DrillProgress:
    """One drill, with the learner's newest run. It is solved if any run has earned all of its points."""

    lab: Lab
    card: Drill
    run: LabRun | None
    status: str

    @property
    def kind(self) -> str:
        """Its kind, in the reader's language."""
        return tr(KINDS[self.card.kind])

    @property
    def domain(self) -> str:
        """The title of its domain."""
        return tr(DOMAINS[self.card.domain])

    @property
    def difficulty(self) -> str:
        """Its difficulty, in the reader's language."""
        return tr(DIFFICULTIES[self.card.difficulty])

    @property
    def status_title(self) -> str:
        """Its status, in the reader's language."""
        return tr(STATUSES[self.status])

    @property
    def can_continue(self) -> bool:
        """Whether the newest run is unfinished."""
        return self.run is not None and not result_of(self.run).is_finished


@dataclass(frozen=True, slots=True)
class DomainProgress:
    """The number of drills of a domain, and how many of them are solved."""

    name: str
    title: str
    solved: int
    total: int


def progress_of(
    labs: Iterable[Lab], runs: Sequence[LabRun], archive: Sequence[ArchivedRun] = ()
) -> list[DrillProgress]:
    """Return the progress of each drill. `runs` are oldest first."""
    found = []
    for lab in labs:
        assert lab.drill is not None, "callers pass only drills"
        own = [run for run in runs if run.lab == lab.name]
        archived = [each.as_run() for each in archive if each.lab == lab.name]
        finished = [run for run in archived if result_of(run).is_finished]
        found.append(DrillProgress(lab, lab.drill, own[-1] if own else None, _status([*finished, *own])))
    return found


def _status(runs: Sequence[LabRun]) -> str:
    results = [result_of(run) for run in runs]
    if any(result.is_solved for result in results):
        return SOLVED
    return NEW if not results else TRIED if results[-1].is_finished else STARTED


def matching(drills: Iterable[DrillProgress], filters: Mapping[str, str]) -> list[DrillProgress]:
    """Apply the filters `exam`, `kind`, `domain`, `difficulty`, `status` and `q`. An empty or missing one matches all."""

    def matches(one: DrillProgress) -> bool:
        say = one.lab.translations.say
        text = f"{one.lab.name} {say(one.lab.title)} {say(one.lab.about)}".casefold()
        values = {
            "kind": one.card.kind,
            "domain": one.card.domain,
            "difficulty": one.card.difficulty,
            "status": one.status,
        }
        return (
            all(filters.get(name, "") in ("", value) for name, value in values.items())
            and one.card.domain in WEIGHTS.get(filters.get("exam", ""), DOMAINS)
            and all(word in text for word in filters.get("q", "").casefold().split())
        )

    return list(filter(matches, drills))


def by_domain(drills: Sequence[DrillProgress]) -> dict[str, DomainProgress]:
    """Return the totals of every domain, including those without drills."""
    statuses = {name: [one.status for one in drills if one.card.domain == name] for name in DOMAINS}
    return {
        name: DomainProgress(name, tr(DOMAINS[name]), own.count(SOLVED), len(own)) for name, own in statuses.items()
    }


def suggestion(drills: Sequence[DrillProgress]) -> DrillProgress | None:
    """Return the drill in progress that was used last. Otherwise, return the easiest new one of the weakest domain."""
    if started := [one for one in drills if one.status == STARTED]:
        return max(started, key=lambda one: one.run.moved if one.run else 0)
    domains, levels = by_domain(drills), list(DIFFICULTIES)

    def rank(one: DrillProgress) -> tuple[bool, float, int]:
        domain = domains[one.card.domain]
        return one.status == TRIED, domain.solved / domain.total, levels.index(one.card.difficulty)

    return min((one for one in drills if one.status != SOLVED and one.card.is_available), key=rank, default=None)
