"""Every built-in lab that sets `prepare` can be finished after random detours, with no unearned or lost point."""

import time
from dataclasses import replace
from random import Random

import pytest

from core.teaching.authoring.solution_file import read_solution
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.runs import prepared_state
from core.teaching.scripts.virtual_cluster import START
from tests.support.soak import cases, sweep
from tests.support.teaching.labs.catalog import CATALOGUE
from tests.support.teaching.labs.detours import DETOURS, DetourRun
from tests.support.teaching.labs.virtual_learner import VirtualLearner

pytestmark = pytest.mark.django_db(transaction=True)

FOLDERS = sorted(card.parent for card in CATALOGUE.glob("*/lab.yaml") if "\nprepare: true" in f"\n{card.read_text()}")
CHECKED = [CATALOGUE / "basics-namespaces"]  # it has goals about both objects and files
WITH_CLIENT_CERTIFICATES = {"admin-rbac"}  # the instance's CA is valid only from the machine's date
DAY = 24 * 3600


def play(client, monkeypatch, folder, seed, choose_detours):
    lab, random = read_lab(folder), Random(f"{folder.name} {seed}")
    start = (time.time() // DAY + 1) * DAY if folder.name in WITH_CLIENT_CERTIFICATES else START
    learner = VirtualLearner(client, monkeypatch, lab, seed + 3, start)  # `lab check` plays the seeds 1 and 2
    run = DetourRun(learner, read_solution(folder), random)
    try:
        run.play(choose_detours(random))
    except Exception as error:
        error.add_note("\n".join([f"{folder.name}, seed {seed}", *run.moves, learner.footer]))
        raise
    finally:
        learner.terminal.close()


@pytest.mark.parametrize("seed", cases(1, 6))
@pytest.mark.parametrize("folder", sweep(FOLDERS, CHECKED), ids=lambda folder: folder.name)
def test_lab_survives_detours(client, monkeypatch, folder, seed):
    """The first seed takes two detours, and the others take all."""
    play(client, monkeypatch, folder, seed, lambda random: random.sample(DETOURS, len(DETOURS) if seed else 2))


@pytest.mark.parametrize(
    ("mutation", "message"), [({"is_supplied": False}, "unearned pass"), ({"passed": None}, "the run has")]
)
def test_wrong_points_are_found(client, monkeypatch, mutation, message):
    completed = prepared_state._completed

    def mutant(step, *rest):
        return replace(completed(step, *rest), **(mutation if step.kind == "act" else {}))

    monkeypatch.setattr(prepared_state, "_completed", mutant)
    with pytest.raises(AssertionError, match=message):
        play(client, monkeypatch, CATALOGUE / "basics-pods", 0, lambda _: ["skip"] * 4)
