"""Proves the built-in drills. Workers share tests by file, so each `test_proofs_*.py` takes a part of the catalog."""

import pytest

from core.teaching.drills import jobs
from core.teaching.drills.proofs import NOT_PROVEN, seeds_to_prove
from core.teaching.exercise_format.loading.loader import lab_name
from core.teaching.exercise_format.loading.registry import DRILLS, outage_names
from tests.support.soak import cases
from tests.support.teaching.labs.drills import observed_proofs

FOLDERS = sorted(path for path in DRILLS.iterdir() if path.is_dir())
OUTAGES = [folder for folder in FOLDERS if lab_name(folder) in outage_names()]
PARTS = 2


def is_about_symptom(note):
    """The check of every built-in drill must test its symptom."""
    return note.text.startswith(f"{NOT_PROVEN} the symptom")


def proofs(part):
    """Return the test of one part. Each drill has its own seeds, so that together they cover many variants."""

    @pytest.mark.parametrize("more", cases(1, 5))
    @pytest.mark.parametrize("folder", FOLDERS[part::PARTS], ids=lambda folder: folder.name)
    def test_drill_is_proven(folder, more, monkeypatch):
        seed = int(folder.name.partition("-")[0]) + 100 * more
        monkeypatch.setattr(jobs, "proofs", observed_proofs)
        for each in seeds_to_prove(folder, [seed]):
            problems = [note.text for note in jobs.prove(folder, each) if note.is_problem or is_about_symptom(note)]
            assert not problems, "\n".join(
                [f"./manage.py drill check {folder.name} --seed {each} --verbose", *problems]
            )

    return test_drill_is_proven
