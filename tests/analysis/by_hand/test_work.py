"""The work of every role is the gaps of its loop, and reveals nothing hidden."""

from dataclasses import replace

import pytest

from core.analysis.by_hand import BadAction, parse_action, preview, work_of
from core.analysis.by_hand.model import Outlook
from core.analysis.gaps import gaps_of
from core.analysis.readmodel.hidden_components import as_shown
from core.kubernetes.controllers.network.endpointslice import endpoint_of
from core.kubernetes.controllers.nodes.nodelifecycle import desired_taints
from core.kubernetes.controllers.workloads.replicas import replicas_of
from core.kubernetes.scheduler.podinfo import pod_info
from core.lib.kube.manual_roles import ManualRole
from core.web.dashboard.inspect.read_only_view import read_only_view
from tests.support.analysis.by_hand import Player
from tests.support.analysis.manual_roles import do
from tests.support.builders import make_node, make_pod
from tests.support.kubernetes.controllers.stage import pod, replica_set, service
from tests.support.planted_faults import plant

__all__ = ["plant"]

pytestmark = pytest.mark.django_db

every_role = pytest.mark.parametrize("role", ManualRole)


@pytest.fixture
def player():
    """Pods are missing, unbound and unlisted, and the grace period of worker-1 has ended."""
    player = Player(*ManualRole)
    player.scale(3)
    player.world.create("services", service("second"))
    player.world.create("pods", make_pod().obj())
    do(player.world, "kill node/worker-1", wait=65)
    return player


def hiding(view, target):
    hidden = {target: "not revealed yet"}
    return replace(view, hidden=hidden, status=as_shown(view.status, hidden))


def titles(view, role):
    work = work_of(view, role)
    return [item.title for item in (*work.items, *work.others)]


@every_role
def test_the_items_are_the_gaps_of_the_loop_until_the_work_is_done(player, role):
    steps = 0
    while True:
        view = player.view()
        work = work_of(view, role)
        gaps = {gap for gap in gaps_of(view) if gap.loop == role}
        assert {item.gap for item in work.items} == gaps
        assert not any(item.gap for item in work.others)
        if not work.items:
            break
        player.send(str(work.items[0].choices[0].action), wait=1)
        steps += 1
        assert steps < 10
    assert steps


@every_role
def test_the_api_server_accepts_every_choice(player, role):
    work = work_of(player.view(), role)
    items = (*work.items, *work.others)
    actions = [str(choice.action) for item in items for choice in item.choices]
    assert actions
    assert [each for each in actions if player.preview(each).outlook is Outlook.REFUSED] == []


@every_role
def test_a_role_has_its_work_while_a_component_is_hidden(player, role):
    view = player.view()
    assert titles(hiding(view, "node/worker-1"), role) == titles(view, role)
    assert len(work_of(hiding(view, "node/worker-1"), role).items) == len(work_of(view, role).items)


def test_a_preview_is_the_same_for_a_hidden_kubelet_whether_or_not_it_runs():
    player = Player(ManualRole.SCHEDULER)
    player.world.create("pods", make_pod().obj())
    action = parse_action("bind default/pod worker-1")
    running = preview(hiding(player.view(), "kubelet/worker-1"), action)
    do(player.world, "kill kubelet/worker-1", wait=1)

    assert preview(hiding(player.view(), "kubelet/worker-1"), action) == running
    assert running.consequence == "The Pod fits on worker-1."


def test_a_read_only_view_masks_secret_values_in_the_work_and_in_a_preview():
    player, value = Player(ManualRole.SCHEDULER), "correct-horse-battery"
    player.world.create(
        "secrets",
        {"metadata": {"name": "db", "namespace": "default"}, "stringData": {"password": value}},
    )
    leaking = replica_set("leak", 1, labels={"app": "leak"})
    leaking["spec"]["template"]["spec"]["nodeSelector"] = {"token": value}
    player.world.create("replicasets.apps", leaking)
    player.world.run(2)

    def shown(view):
        return [
            repr(work_of(view, ManualRole.SCHEDULER)),
            repr(preview(view, parse_action("create-pod default/leak"))),
        ]

    assert all(value in text for text in shown(player.view()))
    assert not any(value in text for text in shown(read_only_view(player.view())))


UNREADABLE = {
    # the reader that fails, and the object on which it fails
    ManualRole.SCHEDULER: (pod_info, "pods", make_pod("odd").obj()),
    ManualRole.REPLICA_SET: (
        replicas_of,
        "replicasets.apps",
        replica_set("odd", labels={"app": "odd"}),
    ),
    ManualRole.ENDPOINT_SLICE: (endpoint_of, "pods", pod("odd", nodeName="worker-2")),
    ManualRole.NODE_LIFECYCLE: (desired_taints, "nodes", make_node("odd").obj()),
}


@every_role
def test_an_unreadable_object_hides_no_other(player, plant, role):
    reader, resource, obj = UNREADABLE[role]
    before = titles(player.view(), role)
    player.world.create(resource, obj)
    player.world.run(3)
    assert "odd" in titles(player.view(), role)
    plant(reader)

    assert titles(player.view(), role) == before


def test_an_action_on_an_unreadable_object_is_marked_as_a_gap_in_the_simulator(player, plant):
    player.world.create("pods", make_pod("odd").obj())
    plant(pod_info)
    assert player.preview("bind default/pod worker-2").outlook is Outlook.FINE
    with pytest.raises(BadAction, match="not your mistake"):
        player.preview("bind default/odd worker-2")
