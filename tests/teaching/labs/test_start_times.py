"""A solution passes whenever its cluster starts, because *Do it for me* replays it in a learner's cluster."""

from contextlib import closing

import pytest

from core.teaching.authoring.solution_file import read_solution
from core.teaching.authoring.solutions import player
from core.teaching.authoring.solutions.proofs import completed_steps
from core.teaching.scripts.virtual_cluster import START
from tests.support.soak import sweep
from tests.support.teaching.labs.catalog import CATALOGUE, shared_lab

SECOND_WITH_THE_LATEST_TAINT = 7


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("second", sweep(range(10), [SECOND_WITH_THE_LATEST_TAINT]))
def test_the_solution_waits_for_the_taint_of_a_node_under_pressure(monkeypatch, second):
    """The kubelet checks its memory and reports its status every ten seconds, so the taint can take two periods."""
    folder = CATALOGUE / "operations-quality-of-service"
    lab = shared_lab(folder)
    monkeypatch.setattr(player, "START", START + second)
    with closing(player.Player(lab, player.create_cluster(lab, seed=3))) as playing:
        answers = list(completed_steps(playing, read_solution(folder)))
    assert len(answers) == len(lab.steps)
