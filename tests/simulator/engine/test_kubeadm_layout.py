"""The kubeadm layout: control plane nodes, and components that run exactly while their containers serve."""

import io

import pytest

from core.analysis.incidents.impact.queries import impact_of
from core.analysis.incidents.predictions.forecast import PlannedFault
from core.journal.events import Intervened
from core.lib.kube.holders import leader_of
from core.lib.kube.objects import is_true
from core.lib.kube.resources import LEASES
from core.models import JournalEntry
from core.simulator.engine.history import checkpoints, forks
from core.simulator.engine.history.clusterfile import Header, write
from core.simulator.engine.history.rewind import rewound
from core.simulator.engine.lifecycle import checkpoint
from core.simulator.engine.lifecycle.status import cluster_status
from core.simulator.engine.loop.drive import Driver
from core.simulator.engine.loop.host import Host
from core.simulator.engine.nodes.volume_contents import stored_node_files
from core.simulator.faults import NothingToDo, act
from tests.support.analysis.incidents.predictions import last_estimate
from tests.support.analysis.why.asked import asked
from tests.support.builders import make_pod
from tests.support.linux.programs.node.shell import on_node
from tests.support.soak import in_soak
from tests.support.web.dashboard.demo import moment_of
from tests.support.world import World

pytestmark = pytest.mark.django_db

FIRST = "control-plane-1"
ON_FIRST = {"etcd-0", "apiserver", "controller-manager", "scheduler"}
MANIFEST = "/etc/kubernetes/manifests/kube-scheduler.yaml"
MISSPELL = f"sed -i s/--leader-elect/--leader-elekt/ {MANIFEST}"


@pytest.fixture
def three() -> World:
    return World(layout="kubeadm", workers=1)


@pytest.fixture
def one() -> World:
    return World(layout="kubeadm", members=1, workers=1)


def do(world: World, verb: str, target: str, seconds: float = 0) -> str:
    message = act(world.cluster, verb, target, now=world.clock.now).message
    world.run(seconds)
    return message


def down(world: World) -> set[str]:
    status = cluster_status(world.cluster)
    parts = [*status["etcd"]["members"], *status["components"]]
    return {part["name"] for part in parts if "machine" in part and part["state"] != "running"}


def leader(world: World, kind: str) -> str:
    return leader_of(kind, world.get(LEASES, "kube-system", f"kube-{kind}"))


def restarts(world: World, pod: str) -> int:
    return int(world.get("pods", "kube-system", pod)["status"]["containerStatuses"][0]["restartCount"])


def runs_a_pod(world: World) -> bool:
    name = f"pod-{len(world.all('pods'))}"
    world.create("pods", make_pod(name).obj())
    world.run(2)
    return is_true(world.get("pods", "default", name), "Ready")


def why(world: World, address: str) -> str:
    world.cluster.reread()
    return asked(moment_of(world), address)[0]


def test_a_new_cluster_has_ready_marked_nodes_and_kubeadms_objects(three: World) -> None:
    role = "node-role.kubernetes.io/control-plane"
    node = three.get("nodes", "", "control-plane-3")
    assert (node["metadata"]["labels"][role], node["spec"]["taints"]) == ("", [{"key": role, "effect": "NoSchedule"}])
    assert [is_true(each, "Ready") for each in three.all("nodes")] == [True] * 4
    assert len({each["status"]["addresses"][0]["address"] for each in three.all("nodes")}) == 4
    assert is_true(three.get("pods", "kube-system", "kube-apiserver-control-plane-3"), "Ready")
    assert "172.19.0.10:6443" in three.get("configmaps", "kube-public", "cluster-info")["data"]["kubeconfig"]
    assert runs_a_pod(three)


def test_the_status_says_which_machine_holds_each_component(three: World) -> None:
    status = cluster_status(three.cluster)
    parts = [*status["etcd"]["members"], *status["components"]]
    second = [part["name"] for part in parts if part.get("machine") == "control-plane-2"]
    assert second == ["etcd-1", "apiserver-2", "controller-manager-2", "scheduler-2"]


