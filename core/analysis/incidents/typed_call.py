"""Finds and explains the last call that a user typed, if it failed."""

from dataclasses import replace
from typing import NamedTuple

from core.analysis.incidents.explanations import for_display, steps_of
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.answer import Chain, Clause
from core.analysis.why.calls.question import explain_call
from core.analysis.why.chains import chain_of
from core.analysis.why.subjects import Subject
from core.journal.events import CallTyped, Continued
from core.lib.kube.failed_calls import LOOKUPS, Cause, FailedCall
from core.lib.kube.stops import Stop
from core.lib.language import tr
from core.simulator.engine.history.past import Forgotten

CALL = "call/"
KEPT_SECONDS = 900
JUST_BEFORE = 0.001  # seconds


class Failure(NamedTuple):
    """A failed call, with the sequence number and the age of its journal event."""

    call: FailedCall
    seq: int
    age: float

    @property
    def title(self) -> str:
        """What kind of call failed."""
        if self.call.cause == Cause.FORBIDDEN:
            return tr("Your API request was denied")
        if self.call.cause == Cause.COMMAND_FAILED:
            return tr("Your command failed")
        return tr("Your DNS lookup failed") if self.call.cause in LOOKUPS else tr("Your request failed")


def last_failure(view: ClusterView) -> Failure | None:
    """There is none in a shared view, while an exercise hides anything, or from before a set-up or a restore."""
    for past in view.journal(CallTyped, most=1) if view.shows_commands else ():
        is_open = past.event.failures and past.age < KEPT_SECONDS
        if is_open and all(each.seq < past.seq for each in view.journal(Continued, most=1)):
            return Failure(past.event.failures[0], past.seq, past.age)
    return None


def explain_failure(view: ClusterView, failure: Failure) -> Chain:
    """Follow the explanation of the call to its root cause."""
    answer = explain_call(view, failure.call)
    causes = steps_of(view, answer.because, is_named=True) if answer.because else []
    if failure.call.stop == Stop.POD_NOT_STARTED:
        answer = replace(answer, clauses=(*answer.clauses, *_before_deletion(view, failure)))
    chain = chain_of([(Subject(CALL, "call"), answer), *causes])
    assert chain is not None
    return replace(for_display(view, chain), question=tr("Why?"))


def _before_deletion(view: ClusterView, failure: Failure) -> list[Clause]:
    """Return why a Pod had not started, with evidence from the time just before it was deleted."""
    time = view.now - failure.age - JUST_BEFORE
    try:
        chain = chain_of(steps_of(ClusterView.at(view.cluster, time), f"pod/{failure.call.client}"))
    except Forgotten:
        return []
    clauses = chain.clauses if chain else ()
    return [each._replace(evidence=each.evidence._replace(at=each.evidence.at or time)) for each in clauses]
