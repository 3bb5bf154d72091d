"""A node in one word."""

import pytest

from core.lib.kube.nodes import pressures, status_of

pytestmark = pytest.mark.quick


def node(*conditions: tuple[str, str], **spec: object) -> dict:
    return {"spec": spec, "status": {"conditions": [{"type": kind, "status": status} for kind, status in conditions]}}


@pytest.mark.parametrize(
    ("obj", "word"),
    [
        (node(("Ready", "True")), "Ready"),
        (node(("Ready", "Unknown")), "NotReady"),
        (node(("MemoryPressure", "False")), "Unknown"),
        (node(("Ready", "True"), unschedulable=True), "Ready,SchedulingDisabled"),
    ],
)
def test_status_of_a_node_is_that_of_kubectl(obj: dict, word: str) -> None:
    assert status_of(obj) == word


def test_node_complains_of_what_is_true_and_wrong() -> None:
    assert pressures(node(("Ready", "True"), ("MemoryPressure", "False"), ("PIDPressure", "True"))) == ["PIDPressure"]
    assert pressures({}) == []
