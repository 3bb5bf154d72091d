"""The built-in game days, in virtual time: the naive design misses, a hardened one meets, a half-hardened one misses."""

from itertools import combinations

import pytest

from core.lib.kube.pods import requests_of
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.exercise_format.loading.registry import GAME_DAYS, game_day_catalog, lab_catalog
from core.teaching.game_days import proofs
from core.teaching.scripts.script import read_script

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


@pytest.mark.parametrize("folder", FOLDERS, ids=lambda folder: folder.name)
def test_untouched_cluster_misses_and_the_first_design_meets(folder):
    """The first game day also plays a half-hardened design, and its largest `kubectl scale`."""
    is_first = folder == FOLDERS[0]
    designs = 2 if is_first else 1
    commands = list(scale_commands(folder))[-1:] if is_first else []
    notes = list(proofs.prove(folder, 1, designs, commands))
    assert [note.text for note in notes if note.is_problem] == []
    assert len(notes) == 1 + designs + len(commands)
    assert proofs.read_claims((folder / proofs.DESIGNS).read_text())[0].is_met


@pytest.mark.soak
@pytest.mark.parametrize("seed", range(1, 5))
@pytest.mark.parametrize("folder", FOLDERS, ids=lambda folder: folder.name)
def test_game_day_is_proven_and_no_scale_command_wins_it(folder, seed):
    """Each seed proves all designs and the largest command. The second one proves all commands."""
    commands = list(scale_commands(folder))
    notes = list(proofs.prove(folder, seed, None, commands if seed == 2 else commands[-1:]))
    assert [note.text for note in notes if note.is_problem] == []
    assert len(notes) >= 4


@pytest.mark.quick
def test_game_days_are_translated_and_not_among_the_labs():
    game_days = game_day_catalog()
    assert list(game_days) == ["losing-a-node", "losing-a-zone", "bad-rollout", "traffic-spike", "your-own-application"]
    assert [problem for lab in game_days.values() for problem in lab.translations.problems] == []
    assert [name for name, lab in game_days.items() if lab.translations.lacking != {"de": 0}] == []
    assert game_days.keys().isdisjoint(lab_catalog().labs)
