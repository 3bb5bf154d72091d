"""While a role is taken, its real loop does not run. After `hand-back`, it does."""

from random import Random

import pytest

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.manual_roles import ManualRole
from core.simulator.faults import NothingToDo, UnknownTarget
from tests.support.analysis.manual_roles import (
    LAYOUTS,
    MANAGER,
    do,
    faults_of,
    roles_of,
    running_loops,
    shell,
    view_of,
    web_world,
)
from tests.support.soak import cases, in_soak, sweep
from tests.support.web.dashboard.demo import moment_of

pytestmark = pytest.mark.django_db

LOOPS = {role.value for role in ManualRole}
ELECTED = ("scheduler", "controller-manager")


@pytest.mark.soak
@pytest.mark.parametrize(("layout", "members", "seconds"), [("managed", 1, 1), ("kubeadm", 1, 5), ("kubeadm", 3, 25)])
@pytest.mark.parametrize("pause", [None, 0, 0.3, 2], ids=lambda pause: f"{pause} s apart")
def test_several_roles_in_a_row_cost_one_wait(layout, members, seconds, pause):
    world = web_world(layout, members)
    everything = running_loops(world)
    for _ in range(3):
        for verb, roles, loops in (("take-over", tuple(ManualRole), everything - LOOPS), ("hand-back", (), everything)):
            for role in ManualRole:
                do(world, f"{verb} {role.target}", wait=pause)
            world.run(seconds)
            assert (roles_of(world), faults_of(world)) == (roles, [])
            assert running_loops(world) - {"leader-election"} == loops - {"leader-election"}


def test_the_status_and_the_past_have_the_roles():
    world = web_world()
    before = world.now - 1
    assert "manual_roles" not in moment_of(world).status
    do(world, "take-over scheduler")
    do(world, "take-over controller/replicaset")
    assert moment_of(world).status["manual_roles"] == ["replicaset", "scheduler"]
    during = world.now - 1
    do(world, "hand-back scheduler")
    assert ClusterView.at(world.cluster, before).manual_roles == ()
    assert ClusterView.at(world.cluster, during).manual_roles == (ManualRole.REPLICA_SET, ManualRole.SCHEDULER)


@pytest.mark.parametrize("layout", sweep(LAYOUTS, checked=["managed"]))
@pytest.mark.parametrize("verb", ["kill", "pause"])
@pytest.mark.parametrize(
    ("role", "process"), [(ManualRole.SCHEDULER, "scheduler"), (ManualRole.REPLICA_SET, "controller-manager")]
)
def test_handing_back_starts_a_process_that_a_fault_had_stopped(layout, verb, role, process):
    world = web_world(layout)
    do(world, f"{verb} {process}")
    do(world, f"take-over {role.target}")
    assert role.value not in running_loops(world)
    do(world, f"hand-back {role.target}")
    assert role.value in running_loops(world)
    assert all(part.runs for part in moment_of(world).parts.values())


def test_a_standby_that_does_not_exist_cannot_be_taken_over():
    world = web_world()
    with pytest.raises(UnknownTarget):
        do(world, "take-over scheduler-2")
    assert roles_of(world) == ()


def test_a_role_replaces_the_fault_that_disabled_its_controller():
    world = web_world()
    do(world, "disable controller/node")
    do(world, "take-over controller/node")
    assert faults_of(world) == []
    do(world, "hand-back controller/node")
    assert "node" in running_loops(world)


@pytest.mark.parametrize(
    ("command", "error"),
    [
        ("restart scheduler", "hand it back first"),
        ("restart scheduler-2", "hand it back first"),
        ("enable controller/node", "hand it back first"),
        ("disable controller/node", "hand it back first"),
        ("take-over scheduler", "already taken over"),
        ("hand-back controller/replicaset", "have not taken over"),
        ("take-over controller/job", "choose from: controller/replicaset, scheduler, "),
        ("take-over etcd-0", "choose from: controller/replicaset, scheduler, "),
    ],
)
def test_no_other_verb_starts_the_real_loop(command, error):
    world = web_world()
    for each in ("replicate scheduler", "take-over scheduler", "take-over controller/node"):
        do(world, each, wait=0)
    with pytest.raises(NothingToDo, match=error):
        do(world, command)
    world.run(30)
    assert not {"scheduler", "node"} & running_loops(world)


@pytest.mark.parametrize("members", [1, in_soak(3)])
@pytest.mark.parametrize(
    ("role", "command"),
    [
        (ManualRole.SCHEDULER, "mv /etc/kubernetes/kube-scheduler.yaml /etc/kubernetes/manifests/"),
        (ManualRole.NODE_LIFECYCLE, f"sed -i 's/,-nodelifecycle//' {MANAGER}"),
    ],
)
def test_restoring_the_manifest_by_hand_ends_the_role(members, role, command):
    world = web_world("kubeadm", members)
    do(world, f"take-over {role.target}")
    shell(world, command)
    world.run(40)
    assert roles_of(world) == ()
    for number in range(2, members + 1):
        scheduler, manager = (view_of(world).parts[f"{kind}-{number}"] for kind in ELECTED)
        assert scheduler.runs == (role is not ManualRole.SCHEDULER)
        assert ("node" in manager.disabled_loops) == (role is ManualRole.NODE_LIFECYCLE)
        shell(world, command, number)
        world.run(40)
    assert role.value in running_loops(world)
    assert all(part.runs and not part.disabled_loops[2:] for part in moment_of(world).parts.values())


@pytest.mark.parametrize(("layout", "members"), [("managed", 1), in_soak("kubeadm", 1), in_soak("kubeadm", 3)])
@pytest.mark.parametrize("seed", cases(1, 2))
def test_a_role_and_its_real_loop_never_run_together(layout, members, seed):
    world, random, taken = web_world(layout, members), Random(seed), set()
    commands = [f"{verb} {role.target}" for verb in ("take-over", "hand-back") for role in ManualRole] * 2
    commands += [f"{verb} controller/replicaset" for verb in ("disable", "enable")]
    for process in ("scheduler", "controller-manager"):
        commands += [f"{verb} {process}" for verb in ("kill", "restart", "pause", "resume", "replicate")]
    for command in random.choices(commands, k=50):
        try:
            do(world, command, wait=random.choice([0, 0, 0.2, 1, 20]))
        except NothingToDo:
            continue
        verb, target = command.split()
        taken = taken | {target} if verb == "take-over" else taken - {target} if verb == "hand-back" else taken
        assert {role.target for role in roles_of(world)} == taken, command
        assert not {role.value for role in roles_of(world)} & running_loops(world), command
    for role in ManualRole:
        if role.target not in taken:
            do(world, f"take-over {role.target}", wait=0)
        do(world, f"hand-back {role.target}", wait=0)
    world.run(30)
    assert running_loops(world) >= LOOPS


def test_a_control_plane_node_that_joins_keeps_the_roles():
    world = web_world("kubeadm")
    for command in ("take-over controller/node", "take-over scheduler", "add node/control-plane-2"):
        do(world, command)
    join = shell(world, "kubeadm token create --print-join-command").strip()
    key = shell(world, "kubeadm init phase upload-certs --upload-certs").split()[-1]
    shell(world, f"{join} --control-plane --certificate-key {key}", 2)
    world.run(60)
    assert roles_of(world) == (ManualRole.SCHEDULER, ManualRole.NODE_LIFECYCLE)
    assert view_of(world).parts["controller-manager-2"].disabled_loops == ("node",)
    assert not {"scheduler", "node"} & running_loops(world)
    do(world, "hand-back scheduler")
    assert view_of(world).parts["scheduler-2"].runs
