"""Orders the choices of a question. An assignment has one order, so that a class can discuss "the second choice"."""

from dataclasses import replace
from random import Random

from core.models import Assignment, AssignmentWork, LabRun
from core.teaching.exercise_format.answer_types import Choice
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.question import Question


def shuffled(question: Question, lab: Lab, owner: Assignment | LabRun) -> Question:
    """Return the question with its choices in the order of an assignment, or of a run."""
    is_shuffled = not lab.has_legacy_lesson if question.shuffle is None else question.shuffle
    if not is_shuffled or not isinstance(question.answer, Choice):
        return question
    if isinstance(owner, LabRun) and owner.pk and (work := AssignmentWork.owning(owner.cluster_id)):
        owner = work.classroom
    choices = list(question.answer.choices.items())
    Random(f"{owner.pk} {question.ask}").shuffle(choices)
    return replace(question, answer=Choice(dict(choices)))
