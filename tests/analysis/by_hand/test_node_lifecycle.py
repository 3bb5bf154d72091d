"""The node lifecycle controller's job by hand, and whether its predicted consequences happen."""

import pytest

from core.analysis.by_hand import BadAction
from core.analysis.by_hand.model import Outlook
from core.analysis.gaps import Reason
from core.kubernetes.controllers.nodes.nodelifecycle import GRACE
from core.lib.kube.errors import Invalid
from core.lib.kube.manual_roles import ManualRole
from core.lib.kube.nodes import readiness
from core.lib.kube.pods import is_ready, node_of
from core.lib.kube.taints import DISK_PRESSURE, UNREACHABLE, taints_of
from tests.support.analysis.by_hand import Player
from tests.support.analysis.manual_roles import do

pytestmark = pytest.mark.django_db

EVICTING = f"taint-node worker-1 {UNREACHABLE}:NoExecute"


@pytest.fixture
def player():
    return Player(ManualRole.NODE_LIFECYCLE)


def node(player):
    return player.world.get("nodes", "", "worker-1")


def web_pod(player):
    return next(pod for pod in player.world.all("pods", "default") if node_of(pod) == "worker-1")


def test_a_healthy_node_is_never_silent(player):
    for _ in range(12):
        player.world.run(1)
        assert player.work().items == ()


def test_a_silent_node_is_work_before_its_grace_period_ends_and_then_becomes_a_gap(player):
    do(player.world, "kill node/worker-1", wait=13)
    (item,) = player.work().items
    assert (item.title, item.detail, item.gap) == ("worker-1", "sends no heartbeats", None)
    assert item.since < player.world.now < item.due == item.since + GRACE

    player.world.run(item.due - player.world.now + 1)

    assert player.work().items[0].gap.reason is Reason.HEARTBEAT


def test_no_node_is_silent_while_the_api_server_is_down(player):
    do(player.world, "kill apiserver", wait=20)
    assert player.work().items == ()


def test_a_lost_node_is_marked_and_tainted_as_the_real_controller_would(player):
    do(player.world, "kill node/worker-1", wait=13)

    assert player.finish_work() == [
        "mark-node-unknown",
        "mark-pods-not-ready",
        "taint-node",
        "taint-node",
    ]

    assert not is_ready(web_pod(player))
    assert player.hand_back("nodes", "pods") == []


def test_a_tainted_node_is_still_work_while_its_pods_are_ready(player):
    do(player.world, "kill node/worker-1", wait=13)
    for action in (
        "mark-node-unknown worker-1",
        EVICTING,
        f"taint-node worker-1 {UNREACHABLE}:NoSchedule",
    ):
        assert "Warning" not in player.send(action)

    assert is_ready(web_pod(player))
    assert player.work().items[0].gap.reason is Reason.READY_PODS


def test_a_node_that_is_back_loses_its_taints(player):
    do(player.world, "kill node/worker-1", wait=13)
    player.finish_work()
    do(player.world, "restart node/worker-1", wait=15)
    labels = ["Remove taint NoSchedule", "Remove taint NoExecute"]
    assert player.items() == [("worker-1", "ready, but still tainted", labels)]

    player.finish_work()

    assert taints_of(node(player)) == []
    assert player.hand_back("nodes") == []


def test_no_execute_taints_must_go_when_no_node_is_ready(player):
    do(player.world, "kill node/worker-1", wait=13)
    player.finish_work()
    do(player.world, "kill node/worker-2", wait=13)

    assert "untaint-node" in player.finish_work()
    assert player.hand_back("nodes", "pods") == []


def test_a_cordoned_node_needs_its_taint(player):
    player.world.patch("nodes", "", "worker-1", {"spec": {"unschedulable": True}})
    assert player.items() == [
        ("worker-1", "ready, but unschedulable", ["Add taint unschedulable:NoSchedule"]),
    ]
    player.finish_work()
    assert player.hand_back("nodes") == []


def test_a_taint_on_a_healthy_node_evicts_its_pods_when_predicted(player):
    shown = player.preview(EVICTING)
    assert shown.outlook is Outlook.HARMFUL
    assert shown.consequence.endswith("would be evicted in 5 min.")

    name = web_pod(player)["metadata"]["name"]

    player.send(EVICTING, wait=298)

    assert "deletionTimestamp" not in player.pod(name)["metadata"]
    player.world.run(10)
    assert f"default/{name}" not in player.web_pods()


def test_a_running_kubelet_corrects_its_node_and_its_pods(player):
    assert "would report its status again" in player.send("mark-node-unknown worker-1", wait=11)
    assert readiness(node(player)) == "True"
    assert "as ready again" in player.send("mark-pods-not-ready worker-1", wait=11)
    assert is_ready(web_pod(player))


def test_the_api_server_refuses_a_taint_that_the_node_has(player):
    player.send(f"taint-node worker-1 {DISK_PRESSURE}:NoSchedule")
    with pytest.raises(Invalid):
        player.send(f"taint-node worker-1 {DISK_PRESSURE}:NoSchedule")


def test_the_role_changes_only_the_controllers_own_taints(player):
    with pytest.raises(BadAction, match="only built-in taints"):
        player.send("taint-node worker-1 gpu:NoSchedule")


def test_pods_stay_not_ready_while_the_runtime_of_their_node_is_down(player):
    do(player.world, "kill runtime/worker-1", wait=60)
    shown = player.preview("mark-pods-not-ready worker-1")
    assert shown.consequence.startswith("Services would stop using these Pods")

    player.send("mark-pods-not-ready worker-1", wait=60)

    assert not is_ready(web_pod(player))


@pytest.mark.parametrize("fault", ["disable controller/taint-eviction", "kill controller-manager"])
def test_the_preview_says_that_no_controller_would_evict_the_pods(player, fault):
    uid = web_pod(player)["metadata"]["uid"]
    do(player.world, fault, wait=3)

    assert "For now, nothing evicts Pods" in player.send(EVICTING, wait=320)

    assert web_pod(player)["metadata"]["uid"] == uid


def test_a_new_node_waits_for_you_to_remove_its_taint(player):
    do(player.world, "add node/worker-9", wait=5)
    (item,) = player.work().items
    assert (item.title, item.detail) == ("worker-9", "ready, but still tainted")
    assert player.finish_work() == ["untaint-node"]
    assert taints_of(player.world.get("nodes", "", "worker-9")) == []
