"""What a workload's status may count: one row a rule."""

from typing import Any

import pytest

from core.lib.kube.objects import Obj
from tests.support.lib.apimachinery.validation.table import Table, cases, updated, workload

pytestmark = pytest.mark.quick

RUNNING = workload() | {"status": {"replicas": 2, "readyReplicas": 1, "collisionCount": 1}}
DEPLOYMENT_STATUS: Table = {
    "one available": ({"status.availableReplicas": 1},),
    "more available than ready": (
        {"status.availableReplicas": 2},
        "status.availableReplicas: Invalid value: 2: cannot be greater than readyReplicas",
    ),
    "more ready than there are": (
        {"status.readyReplicas": 3},
        "status.readyReplicas: Invalid value: 3: cannot be greater than status.replicas",
    ),
    "negative": (
        {"status.observedGeneration": -1},
        "status.observedGeneration: Invalid value: -1: must be greater than or equal to 0",
    ),
    "fewer collisions": (
        {"status.collisionCount": 0},
        "status.collisionCount: Invalid value: 0: cannot be decremented",
    ),
}


@cases(
    deployment=("deployments.apps", RUNNING, DEPLOYMENT_STATUS),
)
def test_a_status(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert updated(name, obj, changes, "status") == causes
