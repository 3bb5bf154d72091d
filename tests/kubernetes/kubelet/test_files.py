"""What containers write into volumes is there for the next container, the next pod and the next node."""

import io

import pytest

from core.models import Cluster, VolumeContent
from core.simulator.engine.history import forks
from core.simulator.engine.nodes.kubelets import Kubelets
from core.simulator.faults import act
from tests.support.kubernetes.kubelet.logs import printed
from tests.support.kubernetes.kubelet.pods import make_pod, sh
from tests.support.upgrade.clusters import resume
from tests.support.volumes import CLAIMS, make_claim
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)

DATA = {"name": "data", "mountPath": "/data"}
SCRATCH, CLAIMED = {"name": "data", "emptyDir": {}}, {"name": "data", "persistentVolumeClaim": {"claimName": "data"}}


def box(script, *, name="c", **more):
    return {"name": name, "image": "busybox", "command": sh(script), "volumeMounts": [DATA], **more}


def pod(*scripts, volume=SCRATCH, inits=(), name="web", node="worker-1", **spec):
    mains = [box(script, name=f"c{number}") for number, script in enumerate(scripts)]
    made = make_pod(name, node=node, inits=[box(script, name=f"i{number}") for number, script in enumerate(inits)])
    made["spec"] |= {"containers": mains, "volumes": [volume], **spec}
    return made


@pytest.fixture
@played_once
def world():
    world = World(workers=2)
    world.run(5)
    return world


def test_an_init_container_leaves_files_for_the_next(world):
    world.create(
        "pods", pod("ls /data; cat /data/greeting; sleep 600", inits=["echo hello > /data/greeting; mkdir /data/more"])
    )
    world.run(5)
    assert printed(world) == "greeting\nmore\nhello\n"


def test_a_container_that_is_restarted_finds_what_it_wrote(world):
    world.create("pods", pod("echo again >> /data/log; cat /data/log; sleep 3; exit 1"))
    world.run(20)
    assert printed(world) == "again\n" * 3


def test_the_files_of_an_emptydir_go_with_its_pod(world):
    for _ in range(2):
        world.create("pods", pod("ls /data; touch /data/mine; sleep 600", terminationGracePeriodSeconds=1))
        world.run(5)
        assert printed(world) == ""
        world.api("delete", "pods", "default", "web")
        world.run(5)


def test_two_containers_of_a_pod_see_each_other_s_files_at_once(world):
    world.create(
        "pods", pod("until [ -f /data/log ]; do sleep 1; done; cat /data/log; sleep 600", "sleep 7; echo x > /data/log")
    )
    world.run(5)
    assert printed(world) == ""
    world.run(5)
    assert printed(world) == "x\n"


def test_a_host_path_keeps_its_files_on_its_node_until_the_machine_is_gone(world):
    volume = {"name": "data", "hostPath": {"path": "/srv/new", "type": "DirectoryOrCreate"}}
    for name, node in (("a", "worker-1"), ("b", "worker-1"), ("c", "worker-2")):
        world.create("pods", pod("hostname >> /data/x; cat /data/x; sleep 600", volume=volume, name=name, node=node))
        world.run(2)
    assert (printed(world, "b"), printed(world, "c")) == ("a\nb\n", "c\n")
    act(world.cluster, "terminate", "node/worker-1", by="test", now=world.clock.now)
    world.run(1)
    assert list(VolumeContent.objects.values_list("key", flat=True)) == ["node/worker-2"]


def test_pods_on_two_nodes_share_an_nfs_export(world):
    volume = {"name": "data", "nfs": {"server": "files.example.com", "path": "/exports"}}
    world.create("pods", pod("touch /data/x; tail -f /data/x", volume=volume))
    world.run(2)
    world.create("pods", pod("echo hello >> /data/x; sleep 600", volume=volume, name="other", node="worker-2"))
    world.run(3)
    assert printed(world) == "hello\n"