def test_a_lost_node_takes_its_components_with_it_and_standbys_take_over(three: World) -> None:
    three.run(7)
    assert leader(three, "scheduler") == "scheduler"
    act(three.cluster, "kill", f"node/{FIRST}", now=three.clock.now)
    assert down(three) == ON_FIRST
    assert three.host.server.is_served()
    three.run(14)
    assert leader(three, "scheduler") == "scheduler"
    three.run(4)
    assert leader(three, "scheduler") in ("scheduler-2", "scheduler-3")
    assert runs_a_pod(three)
    fault = JournalEntry.objects.get(cluster=three.cluster, kind=Intervened.kind)
    assert "Lease" in str(impact_of(three.cluster, fault.seq, three.now))
    with pytest.raises(NothingToDo, match="start that machine first"):
        do(three, "restart", "apiserver")
    do(three, "restart", f"node/{FIRST}", 30)
    assert down(three) == set()


def test_the_cluster_recovers_after_all_control_plane_nodes_were_down(three: World) -> None:
    machines = [f"node/control-plane-{number}" for number in (1, 2, 3)]
    for machine in machines:
        do(three, "kill", machine, 1)
    three.run(60)
    assert not three.host.server.is_served()
    assert "Its machine control-plane-3 is stopped" in why(three, "apiserver/")
    for machine in machines:
        do(three, "restart", machine)
    three.run(60)
    assert down(three) == set()
    assert runs_a_pod(three)


def test_the_load_balancer_answers_while_any_api_server_runs(three: World) -> None:
    line = "curl -sk -m 2 https://172.19.0.10:6443/livez"
    do(three, "kill", "apiserver", 1)
    do(three, "kill", "apiserver-2", 1)
    assert on_node(three, "worker-1", line) == ("ok", 0)
    do(three, "kill", "apiserver-3", 1)
    assert on_node(three, "worker-1", line) == ("", 7)


def test_a_partition_between_control_plane_nodes_separates_their_members(three: World) -> None:
    def peers() -> list[str]:
        return list(cluster_status(three.cluster)["etcd"]["members"][0]["hears"])

    act(three.cluster, "split", "nodes", FIRST, now=three.clock.now)
    three.run(5)
    assert peers() == ["etcd-0"]
    do(three, "heal", f"node/{FIRST}", 5)
    assert peers() == ["etcd-0", "etcd-1", "etcd-2"]


def test_a_reboot_starts_a_kubelet_that_was_killed(one: World) -> None:
    do(one, "kill", f"kubelet/{FIRST}", 1)
    do(one, "kill", f"node/{FIRST}", 1)
    do(one, "restart", f"node/{FIRST}", 30)
    assert down(one) == set()


def test_a_prediction_shows_the_standby_that_takes_over(three: World) -> None:
    cost = last_estimate(checkpoint.take(three.cluster, now=three.now), PlannedFault("kill", "scheduler"), ahead=30)
    assert cost.noticed is not None
    assert (cost.noticed.who, round(cost.noticed.time - three.now)) == ("scheduler-2", 15)


def test_a_paused_machine_pauses_its_components(three: World) -> None:
    do(three, "pause", f"node/{FIRST}", 1)
    assert down(three) == ON_FIRST
    do(three, "resume", f"node/{FIRST}", 1)
    assert down(three) == set()


@pytest.mark.parametrize(
    ("target", "name"),
    [("scheduler", "kube-scheduler"), in_soak("apiserver", "kube-apiserver"), in_soak("etcd-0", "etcd")],
)
def test_kill_moves_the_manifest_away_and_restart_moves_it_back(one: World, target: str, name: str) -> None:
    assert f"moved to /etc/kubernetes/{name}.yaml" in do(one, "kill", target)
    assert target in down(one)
    one.run(40)
    assert target in down(one)
    assert f"{name}.yaml" not in stored_node_files(one.cluster.pk, FIRST).names("/etc/kubernetes/manifests")
    assert "was moved away" in why(one, f"member/{target}" if name == "etcd" else f"{target}/")
    do(one, "restart", target, 90)
    assert down(one) == set()
    assert runs_a_pod(one)


