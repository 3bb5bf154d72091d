"""What a check can tell about the work on a node."""

import pytest

from core.lib.kube.times import DAY
from core.teaching.drills.changes.snapshot import snapshot_of
from core.teaching.drills.changes.wording import part_at
from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.expressions.cel_context import CelContext, mark
from core.teaching.expressions.compiling import Expression
from core.teaching.scripts.virtual_cluster import START, VirtualCluster

pytestmark = pytest.mark.django_db(transaction=True)

INSTALL = "ssh worker-1 'apt-get install -y --allow-change-held-packages kubelet={}-1.1 && systemctl restart kubelet'"
EDITS = {
    "kubeadm certs renew all; mv manifests/etcd.yaml manifests/store.yml; cp manifests/* /root": set(),
    "sed -i /NodeRestriction/d manifests/kube-apiserver.yaml": {".StaticPod.flags.--enable-admission-plugins"},
    "cp super-admin.conf admin.conf": {".Kubeconfig.user.subject"},
    "chmod a+r pki/ca.key": {".KeyPair.keyMode"},
    "systemctl disable containerd": {".Machine.units.containerd.enabled"},
    "echo maxPods: 9 >> /var/lib/kubelet/config.yaml": {
        ".Kubelet.maxPods",
        ".Machine.units.kubelet.pendingConfiguration",
    },
}


@pytest.fixture
def cluster():
    with VirtualCluster.create(lab_named("upgrade-a-worker", 1).beginning, 1, START) as created:
        created.run(15)
        yield created


def run(cluster, line):
    output, status = cluster.shell(line)
    assert not status, output


def undrained(cluster):
    view = cluster.look()
    return CelContext(view, mark(view)).ask(Expression("undrained"))


def fields_of(cluster):
    return {(key, *field) for key, fields in snapshot_of(cluster).items() for field in fields.items()}


def test_only_a_cordoned_and_empty_node_counts_as_drained(cluster):
    assert undrained(cluster) == []
    run(cluster, "kubectl run web --image=nginx && sleep 1 && kubectl cordon worker-1 && " + INSTALL.format("1.37.1"))
    assert undrained(cluster) == ["worker-1"]
    run(cluster, "kubectl drain worker-1 --force --ignore-daemonsets && ssh worker-1 systemctl restart kubelet")
    assert undrained(cluster) == ["worker-1"]
    run(cluster, INSTALL.format("1.37.0").replace("-y", "-y --allow-downgrades"))
    assert undrained(cluster) == []
    run(cluster, "kubectl uncordon worker-1 && " + INSTALL.format("1.37.1"))
    with VirtualCluster.restore(cluster.state()) as copy:
        assert undrained(copy) == ["worker-1"]


def test_edit_changes_only_the_fields_that_it_affects(cluster):
    before = fields_of(cluster)
    for command, expected in EDITS.items():
        run(cluster, f"ssh control-plane-1 'cd /etc/kubernetes; {command}'")
        after = fields_of(cluster)
        assert {path for _, path, _ in before ^ after} == expected, command
        before = after


def test_outdated_backup_of_a_manifest_and_a_missing_authority_are_changes(cluster):
    before = fields_of(cluster)
    run(cluster, "ssh control-plane-1 'cd /etc/kubernetes/manifests; cp etcd.yaml etcd.bak'")
    assert fields_of(cluster) == before
    run(cluster, "ssh control-plane-1 sed -i s/data-dir/old-dir/ /etc/kubernetes/manifests/etcd.bak")
    run(cluster, "ssh worker-1 'cd /etc/kubernetes/pki; mv ca.crt ca.pem'")
    parts = {part_at(path) for _, path, _ in before ^ fields_of(cluster)}
    assert {"a second manifest in the file etcd.bak", "the missing file /etc/kubernetes/pki/ca.crt"} <= parts


def test_age_of_a_certificate_is_not_a_change(cluster, monkeypatch):
    opened, before = cluster.now(), snapshot_of(cluster)
    monkeypatch.setattr(cluster, "now", lambda: opened + 350 * DAY)
    assert snapshot_of(cluster) != before
    assert snapshot_of(cluster, opened) == before


def test_damaged_files_are_described_without_an_error(cluster):
    files = (
        "/etc/kubernetes/{*.conf,pki/*.*,manifests/etcd.yaml} /etc/cni/net.d/* /etc/containerd/* /var/lib/kubelet/*.*"
    )
    run(cluster, f"ssh control-plane-1 'echo [ | tee {files}'")
    snapshot = snapshot_of(cluster)
    assert ".KeyPair.error" in snapshot["KeyPair//ca-control-plane-1"]
    assert "StaticPod/kube-system/etcd-control-plane-1" not in snapshot