def test_a_volume_that_cannot_be_mounted_says_why(world):
    sources = {
        "hostPath type check failed: /srv/absent is not a directory": {
            "hostPath": {"path": "/srv/absent", "type": "Directory"}
        },
        "hostPath type check failed: /etc is not a file": {"hostPath": {"path": "/etc", "type": "File"}},
        "driver name other.example.com not found": {"csi": {"driver": "other.example.com"}},
        "cluster-viz: rbd volumes are not simulated": {"rbd": {"monitors": ["10.0.0.1"], "image": "x"}},
    }
    for number, source in enumerate(sources.values()):
        world.create("pods", pod("sleep 600", volume={"name": "data", **source}, name=f"p{number}"))
    world.run(2)
    failures = [event["message"] for event in world.all("events") if event["reason"] == "FailedMount"]
    assert [why for why in sources if not any(why in message for message in failures)] == []
    assert {each["status"]["phase"] for each in world.all("pods")} == {"Pending"}


def test_a_sub_path_is_created_and_cannot_leave_its_volume(world):
    made = pod("touch /data/x; sleep 600", "sleep 600", inits=["ln -s /etc /data/out"])
    first, second = made["spec"]["containers"]
    first |= {"env": [{"name": "WHO", "value": "me"}], "volumeMounts": [{**DATA, "subPathExpr": "logs/$(WHO)"}]}
    second["volumeMounts"] = [{**DATA, "subPath": "out"}]
    world.create("pods", made)
    world.run(3)
    assert "/logs/me/x" in VolumeContent.objects.get().data["files"]
    waiting = world.get("pods", "default", "web")["status"]["containerStatuses"][1]["state"]["waiting"]
    assert waiting["message"] == 'failed to prepare subPath for volumeMount "data" of container "c1"'


def test_the_files_of_a_disk_are_deleted_with_its_volume(world):
    world.create(CLAIMS, make_claim(storageClassName="standard-immediate"))
    world.create("pods", pod("echo x > /data/x; sleep 600", volume=CLAIMED, terminationGracePeriodSeconds=1))
    world.run(20)
    assert VolumeContent.objects.count() == 1
    world.api("delete", "pods", "default", "web")
    world.api("delete", CLAIMS, "default", "data")
    world.run(20)
    assert (world.all("persistentvolumes"), VolumeContent.objects.count()) == ([], 0)


def test_a_fork_an_import_and_a_reset_continue_with_processes_files_and_logs(world):
    script = "printf 'a\\0\\377' > /data/raw; seq 120; while sleep 5; do echo x >> /data/n; wc -l < /data/n; done"
    world.create("pods", pod(script))
    world.run(12)
    Cluster.objects.filter(pk=world.cluster.pk).update(clock_base=world.now, paused=True)
    world.cluster.refresh_from_db()
    forks.fork(world.cluster, "fork")
    forks.unpack(io.BytesIO(forks.pack(world.cluster)), "import")
    forks.go_back(forks.fork(world.cluster, "reset"))
    world.run(10)
    assert printed(world).endswith("119\n120\n1\n2\n3\n4\n")
    for copy in map(resume, ("fork", "import", "reset")):
        copy.run(10)
        assert printed(copy) == printed(world)
        assert VolumeContent.objects.get(cluster=copy.cluster).data["files"]["/raw"]["data"] == "a\0\xff"


def test_only_a_folder_of_the_volume_is_mounted(world):
    made = pod("ls /data; sleep 600", inits=["mkdir /data/a; mkdir /data/b; touch /data/a/one; touch /data/b/two"])
    made["spec"]["containers"][0]["volumeMounts"] = [{**DATA, "subPath": "b"}]
    world.create("pods", made)
    world.run(5)
    assert printed(world) == "two\n"


def test_a_disk_takes_its_files_to_the_next_pod_on_another_node(world):
    world.create(CLAIMS, make_claim(storageClassName="standard-immediate"))
    world.run(2)
    script = "hostname >> /data/visits; cat /data/visits; sleep 600"
    world.create("pods", pod(script, volume=CLAIMED, name="first", terminationGracePeriodSeconds=1))
    world.run(20)
    assert printed(world, "first") == "first\n"
    world.api("delete", "pods", "default", "first")
    world.run(5)
    world.create("pods", pod(script, volume=CLAIMED, name="second", node="worker-2"))
    world.run(20)
    assert printed(world, "second") == "first\nsecond\n"


