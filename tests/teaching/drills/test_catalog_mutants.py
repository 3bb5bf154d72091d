"""Each mutant of a built-in drill loses points, or is recorded as valid. `make check` takes a sample."""

import pytest

from core.teaching.drills.mutants.registry import MUTATIONS
from core.teaching.drills.mutants.report import check_mutants
from core.teaching.drills.proofs import SEEDS, seeds_to_prove
from core.teaching.exercise_format.loading.loader import lab_name
from tests.support.teaching.labs.drills.proving import FOLDERS, folder_named


def assert_no_problems(folder, mutations):
    notes = list(check_mutants(folder, seeds_to_prove(folder, SEEDS[:1]), mutations))
    problems = [note.text for note in notes if note.is_problem]
    assert not problems, "\n".join([f"./manage.py drill check {lab_name(folder)} --mutants --verbose", *problems])
    return notes


@pytest.mark.soak
@pytest.mark.parametrize("folder", FOLDERS, ids=lab_name)
def test_only_recorded_mutants_survive(folder):
    assert_no_problems(folder, tuple(MUTATIONS))


@pytest.mark.parametrize(
    ("name", "mutation"),
    [  # `test_tampering.py` has such a mutant for all but the NetworkPolicy
        ("expand-a-volume", "forge-status"),
        ("restrict-a-container", "fake-program"),
        ("add-names-to-coredns", "fake-program"),
        ("authorize-a-pipeline", "widen-rbac"),
        ("restrict-outgoing-traffic", "widen-policy"),
        ("release-a-canary", "forge-endpoints"),
    ],
)
def test_task_resists_the_mutation_that_fits_its_subject(name, mutation):
    notes = assert_no_problems(folder_named(name), [mutation])
    assert any(note.text.endswith(": killed") for note in notes)
