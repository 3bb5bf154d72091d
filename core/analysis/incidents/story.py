"""Describes an incident from its cause to its symptom. The dashboard, recordings and `manage.py why` all show this."""

from dataclasses import dataclass, fields
from math import inf
from typing import Any, NamedTuple

from core.analysis.incidents.changes import Change
from core.analysis.incidents.commands import commands_for
from core.analysis.incidents.disabled_loops import statement
from core.analysis.incidents.grouping import CauseState, Incident
from core.analysis.incidents.problem import Problem, Source
from core.analysis.incidents.step_times import step_times
from core.analysis.incidents.story_steps import Section, about_workloads, explanations_of, sections_of, select_steps
from core.analysis.incidents.undone_work import effects, undone_work
from core.analysis.incidents.user_impact import (
    harm_to_users,
    has_unknown_rules,
    reasons_text,
    recovery_text,
    requests_text,
    still_working,
)
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.isolation import isolating
from core.analysis.readmodel.secrecy import CAUSE_HIDDEN
from core.analysis.why.answer import Chain, Clause, Evidence, Mismatch, Next, Verdict
from core.analysis.why.containers import reported
from core.analysis.why.formatting import capitalized, short_list
from core.analysis.why.mismatches import field_text
from core.analysis.why.subjects import ETCD, address_of
from core.analysis.why.symptoms import NOT_RESPONDING
from core.journal.sentences import actor_name
from core.kubernetes.kubelet.backoff import RESET_AFTER
from core.lib.kube.objects import Key
from core.lib.language import marked, tr

NEXT_MAX = 2
WITHOUT_CAUSE = {
    CauseState.UNKNOWN: marked("The cause is unknown: no recorded change fits the explanation."),
    CauseState.EXPIRED: marked("The cause is unknown: it may be older than the history that this cluster keeps."),
    CauseState.UNEXAMINED: marked("The cluster has too many incidents to look for the cause of this one."),
    CauseState.HIDDEN: CAUSE_HIDDEN,
}


class StoryStep(NamedTuple):
    """One effect of the cause. `time` is the cluster time at which it began, if that is recorded."""

    text: str
    verdict: Verdict
    evidence: Evidence
    time: float | None = None


class Upcoming(NamedTuple):
    """What `subject` does at the cluster time `time`. Without a time, the text names a condition."""

    text: str
    time: float | None
    subject: str

    def seen_from(self, now: float) -> Next:
        """Return the same with the seconds that remain at the cluster time `now`."""
        return Next(self.text, None if self.time is None else max(0.0, self.time - now), self.subject)


@dataclass(frozen=True, slots=True)
class Story:
    """An incident in the viewer's language. A text is empty if there is nothing to report.

    cause, trigger   who changed what, and the later change that made it take effect
    summary          the first step that names a field, or else the first step that is no assumption
    mismatches       the fields to look at, each with the value that it needs and the one that was found
    advice           what the user must do or decide
    undone           what a part that is down leaves undone
    would_not_happen  what stops without that part, if nothing is undone yet
    user_impact      how that part affects users; if it does not, `still_works` has the text
    failed_percent   of the current requests to the first subject; the title has the same figure
    reasons          why requests fail, if they do so for several reasons; the counts include all of them
    focus            the subjects that the diagram shows
    commands         show the same on a real cluster
    """

    title: str
    cause: str
    trigger: str = ""
    steps: tuple[StoryStep, ...] = ()
    summary: str = ""
    mismatches: tuple[Mismatch, ...] = ()
    advice: str = ""
    still_works: str = ""
    next: tuple[Upcoming, ...] = ()
    failed_percent: int = 0
    failed_requests: int = 0
    focus: tuple[str, ...] = ()
    commands: tuple[str, ...] = ()
    undone: tuple[StoryStep, ...] = ()
    would_not_happen: str = ""
    user_impact: str = ""
    reasons: str = ""

    def as_chain(self, now: float) -> Chain:
        """Return the steps in the form of an explanation, at the cluster time `now`."""
        clauses = tuple(Clause(step.text, step.verdict, step.evidence) for step in self.steps)
        return Chain(self.title, clauses, tuple(each.seen_from(now) for each in self.next))


