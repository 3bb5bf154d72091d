"""The scheduler's job by hand. Each predicted consequence of a Binding then really happens."""

import pytest

from core.analysis.by_hand.model import Outlook
from core.analysis.by_hand.patterns import matching_action, pattern_of
from core.lib.kube.manual_roles import ManualRole
from core.lib.kube.objects import annotations_of, is_deleting
from core.lib.kube.pods import is_ready
from core.lib.kube.storage import NO_PROVISIONER, SELECTED_NODE, WAITS_FOR_CONSUMER
from core.lib.kube.wellknown import ZONE
from tests.support.analysis.by_hand import Player
from tests.support.analysis.manual_roles import do
from tests.support.builders import make_node, make_pod
from tests.support.kubernetes.controllers.stage import deployment
from tests.support.volumes import (
    CLAIMS,
    CLASSES,
    VOLUMES,
    claiming,
    make_claim,
    make_class,
    make_volume,
)

pytestmark = pytest.mark.django_db

BIND = "bind default/pod worker-1"
HOSTNAME = "kubernetes.io/hostname"


@pytest.fixture
def player():
    return Player(ManualRole.SCHEDULER)


def create(player, pod):
    player.world.create("pods", pod.obj())
    player.world.run(2)


def create_daemon_set(player):
    agent = deployment("agent", labels={"app": "agent"}) | {"kind": "DaemonSet"}
    agent["spec"] = {field: agent["spec"][field] for field in ("selector", "template")}
    player.world.create("daemonsets.apps", agent)
    player.world.run(2)


def state_of(player):
    if player.view().objects.get("pods", "default", "pod") is None:
        return "Deleted"
    status = player.pod("pod")["status"]
    return "Ready" if is_ready(player.pod("pod")) else status.get("reason") or status["phase"]


def node_spec(**spec):
    return lambda player: player.world.patch("nodes", "", "worker-1", {"spec": spec})


def tainted(effect):
    return node_spec(taints=[{"key": "gpu", "effect": effect}])


def fault(command):
    return lambda player: do(player.world, command, wait=1)


def neighbor(pod):
    return lambda player: create(player, pod.on("worker-1"))


def disk_pressure(player):
    do(player.world, "exhaust node/worker-1 disk", wait=15)


def nothing(player):
    pass


def local_volume(player):
    terms = [{"matchExpressions": [{"key": HOSTNAME, "operator": "In", "values": ["worker-2"]}]}]
    affinity = {"required": {"nodeSelectorTerms": terms}}
    player.world.create(CLASSES, make_class("local", WAITS_FOR_CONSUMER, NO_PROVISIONER))
    player.world.create(VOLUMES, make_volume(storageClassName="local", nodeAffinity=affinity))
    player.world.create(CLAIMS, make_claim(storageClassName="local"))


def disk_in_use(player, zones=("zone-a", "zone-a")):
    for node, zone in zip(("worker-1", "worker-2"), zones, strict=True):
        player.world.patch("nodes", "", node, {"metadata": {"labels": {ZONE: zone}}})
    player.world.create(CLAIMS, make_claim())
    create(player, claiming(make_pod("first")))
    player.send("bind default/first worker-2", wait=10)


def disk_in_other_zone(player):
    disk_in_use(player, zones=("zone-a", "zone-b"))
    player.world.api("delete", "pods", "default", "first")
    player.world.run(10)


def with_sysctl(pod):
    pod.spec["securityContext"] = {"sysctls": [{"name": "net.core.somaxconn", "value": "1024"}]}
    return pod


def spread(pod):
    return pod.label("app", "web").spread(HOSTNAME, labelSelector={"matchLabels": {"app": "web"}})


