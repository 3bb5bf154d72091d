"""Backups that cannot connect, and recovery without a snapshot."""

import pytest

from tests.support.compare.faults.simulated import SimulatedControlPlane, act
from tests.support.kubernetes.apiserver.webhooks.cluster import names
from tests.support.linux.programs.node.etcd import etcd_log, etcd_world, start_from, succeed, with_credentials
from tests.support.linux.programs.node.shell import on_node, on_workstation

pytestmark = pytest.mark.django_db

DATABASE = "/var/lib/etcd/member/snap/db"


def test_snapshot_save_waits_for_a_connection_and_says_why():
    output, status = on_node(etcd_world(1), "control-plane-1", "timeout 12 etcdctl snapshot save /opt/backup.db")
    assert status in (124, 143)
    assert output.count("cluster-viz: like the real etcdctl, this command waits") == 1


def test_an_endpoint_can_have_its_address_in_brackets():
    assert "is healthy" in succeed(etcd_world(1), "etcdctl --endpoints=https://[127.0.0.1]:2379 endpoint health")


def test_a_forced_member_keeps_its_id_and_only_the_keys_that_it_had():
    side = SimulatedControlPlane()
    world = side.world
    own = succeed(world, "etcdctl member list | grep control-plane-1")
    act(world, "restart", "apiserver-2")
    act(world, "split", "etcd", "etcd-0")
    assert side.run("sleep 3; kubectl create configmap late").status == 0
    side.stop_all()
    side.force_new_cluster()
    side.start_first_node()
    assert succeed(world, "etcdctl member list") == own
    assert {"marker", "late"}.intersection(names(world, "configmaps")) == {"marker"}
    succeed(world, "mv /etc/kubernetes/etcd.yaml /etc/kubernetes/manifests", 2)
    world.run(3)
    assert "permanently removed" in etcd_log(world, 2)


def test_a_copy_of_the_db_file_has_no_hash_and_restores_the_keys_of_its_time():
    world = etcd_world(1)
    copy = f"sleep 1; ssh control-plane-1 cp {DATABASE} /opt/db; sleep 1"
    assert on_workstation(world, f"kubectl create configmap early; {copy}; kubectl create configmap late").status == 0
    restore = "etcdutl snapshot restore /opt/db --data-dir /var/lib/restored"
    assert "snapshot missing hash" in with_credentials(world, restore).output
    succeed(world, f"{restore} --skip-hash-check")
    start_from(world, "/var/lib/restored")
    world.run(5)
    assert {"early", "late"}.intersection(names(world, "configmaps")) == {"early"}
    assert "An API server is running" in etcd_log(world)


def test_a_db_file_gives_no_keys_to_a_worker():
    world = etcd_world(1)
    pod = "kubectl run tools --image=registry.k8s.io/etcd:3.6.5-0 --restart=Never"
    mount = '{"name":"tools","volumeMounts":[{"name":"opt","mountPath":"/opt"}]}'
    spec = f'{{"spec":{{"containers":[{mount}],"volumes":[{{"name":"opt","hostPath":{{"path":"/opt"}}}}]}}}}'
    on_node(world, "worker-1", "cat > /opt/db", succeed(world, f"cat {DATABASE}"))
    line = f"{pod} --override-type=strategic --overrides='{spec}' --command -- etcdutl snapshot status /opt/db"
    assert (
        "only by root on a control plane node" in on_workstation(world, f"{line}; sleep 3; kubectl logs tools").output
    )
