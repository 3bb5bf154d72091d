"""False solutions of the built-in drills lose points, and unusual ones pass."""

import random

import pytest

from core.teaching.exercise_format.loading.loader import lab_name
from tests.support.soak import sweep
from tests.support.teaching.labs.drills.proving import FOLDERS, folder_named
from tests.support.teaching.labs.drills.solutions.grading import grade
from tests.support.teaching.labs.drills.solutions.parsing import CASES, read_solutions

NAMES = sorted(
    (path.stem for path in sorted(CASES.glob("*"))), key=lambda name: random.Random(f"solutions {name}").random()
)
BY_NAME = {folder.name: folder for folder in FOLDERS}
FOLDERS = [BY_NAME[name] for name in NAMES]


@pytest.mark.parametrize("folder", sweep(FOLDERS, [folder_named("restore-brings-nothing-back")]), ids=lab_name)
def test_solutions_get_their_results(folder):
    solutions = list(read_solutions(folder))
    results = list(grade(folder, solutions))
    assert [each.summary for each in results if not each.is_expected] == []
    assert len(results) == len(solutions) > 0