REJECTS, ADMITS = (
    "The kubelet would reject the Pod: ",
    "would admit the Pod, but the scheduler would refuse: ",
)
NO_VOLUME = "would not start: its volume is not available on worker-1"
CASES = {
    # what is prepared, the Pod, a part of the prediction, and what becomes of the Pod
    "CPU": (nothing, make_pod().asks(cpu="64"), "CPUs too few.", "OutOfcpu"),
    "memory": (nothing, make_pod().asks(memory="1Ti"), f"{REJECTS}short by", "OutOfmemory"),
    "selector": (
        nothing,
        make_pod().selects(disk="ssd"),
        f"{REJECTS}its node selector or affinity",
        "NodeAffinity",
    ),
    "host port": (
        neighbor(make_pod("old").host_port(81)),
        make_pod().host_port(81),
        "port is in use",
        "NodePorts",
    ),
    "NoExecute": (tainted("NoExecute"), make_pod(), f"{REJECTS}it does not tolerate", "Deleted"),
    "sysctl": (nothing, with_sysctl(make_pod()), f"{REJECTS}forbidden sysctl", "SysctlForbidden"),
    "pressure": (disk_pressure, make_pod(), f"{REJECTS}the node has DiskPressure.", "Evicted"),
    "NoSchedule": (
        tainted("NoSchedule"),
        make_pod(),
        f"{ADMITS}the Pod does not tolerate",
        "Ready",
    ),
    "cordon": (node_spec(unschedulable=True), make_pod(), f"{ADMITS}the node is cordoned", "Ready"),
    "anti-affinity": (
        nothing,
        make_pod().apart(HOSTNAME, app="web"),
        f"{ADMITS}this breaks a Pod affinity",
        "Ready",
    ),
    "spread": (
        neighbor(make_pod("old").label("app", "web")),
        spread(make_pod()),
        "spread constraint",
        "Ready",
    ),
    "dead node": (
        fault("kill node/worker-1"),
        make_pod(),
        "would not start: the machine worker-1",
        "Pending",
    ),
    "dead runtime": (
        fault("kill runtime/worker-1"),
        make_pod(),
        "would not start: the container runtime",
        "Pending",
    ),
    "no claim": (nothing, claiming(make_pod()), "does not exist.", "Pending"),
    "local volume": (local_volume, claiming(make_pod()), NO_VOLUME, "Pending"),
    "disk in use": (disk_in_use, claiming(make_pod()), "while worker-2 uses its volume", "Pending"),
    "other zone": (disk_in_other_zone, claiming(make_pod()), NO_VOLUME, "Pending"),
}


@pytest.mark.parametrize(("prepare", "pod", "predicted", "state"), CASES.values(), ids=CASES)
def test_a_bad_binding_is_accepted_and_has_the_predicted_consequence(
    player,
    prepare,
    pod,
    predicted,
    state,
):
    prepare(player)
    create(player, pod)
    shown = player.preview(BIND)
    assert shown.outlook is Outlook.HARMFUL
    assert shown.consequence.startswith("The API accepts this. ")
    assert predicted in shown.consequence

    assert predicted in player.send(BIND, wait=20)

    assert state_of(player) == state


def test_a_waiting_pod_has_its_needs_and_every_node(player):
    disk_in_other_zone(player)
    create(
        player,
        claiming(make_pod().asks(cpu="500m", memory="1Gi").selects(disk="ssd").host_port(81)),
    )
    needs = "needs a node with disk=ssd; needs host port 81; its volume is in zone-b"
    detail = f"0.5 CPUs, 1Gi of memory; {needs}"
    assert player.items() == [("pod", detail, ["worker-1", "worker-2"])]


def test_a_pod_of_a_daemon_set_names_its_node(player):
    create_daemon_set(player)
    name_of = {detail.partition("; ")[2]: title for title, detail, _ in player.items()}
    assert sorted(name_of) == ["must run on worker-1", "must run on worker-2"]

    name = name_of["must run on worker-2"]
    assert "affinity rules out this node" in player.send(f"bind default/{name} worker-1")


def test_the_workers_come_before_a_control_plane_node(player):
    player.world.create("nodes", make_node("control-plane-1").obj())
    create(player, make_pod())
    assert player.items()[0][2] == ["worker-1", "worker-2", "control-plane-1"]


def test_a_good_binding_starts_the_pod(player):
    create(player, make_pod().asks(cpu="1"))
    shown = player.preview(BIND)
    assert (shown.outlook, shown.change) == (Outlook.FINE, "target: worker-1")
    assert shown.lines == ("POST /api/v1/namespaces/default/pods/pod/binding",)

    assert player.send(BIND) == "You bound pod to worker-1."

    assert state_of(player) == "Ready"
    assert player.work().items == ()


