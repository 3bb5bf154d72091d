"""Describes an incident from its cause to its symptom. The dashboard, recordings and `manage.py why` all show this."""

from dataclasses import dataclass
from typing import Any, NamedTuple

from core.analysis.incidents.changes import Change
from core.analysis.incidents.commands import commands_for
from core.analysis.incidents.explanations import explanation_of, steps_of
from core.analysis.incidents.grouping import CauseState, Incident
from core.analysis.incidents.step_times import step_times
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.answer import Chain, Clause, Next, Proof, Verdict
from core.analysis.why.spoken import some
from core.journal.sentences import actor_name
from core.lib.language import marked, tr

STEPS_MAX = 5
WITHOUT_CAUSE = {
    CauseState.UNKNOWN: marked("The cause is unknown: no recorded change fits the explanation."),
    CauseState.EXPIRED: marked("The cause is unknown: it may be older than the history that this cluster keeps."),
    CauseState.UNEXAMINED: marked("The cluster has too many incidents to look for the cause of this one."),
    CauseState.HIDDEN: marked("This exercise hides the cause."),
}


class StoryStep(NamedTuple):
    """One effect of the cause. `time` is the cluster time at which it began, if that is recorded."""

    text: str
    verdict: Verdict
    evidence: Proof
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
    """An incident in the viewer's language. A text is empty if there is nothing to say.

    cause, trigger   who changed what, and the later change that made it take effect
    mismatches       the fields to look at, each with the value that it needs and the one that was found
    advice           what the user must do or decide
    failed_percent   of the current requests to the first subject; the title has the same figure
    focus            the subjects that the diagram shows
    commands         show the same on a real cluster
    """

    title: str
    cause: str
    trigger: str = ""
    steps: tuple[StoryStep, ...] = ()
    mismatches: tuple[Any, ...] = ()
    advice: str = ""
    still_works: str = ""
    next: tuple[Upcoming, ...] = ()
    failed_percent: int = 0
    failed_requests: int = 0
    focus: tuple[str, ...] = ()
    commands: tuple[str, ...] = ()

    def as_chain(self, now: float) -> Chain:
        """Return the steps in the form of an explanation, at the cluster time `now`."""
        clauses = tuple(Clause(step.text, step.verdict, step.evidence) for step in self.steps)
        return Chain(self.title, clauses, tuple(each.seen_from(now) for each in self.next))


def story_of(view: ClusterView, incident: Incident) -> Story:
    """Describe an incident. While an exercise hides components, return only the symptom."""
    first = incident.problems[0]
    if view.hidden:
        return Story(first.text, cause_text(incident))
    chain = explanation_of(view, first)
    clauses = chain.clauses[::-1][:STEPS_MAX]
    times = step_times(view, incident, clauses)
    subjects = [*(each.subject for each in incident.problems), *(each.proof.subject for each in clauses)]
    return Story(
        title=first.text,
        cause=cause_text(incident),
        steps=tuple(StoryStep(*each[:3], time) for each, time in zip(clauses, times, strict=True)),
        next=tuple(Upcoming(text, None if after is None else view.now + after, who) for text, after, who in chain.next),
        failed_percent=view.recent_traffic.failed_percent(first.subject.removeprefix("service/")),
        failed_requests=incident.failed_requests,
        focus=tuple(dict.fromkeys(subjects)),
        commands=tuple(commands_for(incident, steps_of(view, first.subject))),
    )


def cause_text(incident: Incident) -> str:
    """Say who changed what, or why the incident has no cause."""
    if (cause := incident.cause) is None:
        return tr(WITHOUT_CAUSE[incident.cause_state])
    if not cause.related:
        return change_text(cause)
    return tr("{cause} (also: {others})", cause=change_text(cause), others=some(list(map(change_text, cause.related))))


def change_text(change: Change) -> str:
    """Say who changed what. The event log's sentence about some faults does not name their actor."""
    actor = actor_name(change.actor)
    return f"{change.summary} ({actor})" if change.event and actor not in change.summary else change.summary
