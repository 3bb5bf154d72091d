"""Every built-in lab that sets `prepare` can be finished after random detours, with no unearned or lost point."""

from random import Random

import pytest

from core.teaching.labs.loading.loader import read_lab
from core.teaching.labs.solutions.proofs import read_solution
from tests.support.soak import cases
from tests.support.teaching.labs.catalog import CATALOGUE
from tests.support.teaching.labs.detours import DETOURS, DetourRun
from tests.support.teaching.labs.virtual_learner import VirtualLearner

pytestmark = [pytest.mark.long, pytest.mark.django_db(transaction=True)]

FOLDERS = sorted(card.parent for card in CATALOGUE.glob("*/lab.yaml") if "\nprepare: true" in f"\n{card.read_text()}")


@pytest.mark.parametrize("seed", cases(1, 6))
@pytest.mark.parametrize("folder", FOLDERS, ids=lambda folder: folder.name)
def test_lab_survives_detours(client, monkeypatch, folder, seed):
    """The first seed takes two detours, and those of `make soak` take all."""
    lab, random = read_lab(folder), Random(f"{folder.name} {seed}")
    learner = VirtualLearner(client, monkeypatch, lab, seed + 3)  # `lab check` plays the seeds 1 and 2
    run = DetourRun(learner, read_solution(folder, lab.release), random)
    try:
        run.play(random.sample(DETOURS, len(DETOURS) if seed else 2))
    except Exception as error:
        error.add_note("\n".join([f"{folder.name}, seed {seed}", *run.moves, learner.footer]))
        raise
    finally:
        learner.terminal.close()
