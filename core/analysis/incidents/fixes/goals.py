"""What a fix must achieve on a copy, besides ending problems: a typed call succeeds, a wait ends, or a notice is gone."""

from dataclasses import dataclass

from core.analysis.incidents.explanations import steps_of
from core.analysis.incidents.fixes.repeats.model import Repeat
from core.analysis.incidents.fixes.repeats.sending import repeat_call
from core.analysis.incidents.fixes.verification import view_of
from core.analysis.incidents.typed_call import CALL, last_failure
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.answer import Clause, Verdict
from core.analysis.why.calls.question import explain_call
from core.analysis.why.notices.model import Notice
from core.analysis.why.notices.table import notices_of
from core.lib.kube.failed_calls import FailedCall
from core.simulator.jobs.runner import Runner

NoticeKey = tuple[object, ...]


@dataclass(frozen=True, slots=True)
class CallGoal:
    """The typed call succeeds."""

    repeat: Repeat
    subject: str = CALL

    def is_met(self, copy: Runner) -> bool:
        """Repeat the call."""
        return repeat_call(copy, self.repeat) is None

    def failure(self, copy: Runner) -> FailedCall | None:
        """Repeat the call, and return how it fails. Return None if it succeeds, or if the copy cannot send it."""
        failed = repeat_call(copy, self.repeat)
        if failed is None or not failed.was_sent:
            return None
        copy.save()
        recorded = last_failure(view_of(copy))
        return failed.call or (recorded.call if recorded else None)

    def clauses(self, copy: Runner) -> list[Clause]:
        """Explain why the call fails on a copy."""
        call = self.failure(copy)
        return call_clauses(view_of(copy), call) if call else []


@dataclass(frozen=True, slots=True)
class WaitGoal:
    """An object that has no problem, such as an unused claim, no longer waits."""

    subject: str

    def is_met(self, copy: Runner) -> bool:
        """Return whether the explanation of the object has nothing left that waits or fails."""
        return not is_waiting(view_of(copy), self.subject)

    def clauses(self, copy: Runner) -> list[Clause]:
        """The subject's own explanation has all there is."""
        return []


@dataclass(frozen=True, slots=True)
class NoticeGoal:
    """These notices are gone."""

    subject: str
    keys: frozenset[NoticeKey]

    def is_met(self, copy: Runner) -> bool:
        """Return whether the copy has none of the notices."""
        return not self.clauses(copy)

    def clauses(self, copy: Runner) -> list[Clause]:
        """Return those that remain on a copy."""
        return [each.clause for each in notices_of(view_of(copy)) if notice_key(each) in self.keys]


def notice_key(notice: Notice) -> NoticeKey:
    """Identify a notice by its field, because a wrong edit can change its text."""
    mismatch = notice.clause.mismatch
    return notice.kind, notice.subject, mismatch and mismatch.field.path


def is_waiting(view: ClusterView, subject: str) -> bool:
    """Return whether the explanation of a subject has anything that waits or fails."""
    return any(each.verdict != Verdict.HOLDS for _, answer in steps_of(view, subject) for each in answer.clauses)


def call_clauses(view: ClusterView, call: FailedCall) -> list[Clause]:
    """Return every clause from a failed call to its root cause, also those that a display leaves out."""
    answer = explain_call(view, call)
    causes = steps_of(view, answer.because) if answer.because else []
    return [*answer.clauses, *(clause for _, cause in causes for clause in cause.clauses)]
