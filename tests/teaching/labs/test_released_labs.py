"""A built-in lab keeps what the runs, polls and grades of the newest release store about it."""

import pytest

from core.teaching.catalog import ARCHIVED
from core.teaching.exercise_format.loading.curriculum import ORDER
from core.teaching.exercise_format.loading.registry import as_submitted, lab_named, pinned_folders


@pytest.fixture
def released(db):
    labs = [lab_named(name, edition=ARCHIVED[-1]) for name in pinned_folders(ARCHIVED[-1]) if name in ORDER]
    assert len(labs) >= 42
    return labs


def stored_keys(step):
    question = getattr(step, "question", None)
    answer = getattr(question, "answer", None)
    choices = {*getattr(answer, "choices", ()), *getattr(answer, "steps", ())}
    return step.id, step.kind, step.points, getattr(question, "name", ""), choices


def released_or_graded_steps(released_lab):
    """Return the lab's current steps, except for those that were added without points."""
    ids = {step.id for step in released_lab.steps}
    return [step for step in lab_named(released_lab.name).steps if step.id in ids or step.points]


def test_each_lab_keeps_its_steps_points_and_answer_keys(released):
    before = {lab.name: [*map(stored_keys, lab.steps)] for lab in released}
    assert {lab.name: [*map(stored_keys, released_or_graded_steps(lab))] for lab in released} == before


def test_a_submission_is_graded_by_the_goals_of_its_release(released):
    for lab in released:
        assert as_submitted(lab.name, 0, lab.edition).steps == lab.steps, lab.name
