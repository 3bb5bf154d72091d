"""The built-in game days, in virtual time: the naive design misses, a hardened one meets, a half-hardened one misses."""

from itertools import combinations

import pytest

from core.lib.kube.pods import requests_of
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.exercise_format.loading.registry import GAME_DAYS, game_day_catalog, lab_catalog
from core.teaching.game_days import proofs
from core.teaching.scripts.script import read_script
from tests.support.soak import cases

FOLDERS = sorted(path for path in GAME_DAYS.iterdir() if path.is_dir() and "own-application" not in path.name)


def scale_commands(folder):
    """Claim that each `kubectl scale` within the resource budget misses. The last one scales the most."""
    lab = read_lab(folder)
    specs = {obj["metadata"]["name"]: obj["spec"] for obj in lab.beginning.objects if obj["kind"] == "Deployment"}
    tiers = [tier.name for tier in lab.experiment.tiers]

    def cost(scaled):
        return sum(
            scaled.get(name, spec["replicas"]) * requests_of(spec["template"])["cpu"] for name, spec in specs.items()
        )

    for names in (*combinations(tiers, 1), tiers):
        replicas = 2
        while cost(dict.fromkeys(names, replicas)) <= lab.experiment.objective.cpu_millis:
            command = f"kubectl scale deployment {' '.join(names)} --replicas={replicas}"
            yield proofs.NAIVE._replace(script=read_script("scale", f"> {command}\n> run 30s"), name=command)
            replicas += 1


@pytest.mark.parametrize("more", cases(1, 4))
@pytest.mark.parametrize("folder", FOLDERS, ids=lambda folder: folder.name)
def test_game_day_is_proven_and_no_scale_command_wins_it(folder, more):
    """The first seed proves the first two designs and one command, and the seeds of `make soak` prove all."""
    commands = list(scale_commands(folder))
    notes = list(proofs.prove(folder, 1 + more, None if more else 2, commands if more == 1 else commands[-1:]))
    assert [note.text for note in notes if note.is_problem] == []
    assert len(notes) >= 4


@pytest.mark.quick
def test_game_days_are_translated_and_not_among_the_labs():
    game_days = game_day_catalog()
    assert list(game_days) == ["losing-a-node", "losing-a-zone", "bad-rollout", "traffic-spike", "your-own-application"]
    assert [problem for lab in game_days.values() for problem in lab.translations.problems] == []
    assert [name for name, lab in game_days.items() if lab.translations.lacking != {"de": 0}] == []
    assert game_days.keys().isdisjoint(lab_catalog().labs)
