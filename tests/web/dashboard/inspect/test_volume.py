"""Storage: who has a volume, who uses it, and where it is."""

from typing import Any

import pytest

from core.lib.kube.objects import Obj
from core.lib.kube.storage import unique_name
from core.web.dashboard.inspect.volume import facts, words
from core.web.dashboard.inspect.volume.panel import attachment, claim, storageclass, volume, volumes
from tests.support.builders import make_pod
from tests.support.volumes import make_claim, make_class, make_volume
from tests.support.web.dashboard.scene import scene, stamp

pytestmark = pytest.mark.quick

DISK = make_volume(
    "pvc-1",
    "1Gi",
    csi={"driver": "disk.csi.cluster-viz.dev", "volumeHandle": "pvc-1"},
    claimRef={"namespace": "default", "name": "data"},
    storageClassName="standard",
) | {"status": {"phase": "Bound"}}


def bound(**status: Any) -> Obj:
    return make_claim(volumeName="pvc-1", storageClassName="standard") | {
        "status": {"phase": "Bound", "capacity": {"storage": "1Gi"}, **status}
    }


def node(name: str, ready: str = "True", *mounted: str) -> Obj:
    conditions = [{"type": "Ready", "status": ready, "lastTransitionTime": stamp(9)}]
    status = {"conditions": conditions, "volumesInUse": list(mounted)}
    return {"apiVersion": "v1", "kind": "Node", "metadata": {"name": name}, "spec": {}, "status": status}


def attached(to: str, **status: Any) -> Obj:
    spec = {"attacher": "disk.csi.cluster-viz.dev", "nodeName": to, "source": {"persistentVolumeName": "pvc-1"}}
    meta = {"name": f"csi-{to}"}
    return {
        "apiVersion": "storage.k8s.io/v1",
        "kind": "VolumeAttachment",
        "metadata": meta,
        "spec": spec,
        "status": status,
    }


def user(on: str, phase: str = "Running") -> Obj:
    builder = make_pod("web").on(on)
    builder.spec["volumes"] = [{"name": "files", "persistentVolumeClaim": {"claimName": "data"}}]
    return builder.obj() | {"status": {"phase": phase}}


CLASS = make_class("standard", "WaitForFirstConsumer", "disk.csi.cluster-viz.dev")
MOUNTED = unique_name(DISK)

WHYS = {
    "nobody uses it": ([bound(), DISK], "Which Pods use it? None right now. The volume keeps its data."),
    "not attached yet": ([bound(), DISK, user("worker-1"), node("worker-1")], "Which Pods use it? web."),
    "in use": (
        [bound(), DISK, user("worker-1"), node("worker-1"), attached("worker-1", attached=True)],
        "web. The volume is attached to worker-1.",
    ),
}


@pytest.mark.parametrize(("objects", "says"), WHYS.values(), ids=WHYS)
def test_a_claim_says_who_uses_it(objects: list[Obj], says: str) -> None:
    assert says in words.why(facts.of_claim(scene(*objects), "default", "data")).text


@pytest.mark.parametrize(
    ("phase", "says"),
    [
        ("Available", "Why is it Available? It is not bound yet and is waiting for a matching claim."),
        (
            "Released",
            (
                "Why is it Released? Its claim was deleted. The data is retained until an administrator reclaims the "
                "volume."
            ),
        ),
        ("Failed", "Why is it Failed? No Event gives a reason yet."),
    ],
)
def test_a_volume_without_a_claim_says_why(phase: str, says: str) -> None:
    found = make_volume() | {"status": {"phase": phase}}
    assert says in words.why(facts.of_volume(scene(found), "disk")).text


def test_each_panel_leads_to_the_others() -> None:
    moment = scene(
        bound(), DISK, CLASS, user("worker-1"), node("worker-1", "True", MOUNTED), attached("worker-1", attached=True)
    )
    assert claim(moment, "default/data").rows["places"][0][1] == "attached, mounted"
    assert volume(moment, "pvc-1").facts == claim(moment, "default/data").facts
    row = ("claim/default/data", "default/data", "1Gi of class standard", "Bound, attached, mounted on worker-1", False)
    assert storageclass(moment, "standard").rows["rows"] == [row]
    assert volumes(moment, "").rows["rows"] == [row]
    assert attachment(moment, "csi-worker-1").rows["rows"] == [row]
    assert [act.text for act in claim(moment, "default/data").acts] == ["Kill worker-1"]


def test_a_class_says_when_its_disks_are_made_and_that_they_are_simulated() -> None:
    assert (
        "For each claim of this class, disk.csi.cluster-viz.dev provisions a volume once the scheduler has "
        "selected a node for the first Pod that uses the claim."
    ) in storageclass(scene(CLASS), "standard").why.text
    at_once = make_class("fast", "Immediate", "disk.csi.cluster-viz.dev")
    panel = storageclass(scene(at_once), "fast")
    assert panel.why.text.endswith(
        "What does it do? For each claim of this class, disk.csi.cluster-viz.dev provisions a volume "
        "immediately, before any Pod is scheduled."
    )
    assert panel.notes == ("The disk is simulated. It stores only the files that container scripts write to it.",)


def test_a_volume_of_nobody_is_in_the_list_once() -> None:
    moment = scene(bound(), DISK, make_volume() | {"status": {"phase": "Available"}})
    assert [row[0] for row in volumes(moment, "").rows["rows"]] == ["claim/default/data", "volume/disk"]