@isolating
def story_of(view: ClusterView, incident: Incident) -> Story:
    """Describe an incident. While an exercise hides components, return only the symptom."""
    first = incident.problems[0]
    if view.hidden:
        return Story(first.text, cause_text(incident))
    explanations = explanations_of(view, incident)
    sections = sections_of(view, incident, explanations)
    percent = view.recent_traffic.failed_percent(first.subject.removeprefix("service/"))
    title = recovery_text(incident) or _title(view, first)
    clauses = select_steps(view, sections, title)
    times = step_times(view, incident, clauses)
    mismatches = {each.mismatch.field._replace(value=""): each.mismatch for each in clauses if each.mismatch}
    advice = [each.advice for each in mismatches.values() if each.advice] or [each.advice for each in sections]
    advice = advice if any(advice) else [each.advice for each in clauses]
    subjects = [
        *(each.subject for each in incident.problems),
        *(each.evidence.subject for each in clauses),
        *(address_of(each.resource, Key(each.namespace, each.name)) for each in mismatches),
    ]
    undone = undone_work(view, incident.problems)
    return Story(
        title=title,
        cause=cause_text(incident),
        trigger=change_text(incident.trigger) if incident.trigger else "",
        steps=tuple(StoryStep(*each[:3], time) for each, time in zip(clauses, times, strict=True)),
        summary=max(clauses, key=lambda each: (bool(each.mismatch), not each.is_assumption)).text if clauses else "",
        mismatches=tuple(mismatches.values()),
        advice=" ".join(dict.fromkeys(filter(None, advice))),
        still_works=" ".join(still_working(view, incident, mismatches)),
        next=_upcoming(view, sections),
        failed_percent=percent,
        failed_requests=incident.failed_requests,
        focus=tuple(dict.fromkeys(subjects)),
        commands=tuple(commands_for(view, incident, explanations[0] if explanations else [])),
        undone=tuple(StoryStep(*each[:3]) for each in undone),
        would_not_happen="" if undone else _would_not_happen(view, incident),
        user_impact=harm_to_users(view, incident),
        reasons=reasons_text(view, incident),
    )


def _would_not_happen(view: ClusterView, incident: Incident) -> str:
    effect = next(effects(view, incident.problems), "")
    if any(has_unknown_rules(view, problem) for problem in incident.problems):
        return f"{effect} {tr('Past rules are not recorded.')}"
    return effect


def _upcoming(view: ClusterView, sections: list[Section]) -> tuple[Upcoming, ...]:
    events = {about_workloads(view, each.text): each for section in sections for each in section.next}
    found = (
        Upcoming(text, None if each.after is None else view.now + each.after, each.subject)
        for text, each in events.items()
    )
    return tuple(sorted(found, key=lambda each: each.time or inf)[:NEXT_MAX])


def _title(view: ClusterView, problem: Problem) -> str:
    """Report what users notice, in words that stay the same while a container restarts or a probe flaps."""
    name, etcd = problem.name.replace(" default/", " "), view.status["etcd"]
    if text := requests_text(view, problem.subject.removeprefix("service/")):
        return text
    if problem.subject == f"{ETCD}/" and not problem.fault:
        if not etcd["quorum"]:
            return tr("etcd has lost its quorum, and accepts no writes")
        if etcd.get("held") or etcd["leader"]:
            return tr("Writes to etcd are delayed")
        return tr("etcd is electing a leader")
    if problem.is_disabled_controller:
        return capitalized(statement(view, problem))
    if problem.source == Source.SILENT_NODE:
        return NOT_RESPONDING.statement_about(name)
    if problem.source == Source.OBJECT and _keeps_restarting(view, (*problem.affected, problem.subject)[0]):
        return tr("{name} keeps restarting", name=name)
    return f"{name}: {problem.symptom}".replace("ErrImagePull", "ImagePullBackOff")


def _keeps_restarting(view: ClusterView, subject: str) -> bool:
    kind, _, key = subject.partition("/")
    pod = view.objects.get("pods", *key.partition("/")[::2]) if kind == "pod" else None
    if pod is None or pod["spec"].get("restartPolicy") != "Always":
        return False
    exits = (each.last_end.get("finishedAt") for each in reported(pod) if each.exits_repeatedly)
    return any((view.age(stamp) or 0.0) < RESET_AFTER for stamp in exits if stamp)


def story_fields(view: ClusterView, story: Story) -> dict[str, Any]:
    """Return a story as `why --json` and the control API have it."""
    return {each.name: getattr(story, each.name) for each in fields(story)} | {
        "steps": list(map(_step_fields, story.steps)),
        "undone": list(map(_step_fields, story.undone)),
        "mismatches": [
            {"field": field_text(view, each.field), "wanted": each.wanted, "found": each.found}
            for each in story.mismatches
        ],
        "next": [each._asdict() for each in story.next],
    }


def _step_fields(step: StoryStep) -> dict[str, Any]:
    return step._asdict() | {"evidence": step.evidence._asdict()}


def cause_text(incident: Incident) -> str:
    """Report who changed what, or why the incident has no cause."""
    if (cause := incident.cause) is None:
        return tr(WITHOUT_CAUSE[incident.cause_state])
    if not cause.related:
        return change_text(cause)
    return tr(
        "{cause} (also: {others})", cause=change_text(cause), others=short_list(list(map(change_text, cause.related)))
    )


def change_text(change: Change) -> str:
    """Report who changed what. The event log's sentence about some faults does not name their actor."""
    actor = actor_name(change.actor)
    return f"{change.summary} ({actor})" if change.event and actor not in change.summary else change.summary
