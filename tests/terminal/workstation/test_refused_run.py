"""`kubectl run --rm` shows why the simulator cannot run a command."""

import pytest

from tests.support.linux.programs.node.shell import on_workstation
from tests.support.world import World

pytestmark = pytest.mark.quick


def test_an_attached_run_prints_the_notice_before_it_deletes_the_pod(db):
    output, status = on_workstation(World(members=1, workers=1), "kubectl run a --attach --rm --image=mysql:8 -- mysql")
    assert "mysql is not simulated" in output
    assert "deleted" in output
    assert status == 125
