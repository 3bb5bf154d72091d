"""Orders the choices of a question. An assignment has one order, so that a class can discuss "the second choice"."""

from dataclasses import replace
from random import Random

from core.models import Assignment, AssignmentWork, LabRun
from core.teaching.exercise_format.answer_types import Choice
from core.teaching.exercise_format.question import Question


def shuffled(question: Question, owner: Assignment | LabRun) -> Question:
    """Return the question with its choices in the order of an assignment, or of a run."""
    if question.shuffle is False or not isinstance(question.answer, Choice):
        return question
    if isinstance(owner, LabRun) and owner.pk and (work := AssignmentWork.owning(owner.cluster_id)):
        owner = work.classroom
    choices = list(question.answer.choices.items())
    Random(f"{owner.pk} {question.ask}").shuffle(choices)
    return replace(question, answer=Choice(dict(choices)))
