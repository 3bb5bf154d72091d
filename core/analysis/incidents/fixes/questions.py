"""Decides what a search for an explanation is about: the typed call, a notice or a wait."""

from collections.abc import Sequence
from typing import NamedTuple

from core.analysis.incidents.detection import detect
from core.analysis.incidents.fixes.goals import CallGoal, NoticeGoal, WaitGoal, call_clauses, is_waiting, notice_key
from core.analysis.incidents.fixes.model import Topic
from core.analysis.incidents.fixes.repeats.model import repeat_of
from core.analysis.incidents.fixes.typed_calls import subjects_on_path, workload_subject
from core.analysis.incidents.fixes.verification import Goal
from core.analysis.incidents.typed_call import CALL, last_failure
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.answer import Clause
from core.analysis.why.notices.table import notices_of


class Question(NamedTuple):
    """What to search for outside an incident. `clauses` is the explanation, unless the subjects have it."""

    topic: Topic
    subjects: frozenset[str]
    goal: Goal | None
    clauses: Sequence[Clause] = ()


def question_at(view: ClusterView, address: str) -> Question | None:
    """Return None if the subject has nothing that fails, waits, or has a notice with a correction."""
    if address == CALL:
        return call_question(view)
    subject = workload_subject(view, address)
    progressing = {each.subject for each in detect(view) if address in (each.subject, *each.affected)}
    notices = [each for each in notices_of(view, address) if each.clause.mismatch and each.clause.mismatch.correction]
    if notices:
        goal = NoticeGoal(notices[0].subject, frozenset(map(notice_key, notices)))
        subjects = frozenset({*progressing, *(each.subject for each in notices)})
        return Question(Topic.NOTICE, subjects, goal, [each.clause for each in notices])
    if progressing:
        return Question(Topic.WAIT, frozenset(progressing), None)
    return Question(Topic.WAIT, frozenset({subject}), WaitGoal(subject)) if is_waiting(view, subject) else None


def call_question(view: ClusterView) -> Question | None:
    """Return the question about the last typed call, if that has failed. One that cannot be repeated has no goal."""
    if (failure := last_failure(view)) is None:
        return None
    clauses, repeat = call_clauses(view, failure.call), repeat_of(view, failure.call)
    subjects = frozenset(subjects_on_path(view, failure.call, clauses))
    return Question(Topic.CALL, subjects, CallGoal(repeat) if repeat else None, clauses)


def incident_subjects(address: str, question: Question | None) -> frozenset[str]:
    """Return the subjects whose incident is also that of this address."""
    return question.subjects if question and question.topic == Topic.CALL else frozenset({address})
