"""A change on a node has its actor, time, diff and undo, and its diff shows no credential."""

import pytest

from core.analysis.incidents.file_diffs import is_public
from core.analysis.incidents.fixes.verification import Outcome
from core.analysis.incidents.grouping import incidents
from core.analysis.incidents.undo import can_undo, try_undo
from core.analysis.readmodel.cluster_view import ClusterView
from core.journal.events import Continued
from core.kubernetes.etcd import Group
from core.kubernetes.runtime.records import FileEdit
from core.lib.kubeadm.paths import KUBELET_CONF, KUBELET_CONFIG, KUBERNETES, PKI, manifest
from core.models import JournalEntry, KernelTable
from core.simulator.engine.lifecycle import checkpoint
from core.web.dashboard.outlook import report_of
from tests.support.analysis.incidents.generator import running, ssh, stop
from tests.support.analysis.incidents.readers import agreed_incidents, causes, why
from tests.support.builders import make_pod
from tests.support.soak import in_soak
from tests.support.traffic.clusters import view_of
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)
CONTROL, SCHEDULER = "control-plane-1", manifest("kube-scheduler")
TYPO = f"sed -i s/--kubeconfig/--kubekonfig/ {SCHEDULER}"
RESTART = "systemctl restart kubelet"


@pytest.fixture
def world() -> World:
    return running("guestbook", "kubeadm")


@pytest.mark.soak
def test_an_edit_has_its_actor_time_and_diff_among_other_edits(world):
    ssh(world, CONTROL, f"sed -i s/100m/110m/ {SCHEDULER}", "bob")
    world.run(60)
    time = world.now
    ssh(world, CONTROL, TYPO)
    world.run(40)
    ssh(world, CONTROL, f"sed -i s/110m/120m/ {SCHEDULER}", "bob")
    world.run(20)
    [cause] = (incident["cause"] for incident in agreed_incidents(world))
    assert (cause["actor"], cause["time"]) == ("alice", pytest.approx(time, abs=0.5))
    assert [(row["old"].split("=")[0], row["new"].split("=")[0]) for row in cause["diff"]] == [
        ("    - --kubeconfig", "    - --kubekonfig")
    ]
    assert "- --kubeconfig" not in str(report_of(view_of(world), may_work=False))
    assert [each.cause.actor for each in incidents(ClusterView.at(view_of(world).cluster, world.now - 5))] == ["alice"]


@pytest.mark.parametrize(
    ("node", "line", "name"),
    [
        in_soak(CONTROL, f"rm {PKI}/apiserver.crt; {stop('kube-apiserver')}", "apiserver.crt"),
        in_soak(CONTROL, f"echo x > {PKI}/apiserver.key; {stop('kube-apiserver')}", "apiserver.key"),
        in_soak(CONTROL, f"mv {PKI}/etcd /tmp; {stop('etcd')}", "pki/etcd/"),
        in_soak(CONTROL, f"rm {KUBERNETES}/scheduler.conf; {stop('kube-scheduler')}", "scheduler.conf"),
        in_soak(
            CONTROL, f"sed -i s/6443/6444/ {KUBERNETES}/controller-manager.conf; {stop('manager')}", "manager.conf"
        ),
        in_soak(CONTROL, f"mv {manifest('etcd')} /tmp", "etcd.yaml"),
        ("worker-1", f"sed -i s/6443/6444/ {KUBELET_CONF}; {RESTART}", "kubelet.conf"),
        in_soak("worker-1", f"chmod -x /usr/bin/kubelet; {RESTART}; true", "bin/kubelet"),
        in_soak("worker-1", "systemctl stop kubelet", "kubelet/worker-1"),
    ],
)
def test_a_change_on_a_node_is_one_incident_that_its_undo_ends(world, node, line, name):
    ssh(world, node, line)
    world.run(70)
    [incident] = incidents(view_of(world))
    assert name in incident.cause.name
    assert incident.cause.actor == "alice"
    assert can_undo(incident.cause)
    state = checkpoint.take(world.cluster, without=frozenset({JournalEntry}), past=0, now=world.now)
    assert try_undo(state, incident.cause, {problem.subject for problem in incident.problems}).outcome == Outcome.ENDS


@pytest.mark.parametrize("path", [f"{PKI}/apiserver.key", f"{KUBERNETES}/controller-manager.conf"])
def test_a_diff_shows_no_key(world, path):
    words = world.driver.host.volumes.content(f"node/{CONTROL}", CONTROL).files[path].data.split()
    keys = [word[-40:-10] for word in words if len(word) > 60] + [word[:30] for word in words if len(word) > 60]
    ssh(world, CONTROL, f"echo token: hunter2 > {path}; {stop('apiserver' if PKI in path else 'manager')}")
    world.run(40)
    [incident] = agreed_incidents(world)
    assert keys
    assert incident["cause"]["diff"]
    shown = why(world, "--json") + str(report_of(view_of(world), may_work=True))
    assert [key for key in (*keys, "hunter2") if key in shown] == []


@pytest.mark.soak
def test_a_pod_that_edits_a_host_path_is_the_actor(world):
    pod = make_pod("cleaner").image("busybox:1.37")
    pod.container["command"] = ["sh", "-c", "rm /cni/*; sleep 999"]
    pod.container["volumeMounts"] = [{"name": "cni", "mountPath": "/cni"}]
    pod.spec.update(nodeName="worker-1", volumes=[{"name": "cni", "hostPath": {"path": "/etc/cni/net.d"}}])
    world.create("pods", pod.obj())
    world.run(60)
    assert [each["cause"]["actor"] for each in agreed_incidents(world)] == ["pod/default/cleaner"]


def test_an_edit_at_the_very_end_of_a_set_up_is_hidden(world):
    ssh(world, CONTROL, TYPO, login="")
    with Group(world.cluster.pk, world.clock.now).transaction() as transaction:
        transaction.record(Continued("setup", world.cluster.name))
    world.run(40)
    assert causes(world) == [None]


@pytest.mark.soak
def test_many_and_large_edits_take_little_room(world):
    ssh(world, "worker-1", "for i in $(seq 120); do seq 600 > /etc/f$i; done")
    ssh(world, "worker-1", f"seq 20000 > {KUBELET_CONFIG}; {RESTART}")
    world.run(20)
    assert causes(world) == [f"file File worker-1:{KUBELET_CONFIG}"]
    assert len(str(KernelTable.objects.get(node="worker-1", name="edits").data)) < 200_000


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ('Environment="AWS_SECRET_ACCESS_KEY=hunter2"', False),
        ('  "apiKey": "hunter2",', False),
        ("PROXY_PASSWD='hunter2'", False),
        ("    - --kubelet-client-key=/etc/kubernetes/pki/client.key", True),
        ("  - key: node-role.kubernetes.io/control-plane", True),
    ],
)
def test_a_setting_is_masked_if_it_holds_a_credential(line, expected):
    edit = FileEdit("/etc/default/kubelet", "alice", 1, 0.0, None, None)
    assert is_public(edit, (1, None, line)) is expected
