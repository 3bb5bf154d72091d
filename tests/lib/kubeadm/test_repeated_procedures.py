"""Reset, join, upgrade and restore, in a seeded order and with seeded pauses. `test_procedures.py` has each alone."""

import logging
from random import Random

import pytest

from tests.support.lib.kubeadm.apiserver import ETCDCTL
from tests.support.lib.kubeadm.procedures import FIRST, expect_pod_on, install, run
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

PROFILES = ("instant", "classroom", "realistic")
CONTROL_PLANE = (FIRST, "control-plane-2", "control-plane-3")
MANIFESTS = "/etc/kubernetes/manifests"
WAIT_FOR_WRITES = "until kubectl annotate ns default --overwrite at=$(date +%s); do sleep 2; done"


def rejoin(world, random, node, flags=""):
    run(world, node, f"kubeadm reset -f && sleep {random.uniform(0, 3):.2f}")
    run(world, "", f"{WAIT_FOR_WRITES}; kubectl delete node {node}")
    join = run(world, FIRST, f"kubeadm token create --print-join-command {flags}")
    run(world, node, join)
    run(world, "", f"kubectl wait node {node} --for=condition=Ready --timeout=120s")


def rejoin_worker(world, random):
    rejoin(world, random, "worker-1")


def rejoin_control_plane(world, random):
    key = run(world, FIRST, "kubeadm init phase upload-certs --upload-certs").split()[-1]
    rejoin(world, random, random.choice(CONTROL_PLANE[1:]), f"--certificate-key {key}")


def upgrade(world, _random):
    for node in (*CONTROL_PLANE, "worker-1"):
        install(world, node, "kubeadm", "1.38.2")
        run(world, node, "kubeadm upgrade apply -y v1.38.2" if node == FIRST else "kubeadm upgrade node")


def stop(component):
    return f"mv {MANIFESTS}/{component}.yaml /root && while crictl ps | grep {component}; do sleep 1; done"


def restore(world, random):
    """Follow the steps for several members in docs/control-plane.md."""
    directory = f"/var/lib/etcd-{random.getrandbits(32)}"
    members = [line.split(", ") for line in run(world, FIRST, f"{ETCDCTL} member list").splitlines()]
    peers = {member[2]: member[3] for member in members}
    cluster = ",".join(f"{node}={url}" for node, url in peers.items())
    run(world, FIRST, f"{ETCDCTL} snapshot save /opt/backup.db")
    run(world, "", "kubectl create configmap after-the-backup")
    for node, url in peers.items():
        run(world, "", f"scp {FIRST}:/opt/backup.db . && scp backup.db {node}:/root/")
        flags = f"--name {node} --initial-advertise-peer-urls {url} --initial-cluster {cluster}"
        run(world, node, f"etcdutl snapshot restore backup.db --data-dir {directory} {flags}")
    start_etcd = f"sed -i 's#path: /var/lib/etcd.*#path: {directory}#' etcd.yaml && mv etcd.yaml {MANIFESTS}"
    for step in (stop("kube-apiserver"), stop("etcd"), start_etcd, f"mv kube-apiserver.yaml {MANIFESTS}"):
        for node in random.sample(CONTROL_PLANE, 3):
            run(world, node, f"{step} && sleep {random.uniform(0, 2):.2f}")
    run(world, "", WAIT_FOR_WRITES)
    assert "after-the-backup" not in run(world, "", "kubectl get configmaps")


@pytest.mark.parametrize("seed", range(10))
@pytest.mark.soak
def test_the_procedures_work_in_any_order(seed, caplog):
    random = Random(seed)
    world = World(layout="kubeadm", members=3, workers=1, seed=seed + 1, profile=PROFILES[seed % len(PROFILES)])
    procedures = [rejoin_worker, rejoin_control_plane, rejoin_control_plane, upgrade, restore]
    random.shuffle(procedures)
    for procedure in procedures:
        run(world, "", "sleep 10; kubectl wait pods -A -l tier=control-plane --for=condition=Ready --timeout=300s")
        procedure(world, random)
    expect_pod_on(world, "worker-1")
    assert run(world, FIRST, f"{ETCDCTL} endpoint health --cluster").count("is healthy") == 3
    assert [record.getMessage() for record in caplog.records if record.levelno >= logging.ERROR] == []