def test_a_pod_sees_what_one_that_came_later_writes_on_their_disk(world):
    world.create(CLAIMS, make_claim(storageClassName="standard-immediate"))
    world.run(2)
    waits = "until [ -f /data/x ]; do sleep 1; done; cat /data/x; exit 3"
    world.create("pods", pod(waits, volume=CLAIMED, name="first", restartPolicy="Never"))
    world.run(30)
    assert printed(world, "first") == ""
    world.create("pods", pod("hostname >> /data/x; sleep 600", volume=CLAIMED, name="second"))
    world.run(10)
    assert printed(world, "first") == "second\n"
    assert world.get("pods", "default", "first")["status"]["phase"] == "Failed", "its kubelet was woken for that"


def test_a_machine_without_power_writes_nothing_more(world):
    world.create(CLAIMS, make_claim(storageClassName="standard-immediate"))
    world.run(2)
    script = "while true; do echo tick >> /data/log; sleep 10; done"
    world.create("pods", pod(script, volume=CLAIMED, name="first"))
    world.run(1)
    began = world.now
    while world.get("pods", "default", "first")["status"].get("phase") != "Running":
        world.run(1)
    world.run(35)
    act(world.cluster, "kill", "node/worker-1", by="test", now=world.clock.now)
    assert world.now - began < 60
    world.run(60)
    world.api("delete", "pods", "default", "first", options={"gracePeriodSeconds": 0})
    world.create("pods", pod("cat /data/log; sleep 6000", volume=CLAIMED, name="second", node="worker-2"))
    world.run(400)
    assert printed(world, "second") == "tick\n" * 4
    act(world.cluster, "restart", "node/worker-1", by="test", now=world.clock.now)
    world.run(30)
    world.api("delete", "pods", "default", "second")
    world.run(40)
    world.create("pods", pod("cat /data/log; sleep 6000", volume=CLAIMED, name="third"))
    world.run(20)
    assert printed(world, "third") == "tick\n" * 4  # what came back with the machine changes nothing


def test_a_machine_that_is_taken_back_leaves_its_volumes(world):
    world.create(CLAIMS, make_claim(storageClassName="standard-immediate"))
    world.run(2)
    world.create("pods", pod("echo kept > /data/x; sleep 6000", volume=CLAIMED, name="first"))
    world.run(20)
    act(world.cluster, "terminate", "node/worker-1", by="test", now=world.clock.now)
    world.run(600)
    world.create("pods", pod("cat /data/x; sleep 600", volume=CLAIMED, node="worker-2"))
    world.run(20)
    assert printed(world) == "kept\n"


def test_a_worker_that_takes_over_finds_the_files(world):
    world.create(CLAIMS, make_claim(storageClassName="standard-immediate"))
    world.run(2)
    world.create("pods", pod("echo kept > /data/x; sleep 600", volume=CLAIMED, terminationGracePeriodSeconds=1))
    world.run(20)
    world.api("delete", "pods", "default", "web")
    world.run(5)
    world.host = type(world.host)(world.cluster.pk, world.clock, "another")
    world.driver = type(world.driver)(world.host)
    world.create("pods", pod("cat /data/x; sleep 600", volume=CLAIMED))
    world.run(20)
    assert printed(world) == "kept\n"


def test_what_lies_on_a_claimed_disk_is_reported_with_its_claim(world):
    world.create(CLAIMS, make_claim(storageClassName="standard-immediate"))
    world.run(2)
    world.create("pods", pod("dd if=/dev/zero of=/data/x bs=1M count=5; sleep 600", volume=CLAIMED))
    world.run(20)
    (told,) = Kubelets(world.cluster.pk, world.clock.now).summary("worker-1")["pods"]
    (volume,) = told["volume"]
    assert (volume["name"], volume["pvcRef"]) == ("data", {"name": "data", "namespace": "default"})
    assert (volume["usedBytes"] >> 20, volume["capacityBytes"]) == (5, 1 << 30)
    assert told["ephemeral-storage"]["usedBytes"] < 1 << 20, "the node's disk has none of it"
