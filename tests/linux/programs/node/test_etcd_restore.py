"""Backup and restore of etcd, through the terminal."""

from io import BytesIO

import pytest

from core.kubernetes.etcd import group_status
from core.lib.kube.errors import Expired
from core.linux.kernel.encoding import from_bytes
from core.linux.programs.etcdctl.snapshot_file import Snapshot, encode
from core.simulator.engine.history.forks import fork, pack, unpack
from tests.support.linux.programs.node.etcd import MANIFEST, etcd_log, etcd_world, start_from, succeed, with_credentials
from tests.support.linux.programs.node.shell import on_workstation
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db

RESTORE = "etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/restored"


@played_once
def backed_up(members: int) -> World:
    """The snapshot has the Deployment `web`. Afterward, it was deleted and the Pod `late` was created."""
    world = etcd_world(members)
    on_workstation(world, "kubectl create deployment web --image nginx; sleep 2")
    succeed(world, "etcdctl snapshot save /opt/backup.db")
    on_workstation(world, "kubectl delete deployment web; kubectl run late --image httpd; sleep 5")
    return world


def containers(world: World) -> str:
    """Return which of the two applications run on the worker."""
    return on_workstation(world, "ssh worker-1 crictl ps | grep -o -w -e nginx -e late | sort -u").output


def test_back_up_and_restore_one_member():
    world = backed_up(1)
    succeed(world, RESTORE)
    world.run(5)
    assert containers(world) == "late\n"
    before, revision = world.now, world.host.server.revision

    start_from(world, "/var/lib/restored")
    world.run(40)

    assert containers(world) == "nginx\n"
    assert succeed(world, "etcdctl member list").startswith(
        "8e9e05c52164694d, started, control-plane-1, http://localhost"
    )
    assert "Revisions never decrease in the simulator" in etcd_log(world)
    with pytest.raises(Expired):
        world.host.server.cache.since(revision)
    scale = "kubectl scale deployment web --replicas 2; kubectl rollout status deployment web --timeout 30s"
    assert on_workstation(world, scale).status == 0
    world.cluster.refresh_from_db()
    earlier, imported = fork(world.cluster, "earlier", at=before - 1), unpack(BytesIO(pack(world.cluster)), "imported")
    assert [each.objects_now.filter(name="late").exists() for each in (earlier, imported)] == [True, False]


@pytest.mark.soak
def test_restore_three_members_from_one_copied_file():
    world = backed_up(3)
    copy = "scp control-plane-1:/opt/backup.db . && for n in 2 3; do scp backup.db control-plane-$n:/opt/; done"
    assert on_workstation(world, copy).status == 0
    peers = [f"control-plane-{number}=https://172.19.0.1{number}:2380" for number in (1, 2, 3)]
    for number, peer in enumerate(peers, 1):
        name, _, url = peer.partition("=")
        flags = f"--name {name} --initial-advertise-peer-urls {url} --initial-cluster {','.join(peers)}"
        succeed(world, f"{RESTORE} {flags} --initial-cluster-token new", number)

    start_from(world, "/var/lib/restored")
    world.run(5)
    assert "stop etcd on control-plane-2 and control-plane-3 first" in etcd_log(world)
    for number in (2, 3):
        start_from(world, "/var/lib/restored", number)
    world.run(35)

    assert succeed(world, "etcdctl endpoint health --cluster").count("is healthy") == 3
    assert containers(world) == "nginx\n"
    assert on_workstation(world, "kubectl create cm a") == ("configmap/a created\n", 0)


def test_a_restore_of_one_member_ends_a_lost_quorum_and_shuts_the_old_members_out():
    world = backed_up(3)
    for number in (2, 3):
        succeed(world, f"mv {MANIFEST} /root", number)
    succeed(world, f"sleep 3; {RESTORE}")
    start_from(world, "/var/lib/restored")
    succeed(world, f"sleep 10; mv /root/etcd.yaml {MANIFEST}; sleep 3", 2)

    status = group_status(world.cluster.pk)
    assert (status["total"], status["leader"]) == (1, "etcd-0")
    assert "cluster ID mismatch" in etcd_log(world, 2)


def test_an_empty_directory_starts_an_empty_cluster_and_the_old_one_still_has_the_objects():
    world = backed_up(1)
    start_from(world, "/var/lib/mistyped")
    world.run(15)
    assert on_workstation(world, "kubectl get pods") == ("No resources found in default namespace.\n", 0)

    start_from(world, "/var/lib/etcd")
    world.run(15)
    assert on_workstation(world, "kubectl get pods -o name") == ("pod/late\n", 0)


def test_a_damaged_snapshot_is_refused_and_writes_nothing():
    world = backed_up(1)
    flip = "cp /opt/backup.db a; printf xyz | dd of=a bs=1 seek=500 conv=notrunc 2>/dev/null"
    for damage, command, message in (
        ("head -c 9000 /opt/backup.db > a", "restore a", "snapshot missing hash but --skip-hash-check=false"),
        (flip, "restore a", "expected sha256 ["),
        (flip, "restore a --skip-hash-check", "snapshot file integrity check failed"),
        (flip, "status a", "snapshot file integrity check failed"),
        ("echo text > a", "status a", "invalid database"),
        ("rm a", "status a", "stat a: no such file or directory"),
        ("true", "restore /opt/backup.db --data-dir /var/lib/etcd", 'data-dir "/var/lib/etcd" not empty'),
        ("true", "restore /opt/backup.db --name a", 'couldn\'t find local name "a"'),
    ):
        result = with_credentials(world, f"{damage}; etcdutl snapshot {command}")
        assert (result.status, f"Error: {message}" in result.output) == (1, True), result
    assert succeed(world, "ls") == ""


def test_a_snapshot_that_does_not_fit_on_the_node_leaves_no_file():
    world = backed_up(1)
    for size in (1_000_000, 100_000, 10_000):
        with_credentials(world, f"while head -c {size} /dev/urandom > /opt/{size}-$((n++)); do :; done")
    result = with_credentials(world, "etcdctl snapshot save second.db")

    assert (result.status, "Error: write second.db.part: no space left on device" in result.output) == (5, True)
    assert succeed(world, "ls") == ""


@pytest.mark.parametrize(
    "values",
    [{"/registry/pods/default/a": '{"apiVersion":"v1","kind":"Pod","metadata":{"name":"a"}}'}, {"a": "[]"}],
    ids=["an invalid object", "an unknown key"],
)
def test_a_handmade_snapshot_cannot_store_what_the_api_server_would_refuse(values):
    world = backed_up(1)
    content = "".join(f"\\x{ord(byte):02x}" for byte in from_bytes(encode(Snapshot(1, values))).partition("\0" * 99)[0])
    succeed(world, f"printf '{content}' > /opt/backup.db; {RESTORE} --skip-hash-check")
    start_from(world, "/var/lib/restored")
    world.run(3)

    assert "is not a valid object" in etcd_log(world)
    assert [pod["metadata"]["name"] for pod in world.all("pods", "default")] == ["late"]
