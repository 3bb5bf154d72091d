"""Submissions of a released version open and get the same grade, however the lessons have changed since."""

from pathlib import Path

import pytest
import yaml

from core.teaching.exercise_format.loading.curriculum import INTERNALS
from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.runs.grading import OTHER_EDITION, grade

FOLDER = Path(__file__).parent / "submissions" / "6d0b96d3"
GRADES = yaml.safe_load((FOLDER / "grades.yaml").read_text())
PREDICTION = {None: "", True: ", right", False: ", wrong"}


def test_the_edition_of_earlier_runs_has_their_steps_in_order():
    """Progress, polls and submissions are stored by step id, and a run stores its place as an index."""
    released = {name: list(steps) for name, steps in GRADES.items() if not name.endswith("-skipped")}
    labs = {name: lab_named(name, edition="4cfee4b9") for name in INTERNALS}
    assert {name: [step.id for step in labs[name].steps] for name in INTERNALS} == released


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("name", GRADES)
def test_submission_gets_the_same_grade(name):
    with (FOLDER / f"{name}.cvz").open("rb") as file:
        result = grade(file)
    steps = [(row.id, ("passed" if row.passed else "open") + PREDICTION[row.right]) for row in result.rows]
    assert steps == list(GRADES[name].items()), "a run in progress also stores its place in this order"
    assert set(result.notes) <= {OTHER_EDITION}
