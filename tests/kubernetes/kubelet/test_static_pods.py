"""Static Pods and their mirror Pods, in a whole cluster."""

import json

import pytest

from core.kubernetes.kubelet.static.manifest import BadManifest, read_manifest
from core.kubernetes.runtime.systemd.journal import UnitJournal
from core.lib.kube.pods import is_ready
from core.linux.kernel.inodes import FILE, Inode
from core.simulator.faults import act
from tests.support.kubernetes.kubelet.pods import make_pod, sh
from tests.support.kubernetes.kubelet.static_pods import NODE, WEB, fault, manifest, write
from tests.support.linux.programs.node.shell import on_workstation
from tests.support.world import World

HASH = "kubernetes.io/config.hash"


def containers(world):
    return [each for each in world.host.disks[NODE].containers if each.exits_at is None]


def log(world):
    return "\n".join(line for _, line in UnitJournal(world.host.disks[NODE], "kubelet").read(world.now))


@pytest.fixture
def world(db):
    world = World(members=1, workers=1)
    write(world, {WEB: manifest()})
    return world


def mirror(world):
    return world.get("pods", "default", "web-worker-1")


def test_a_manifest_becomes_a_pod_with_a_mirror(world):
    meta, (container,) = mirror(world)["metadata"], containers(world)
    assert is_ready(mirror(world))
    assert meta["annotations"][HASH] == meta["annotations"]["kubernetes.io/config.mirror"] == container.pod_uid
    assert meta["annotations"]["kubernetes.io/config.source"] == "file"
    assert [(each["kind"], each["name"]) for each in meta["ownerReferences"]] == [("Node", NODE)]


def test_json_and_any_extension_count_but_hidden_files_do_not(world):
    folder = "/etc/kubernetes/manifests"
    write(world, {f"{folder}/a.bak": json.dumps(make_pod("a")), f"{folder}/.b.yaml": manifest("b")})
    assert sorted(pod["metadata"]["name"] for pod in world.all("pods")) == ["a-worker-1", "web-worker-1"]


def test_a_deleted_mirror_returns_and_the_container_runs_on(world):
    before, (container,) = mirror(world), containers(world)
    world.api("delete", "pods", "default", "web-worker-1")
    world.run(1)
    assert mirror(world)["metadata"]["uid"] == before["metadata"]["uid"]
    world.run(2)
    assert mirror(world)["metadata"]["uid"] != before["metadata"]["uid"]
    assert mirror(world)["status"] == before["status"]
    assert [each.id for each in containers(world)] == [container.id]


def test_a_change_replaces_the_pod_but_a_comment_does_not(world):
    before = mirror(world)["metadata"]
    write(world, {WEB: "# a comment\n" + manifest()})
    assert mirror(world)["metadata"] == before
    write(world, {WEB: manifest(image="nginx:1.28")})
    assert mirror(world)["metadata"]["annotations"][HASH] != before["annotations"][HASH]
    assert [each.config.image for each in containers(world)] == ["nginx:1.28"]


def test_a_file_that_is_empty_for_a_moment_keeps_its_pod(world):
    before = mirror(world)
    write(world, {WEB: ""})
    write(world, {WEB: manifest()}, 10)
    assert mirror(world) == before
    write(world, {WEB: ""}, 10)
    assert containers(world) == []


def test_a_static_pod_waits_while_an_ordinary_pod_on_its_node_has_the_name(world):
    world.create("pods", make_pod("other-worker-1"))
    write(world, {f"{WEB}.other": manifest("other")})
    assert 'other-worker-1\\" already exists' in log(world)
    world.api("delete", "pods", "default", "other-worker-1")
    world.run(2)
    assert HASH in world.get("pods", "default", "other-worker-1")["metadata"]["annotations"]


def test_node_pressure_does_not_evict_a_static_pod(world):
    world.create("pods", make_pod("ordinary"))
    world.run(1)
    act(world.cluster, "exhaust", f"node/{NODE}", "memory", now=world.clock.now)
    world.run(40)
    assert [each.pod for each in containers(world)] == ["default/web-worker-1"]


def test_static_pods_start_and_stop_without_the_api_server(world):
    fault(world, "kill", "apiserver")
    write(world, {WEB: None, f"{WEB}.new": manifest("new")})
    assert [each.pod for each in containers(world)] == ["default/new-worker-1"]
    fault(world, "restart", "apiserver")
    world.run(3)
    assert [(pod["metadata"]["name"], is_ready(pod)) for pod in world.all("pods")] == [("new-worker-1", True)]


def test_a_restarted_kubelet_keeps_the_pod(world):
    before = mirror(world)
    fault(world, "kill", f"kubelet/{NODE}")
    fault(world, "restart", f"kubelet/{NODE}")
    assert mirror(world) == before


def test_a_broken_manifest_stops_its_pod_and_is_logged_until_it_is_repaired(world):
    write(world, {WEB: "kind: [Pod"}, 45)
    write(world, {WEB: None}, 60)
    assert (world.all("pods"), containers(world)) == ([], [])
    assert log(world).count(f'"Could not process manifest file" err="{WEB}: couldn\'t parse as pod(yaml: line ') == 3


def test_a_pod_runs_although_its_mirror_is_refused(world):
    write(world, {WEB: manifest().replace("namespace: default", "namespace: later")})
    assert ([each.pod for each in containers(world)], world.all("pods")) == (["later/web-worker-1"], [])
    assert '"Failed creating a mirror pod" err="namespaces \\"later\\" not found"' in log(world)


def test_kubectl_reads_logs_and_events_runs_commands_and_drains_around_it(world):
    write(world, {WEB: manifest(image="busybox", command=sh("echo hello; sleep 1000"))})
    assert on_workstation(world, "kubectl logs web-worker-1; kubectl exec web-worker-1 -- hostname") == (
        "hello\nweb-worker-1\n",
        0,
    )
    assert "Container started" in on_workstation(world, "kubectl describe pod web-worker-1")[0]
    drained = "node/worker-1 cordoned\nnode/worker-1 drained\n"
    assert on_workstation(world, f"kubectl drain {NODE}") == (drained, 0)


@pytest.mark.parametrize(
    ("file", "message"),
    [
        (Inode(FILE), "Object 'Kind' is missing"),
        (Inode(FILE, "apiVersion: apps/v1\nkind: Deployment"), 'no kind "Deployment" is registered'),
        (Inode(FILE, "apiVersion: v1\nkind: Pod"), "invalid pod: name is required"),
        (Inode(FILE, "apiVersion: v1\nkind: Pod\nspec: 3"), "couldn't parse as pod"),
        (Inode(FILE, "\xff\xfe\x00"), "couldn't parse as pod"),
        (Inode(FILE, manifest(image="")), "invalid pod: spec.containers[0].image: Required value"),
        (Inode(FILE, manifest(envFrom=[{"secretRef": {"name": "s"}}])), "static pods may not reference secrets"),
        (Inode(FILE, zeros=1 << 20), "a manifest can have 256 KiB in the simulator"),
        (Inode(FILE, zeros=1 << 40), "the read limit is reached"),
    ],
)
def test_a_bad_manifest_is_refused(file, message):
    with pytest.raises(BadManifest) as refusal:
        read_manifest(WEB, file, NODE)
    assert message in str(refusal.value)
