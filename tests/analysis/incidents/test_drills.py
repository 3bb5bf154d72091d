"""The readers agree on the clusters that drills break, when nothing is hidden."""

import pytest

from core.teaching.drills import setup
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.exercise_format.loading.registry import lab_named
from tests.support.analysis.incidents.readers import agreed_incidents
from tests.support.soak import sweep
from tests.support.world import START, World

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.mark.parametrize(
    "name",
    sweep(
        [
            "release-never-arrives",
            "exit-code-137",
            "restarts-after-cost-cuts",
            "node-runs-no-commands",
            "deleted-pods-are-not-replaced",
            "api-refuses-connections",
            "every-page-times-out",
            "one-replica-does-all-the-work",
            "lookups-fail-at-peak-load",
            "every-command-is-slow",
        ],
        checked=["every-command-is-slow"],
    ),
)
def test_all_readers_agree(name: str) -> None:
    drill = DrillLab(lab_named(name, 1))
    world = World.as_it_was(setup.set_up(drill.lab.beginning, drill.scripts.setup, 1, START).state, "drill")
    world.run(60)
    assert len(agreed_incidents(world)) == 1
