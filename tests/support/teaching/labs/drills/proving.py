"""Plays each built-in drill, task and outage once, with one cause and one repair.

Workers share tests by file, so each `test_repairs_*.py` takes a part of the catalog.
"""

import pytest

from core.simulator.jobs.client import JobClient
from core.teaching.drills.proofs import WARNING
from core.teaching.exercise_format.loading.loader import lab_name
from core.teaching.exercise_format.loading.registry import DRILLS, outage_names
from core.teaching.scripts.proof import Note
from tests.support.teaching.labs.drills import observed_proofs

FOLDERS = sorted(path for path in DRILLS.iterdir() if path.is_dir())
OUTAGES = [folder for folder in FOLDERS if lab_name(folder) in outage_names()]
PARTS = 3


def folder_named(name):
    (folder,) = (each for each in FOLDERS if lab_name(each) == name)
    return folder


def first_seed(folder):
    """Each exercise has its own seeds, so that together they cover many variants."""
    return int(folder.name.partition("-")[0])


def assert_proven(notes, folder, seed):
    """A built-in drill must also be complete."""
    problems = [note.text for note in notes if note.is_problem or note.text.startswith(WARNING)]
    assert not problems, "\n".join([f"./manage.py drill check {folder.name} --seed {seed} --verbose", *problems])


def repairs(part):
    """Return the test of one part."""

    @pytest.mark.parametrize("folder", FOLDERS[part::PARTS], ids=lambda folder: folder.name)
    def test_exercise_fails_until_it_is_repaired(folder):
        seed = first_seed(folder)
        results = JobClient("proofs").results(lambda: (observed_proofs.prove_repair, folder, seed))
        notes = [each if isinstance(each, Note) else Note(str(each)) for each in results]
        assert_proven(notes, folder, seed)
        outcome = [note.text for note in notes if note.text][-1]
        assert "# The check passes." in outcome or "needs a running server" in outcome

    return test_exercise_fails_until_it_is_repaired
