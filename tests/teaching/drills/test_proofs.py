"""The full proofs, with all causes, repairs and shortcuts. `make check` proves one drill and one task with one seed."""

import pytest

from core.teaching.drills import jobs
from core.teaching.drills.proofs import seeds_to_prove
from tests.support.soak import cases, sweep
from tests.support.teaching.labs.drills import observed_proofs
from tests.support.teaching.labs.drills.proving import FOLDERS, assert_proven, first_seed, folder_named

CHECKED = [folder_named("service-unreachable"), folder_named("publish-a-web-server")]


@pytest.mark.parametrize("more", cases(1, 5))
@pytest.mark.parametrize("folder", sweep(FOLDERS, CHECKED), ids=lambda folder: folder.name)
def test_drill_is_proven(folder, more, monkeypatch):
    monkeypatch.setattr(jobs, "proofs", observed_proofs)
    for seed in seeds_to_prove(folder, [first_seed(folder) + 100 * more]):
        assert_proven(jobs.prove(folder, seed), folder, seed)
