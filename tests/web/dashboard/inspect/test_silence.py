"""Who is not heard, and why: the nearest reason is named."""

from typing import Any

import pytest

from core.journal.events import QuorumChanged
from core.web.dashboard.inspect.silence import FailurePoint, Unavailability, outage, stale, unavailability_of, why_deaf
from tests.support.web.dashboard.scene import member, past, scene

pytestmark = pytest.mark.quick

CUT = ("node/worker-1", "apiserver")
ALONE = [
    member("etcd-0", "leader", hears=["etcd-0"]),
    member("etcd-1", None, hears=[]),
    member("etcd-2", None, hears=[]),
]
LOST = past(QuorumChanged(has=False, alive=1, needed=2), 5)

SILENT = {
    "its machine": (
        {"node/worker-1": "stopped", "kubelet/worker-1": "stopped"},
        {},
        "the machine worker-1 has been stopped",
    ),
    "its own process": ({"kubelet/worker-1": "paused"}, {}, "the kubelet on worker-1 has been paused for 1 min"),
    "its wire": (
        {},
        {"cuts": [CUT]},
        "the network link between worker-1 and the API server has been partitioned for 1 min",
    ),
    "the API server": ({"apiserver": "stopped"}, {}, "the API server has been stopped for 1 min"),
    "etcd": ({}, {"members": ALONE, "journal": [LOST]}, "the etcd cluster has been without quorum for 5 s"),
    "etcd, since nobody remembers when": ({}, {"members": ALONE}, "the etcd cluster is without quorum"),
}


@pytest.mark.parametrize(("states", "more", "says"), SILENT.values(), ids=SILENT)
def test_kubelet_is_not_heard(states: dict[str, str], more: dict[str, Any], says: str) -> None:
    assert str(unavailability_of(scene(states=states, **more), "kubelet/worker-1")).startswith(says)


def test_who_is_at_work_is_heard() -> None:
    assert unavailability_of(scene(), "kubelet/worker-1") is None
    assert unavailability_of(scene(), "scheduler") is None
    assert why_deaf(None) is None


def test_wire_between_two_nodes_keeps_nobody_from_being_heard() -> None:
    moment = scene(machines=("worker-1", "worker-2"), cuts=[("node/worker-1", "node/worker-2")])
    assert unavailability_of(moment, "kubelet/worker-1") is None


def test_component_of_the_control_plane_has_no_node() -> None:
    found = unavailability_of(scene(states={"controller-manager": "stopped"}), "controller-manager")
    assert found == Unavailability(FailurePoint.PROCESS, "the controller manager", "stopped", 60, "controller-manager")
    assert found.sentence == "The controller manager has been stopped for 1 min"


def test_who_runs_but_reaches_nobody_is_deaf_and_who_does_not_run_is_not() -> None:
    deaf = why_deaf(outage(scene(states={"apiserver": "paused"})))
    assert deaf
    assert (
        "Why does it have no effect? The process is running, but the API server has been paused for 1 min. It "
        "receives no watch events, and its updates are not stored."
    ) in deaf.text
    assert why_deaf(unavailability_of(scene(states={"scheduler": "stopped"}), "scheduler")) is None


def test_objects_are_said_to_be_old_while_nothing_can_be_stored() -> None:
    assert stale(scene()) == ()
    assert stale(scene(members=ALONE)) == (
        "This is the last stored state, because the etcd cluster is without quorum.",
    )
