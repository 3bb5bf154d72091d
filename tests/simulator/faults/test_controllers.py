"""`disable` turns one controller off by restarting the controller manager, and `enable` turns it on again."""

import pytest

from core.journal.events import Intervened
from core.journal.sentences import sentence
from core.kubernetes.controllers import REGISTRY
from core.simulator.faults import NothingToDo
from core.simulator.faults.controller_names import NAMES, controller_target
from tests.support.analysis.manual_roles import (
    LAYOUTS,
    MANAGER,
    do,
    faults_of,
    flag_on,
    running_loops,
    shell,
    view_of,
    web_world,
)
from tests.support.soak import in_soak

pytestmark = pytest.mark.django_db

KUBEADM_FLAG = "*,bootstrapsigner,tokencleaner"


def test_every_controller_has_a_target():
    assert set(NAMES) == {loop.name for loop in REGISTRY.values()} - {REGISTRY["leader-election"].name}


@pytest.mark.parametrize("name", ["node", "nodelifecycle", "node-lifecycle", "node-lifecycle-controller"])
def test_a_target_accepts_the_names_of_the_flag(name):
    assert controller_target(f"controller/{name}") == "controller/node"


@pytest.mark.parametrize(
    ("command", "error"),
    [
        ("disable controller/ReplicaSets", "did you mean controller/replicaset"),
        ("disable controller/nope", "no controller 'nope'; choose from: attachdetach, "),
        ("disable controller/service-lb", "does not run service-lb"),
        ("disable scheduler", "name one controller, such as controller/replicaset"),
        ("disable controller/job now", "takes only a target"),
        ("enable controller/job", "is not disabled"),
        ("kill controller/job", "choose from: disable, enable"),
    ],
)
def test_a_refusal_says_what_to_do(command, error):
    with pytest.raises(NothingToDo, match=error):
        do(web_world(), command)


@pytest.mark.parametrize(("layout", "members"), [("managed", 1), ("kubeadm", 1), in_soak("kubeadm", 3)])
def test_only_that_controller_stops_and_it_catches_up(layout, members):
    world = web_world(layout, members)
    everything = running_loops(world)
    do(world, "disable controller/replicaset-controller")
    assert running_loops(world) == everything - {"replicaset"}
    assert faults_of(world) == ["disabled controller/replicaset"]
    world.patch("deployments.apps", "default", "web", {"spec": {"replicas": 3}})
    world.run(5)
    assert len(world.all("pods", "default")) == 2
    do(world, "enable controller/replicaset")
    assert (running_loops(world), faults_of(world)) == (everything, [])
    assert len(world.all("pods", "default")) == 3


def test_the_message_names_the_flag_and_what_the_restart_costs():
    world = web_world()
    do(world, "disable controller/job", wait=0)
    do(world, "replicate controller-manager", wait=0)
    assert do(world, "disable controller/endpoint-slice") == (
        "the endpoint-slice controller was disabled: the controller manager was restarted with "
        "--controllers=*,-job,-endpointslice; its controllers wait until the old leader's Lease has expired; "
        "the node controller's grace period starts again"
    )


@pytest.mark.parametrize("order", [1, in_soak(-1)], ids=["standby first", "standby later"])
def test_a_standby_has_the_flag_too(order):
    world = web_world()
    for command in ["replicate controller-manager", "disable controller/job"][::order]:
        do(world, command)
    do(world, "kill controller-manager")
    assert "deployment" in running_loops(world)
    assert "job" not in running_loops(world)


@pytest.mark.parametrize("layout", LAYOUTS)
def test_a_killed_controller_manager_uses_the_flag_when_it_starts(layout):
    world = web_world(layout)
    do(world, "kill controller-manager")
    assert "next starts" in do(world, "disable controller/job")
    assert "deployment" not in running_loops(world)
    do(world, "restart controller-manager")
    assert {"deployment", "job"} & running_loops(world) == {"deployment"}


def test_the_fault_keeps_what_a_user_has_written_in_the_flag():
    world = web_world("kubeadm")
    shell(world, f"sed -i 's/--controllers=.*/&,-cronjob # mine/' {MANAGER}")
    do(world, "disable controller/job")
    assert flag_on(world) == f"{KUBEADM_FLAG},-cronjob,-job # mine"
    do(world, "enable controller/cronjob")
    do(world, "enable controller/job")
    assert flag_on(world) == f"{KUBEADM_FLAG} # mine"
    assert {"job", "cronjob"} <= running_loops(world)


@pytest.mark.soak
def test_the_fault_edits_the_manifest_of_a_node_that_is_off():
    world = web_world("kubeadm", 3)
    for command in ("kill node/control-plane-2", "disable controller/job", "restart node/control-plane-2"):
        do(world, command)
    assert [flag_on(world, number) for number in (1, 2, 3)] == [f"{KUBEADM_FLAG},-job"] * 3
    assert faults_of(world) == ["disabled controller/job"]


def test_editing_the_manifest_back_ends_the_fault():
    world = web_world("kubeadm")
    do(world, "disable controller/job")
    shell(world, f"sed -i 's/,-job//' {MANAGER}")
    world.run(40)
    assert faults_of(world) == []
    assert "job" in running_loops(world)
    assert last_verb(world).endswith("because its manifest on control-plane-1 was changed")


def test_an_edit_on_one_node_leaves_the_other_manifests_alone():
    world = web_world("kubeadm", 3)
    do(world, "disable controller/job")
    shell(world, f"sed -i 's/,-job//' {MANAGER}")
    world.run(40)
    assert faults_of(world) == []
    assert [flag_on(world, number).endswith("-job") for number in (1, 2, 3)] == [False, True, True]
    assert last_verb(world).endswith("that does not change the other control plane nodes")
    do(world, "enable controller/job")
    assert [flag_on(world, number) for number in (1, 2, 3)] == [KUBEADM_FLAG] * 3
    assert "job" in running_loops(world)


def last_verb(world):
    return sentence(view_of(world).journal(Intervened, most=1)[0].event)