def test_moving_the_manifest_back_by_hand_undoes_a_kill(one: World) -> None:
    do(one, "kill", "scheduler", 5)
    on_node(one, FIRST, f"mv /etc/kubernetes/kube-scheduler.yaml {MANIFEST}")
    one.run(30)
    assert down(one) == set()
    do(one, "kill", "scheduler", 30)
    assert down(one) == {"scheduler"}


def test_restart_does_not_hide_a_broken_manifest(one: World) -> None:
    on_node(one, FIRST, MISSPELL)
    one.run(30)
    assert down(one) == {"scheduler"}
    assert "exited with code 1" in why(one, "scheduler/")
    with pytest.raises(NothingToDo, match="runs only while its static Pod"):
        do(one, "restart", "scheduler")


def test_a_process_that_loses_its_lease_exits_and_the_kubelet_restarts_it(one: World) -> None:
    do(one, "kill", "apiserver", 30)
    do(one, "restart", "apiserver", 60)
    assert restarts(one, f"kube-scheduler-{FIRST}") == 1


def test_static_pods_survive_a_new_worker_process_and_a_cluster_file(three: World) -> None:
    do(three, "kill", "scheduler-2", 5)
    three.driver = Driver(host := Host(three.cluster.pk, three.clock, "another"))
    three.host = host
    three.run(20)
    imported = forks.unpack(io.BytesIO(write(checkpoint.take(three.cluster, now=three.now), Header("copy"))))
    copy = World.as_it_was(checkpoint.take(imported, now=three.now), "again")
    copy.run(20)
    assert down(three) == down(copy) == {"scheduler-2"}
    assert restarts(copy, f"etcd-{FIRST}") == 0
    do(copy, "restart", "scheduler-2", 5)
    assert down(copy) == set()


@pytest.mark.parametrize("has_checkpoint", [True, in_soak(False)])
def test_a_rewind_keeps_a_killed_component_down(one: World, has_checkpoint: bool) -> None:
    if has_checkpoint:
        checkpoints.keep(one.cluster, checkpoints.Why.BEGUN, found=checkpoint.take(one.cluster, now=one.now))
    one.run(1)
    do(one, "kill", "scheduler", 10)
    do(one, "restart", "scheduler", 10)
    one.cluster.reread()
    earlier = World.as_it_was(rewound(one.cluster, one.now - 15).checkpoint, "earlier")
    earlier.run(40)
    assert down(earlier) == {"scheduler"}


def test_reset_recovers_a_node_without_its_files(one: World) -> None:
    state = checkpoint.take(one.cluster, now=one.now)
    on_node(one, FIRST, "rm -rf /etc/kubernetes /var/lib/kubelet")
    one.run(60)
    assert down(one) == ON_FIRST
    forks.reset(one.cluster, state)
    again = World.as_it_was(checkpoint.take(one.cluster, now=state.time), "again")
    assert runs_a_pod(again)
    assert down(again) == set()


def test_an_added_worker_joins_and_an_added_control_plane_node_waits_for_kubeadm(one: World) -> None:
    with pytest.raises(NothingToDo, match="needs a control plane node"):
        do(one, "add", "etcd-1")
    do(one, "add", "node/control-plane-2")
    do(one, "add", "node/worker-2", 20)
    assert sorted(node["metadata"]["name"] for node in one.all("nodes")) == [FIRST, "worker-1", "worker-2"]
    assert down(one) == {"apiserver-2", "controller-manager-2", "scheduler-2"}


def test_an_idle_cluster_renews_its_leases_every_ten_seconds(three: World) -> None:
    three.run(30)
    before = three.host.server.revision
    three.run(100)
    assert three.host.server.revision - before == 10 * (4 + 2)
