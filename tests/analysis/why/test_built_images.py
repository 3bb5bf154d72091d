"""Why a Pod cannot pull an image that you have built."""

from contextlib import closing

import pytest

from tests.support.analysis.why.asked import asked
from tests.support.terminal.workstation.docker.shell import Workstation
from tests.support.traffic.clusters import view_of
from tests.support.world import World

pytestmark = pytest.mark.django_db

IMAGE = "registry.example.com/app:1"


def why(world):
    return asked(view_of(world), "pod/default/app")[0]


def test_the_explanation_changes_with_the_push():
    world = World(members=1, workers=1)
    with closing(Workstation(world)) as shell:
        shell.build("FROM alpine\nCMD sleep 9999", f"-t {IMAGE}")
        shell.start_pod("app", IMAGE)
        world.run(100)
        assert "is on the workstation, but not on registry.example.com" in why(world)
        shell.ok(f"docker push {IMAGE}")
        assert "The last pull failed before" in why(world)
        assert "is on the workstation" not in why(world)