@pytest.mark.parametrize(
    ("excess", "shortage", "state"),
    [(0, "", "Ready"), (500, "0.5 CPUs too few", "OutOfcpu")],
)
def test_the_gauge_has_the_kubelets_own_figures(player, excess, shortage, state):
    create(player, make_pod("old").asks(cpu="1").on("worker-1"))
    create(player, make_pod("probe"))
    cpu, _ = player.preview("bind default/probe worker-1").gauges
    free = cpu.allocatable - cpu.requested
    create(player, make_pod().asks(cpu=f"{free + excess}m"))

    shown = player.preview(BIND)
    player.send(BIND)

    assert (shown.gauges[0].added, shown.shortage, state_of(player)) == (
        free + excess,
        shortage,
        state,
    )


def test_a_pod_that_the_kubelet_has_yet_to_reject_takes_no_room(player):
    create(player, make_pod().asks(cpu="1"))
    player.world.create("pods", make_pod("huge").asks(cpu="64").on("worker-1").obj())
    assert player.preview(BIND).outlook is Outlook.FINE
    player.send(BIND)
    assert state_of(player) == "Ready"


def test_a_pod_is_evicted_when_its_toleration_ends(player):
    tainted("NoExecute")(player)
    pod = make_pod()
    pod.spec["tolerations"] = [
        {"key": "gpu", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 20},
    ]
    pod.obj()["metadata"]["finalizers"] = ["example.com/keep"]
    create(player, pod)
    player.world.run(30)

    assert "would be evicted in 20 s" in player.send(BIND, wait=18)

    assert not is_deleting(player.pod("pod"))
    player.world.run(3)
    assert is_deleting(player.pod("pod"))


def test_a_stopped_node_does_not_hide_a_problem_that_outlasts_its_restart(player):
    disk_in_other_zone(player)
    create(player, claiming(make_pod()))
    do(player.world, "kill node/worker-1", wait=1)

    assert NO_VOLUME in player.send(BIND)

    do(player.world, "restart node/worker-1", wait=30)
    assert state_of(player) == "Pending"
    messages = [event["message"] for event in player.world.all("events", "default")]
    assert any("MountVolume.NodeAffinity check failed" in each for each in messages)


def test_the_api_server_accepts_a_node_that_does_not_exist(player):
    create(player, make_pod())
    assert "no kubelet runs on a node named worker-9" in player.send("bind default/pod worker-9")
    assert state_of(player) == "Pending"


def test_a_binding_selects_the_node_of_a_claim_that_waits_for_its_first_consumer(player):
    player.world.create(CLAIMS, make_claim())
    create(player, claiming(make_pod()))
    assert [line.split()[0] for line in player.preview(BIND).lines] == ["PATCH", "POST"]

    assert "Warning" not in player.send(BIND, wait=15)

    assert annotations_of(player.world.get(CLAIMS, "default", "data"))[SELECTED_NODE] == "worker-1"
    assert state_of(player) == "Ready"


def test_a_binding_also_binds_the_matching_local_volume(player):
    local_volume(player)
    create(player, claiming(make_pod()))

    assert "Warning" not in player.send("bind default/pod worker-2", wait=15)

    assert player.world.get(CLAIMS, "default", "data")["spec"]["volumeName"] == "disk"
    assert state_of(player) == "Ready"


def test_the_preview_says_that_no_controller_would_evict_the_pod(player):
    tainted("NoExecute")(player)
    do(player.world, "disable controller/taint-eviction", wait=3)
    pod = make_pod().tolerates("gpu", effect="NoExecute")
    pod.spec["tolerations"][0]["tolerationSeconds"] = 5
    create(player, pod)

    assert "For now, nothing evicts Pods" in player.send(BIND, wait=20)

    assert state_of(player) == "Ready"


@pytest.mark.parametrize("node", ["worker-1", "worker-2"])
def test_a_pattern_binds_the_pod_that_a_daemon_set_has_created_for_the_node(player, node):
    create_daemon_set(player)
    action = matching_action(player.view(), f"bind default/agent-* {node}")
    assert player.preview(str(action)).outlook is Outlook.FINE
    assert pattern_of(player.view(), action) == f"bind default/agent-* {node}"
