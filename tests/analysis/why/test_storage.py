"""Storage and deletion: what a claim waits for, who keeps a volume, and who keeps what was deleted."""

from typing import Any

import pytest

from core.analysis.why.chains import answer_of
from core.analysis.why.subjects import subject_at
from core.lib.kube.objects import Obj
from core.lib.kube.storage import unique_name
from tests.support.analysis.why.asked import asked
from tests.support.builders import make_pod
from tests.support.volumes import make_claim, make_class, make_volume
from tests.support.web.dashboard.scene import scene, stamp

pytestmark = pytest.mark.quick

DISK_DRIVER = "disk.csi.cluster-viz.dev"
CLAIM = "claim/default/data"
CLASS = make_class("standard", "WaitForFirstConsumer", DISK_DRIVER)
AT_ONCE = make_class("standard", "Immediate", DISK_DRIVER)
WAITS = make_claim(storageClassName="standard")
DISK = make_volume(
    "pvc-1", csi={"driver": DISK_DRIVER, "volumeHandle": "pvc-1"}, claimRef={"namespace": "default", "name": "data"}
)
COMPLETED = {"annotations": {"pv.kubernetes.io/bind-completed": "yes"}}
BOUND = make_claim(volumeName="pvc-1", meta=COMPLETED) | {"status": {"phase": "Bound"}}


def user(node: str = "", phase: str = "Pending") -> Obj:
    pod = make_pod("web").on(node) if node else make_pod("web")
    pod.spec["volumes"] = [{"name": "files", "persistentVolumeClaim": {"claimName": "data"}}]
    return pod.phase(phase).obj()


def node(name: str, ready: str, *mounted: str) -> Obj:
    status = {"conditions": [{"type": "Ready", "status": ready}], "volumesInUse": list(mounted)}
    return {"apiVersion": "v1", "kind": "Node", "metadata": {"name": name}, "spec": {}, "status": status}


def attached(to: str, **meta: Any) -> Obj:
    spec = {"attacher": DISK_DRIVER, "nodeName": to, "source": {"persistentVolumeName": "pvc-1"}}
    meta = {"name": f"csi-{to}", **meta}
    status = {"attached": True}
    return {
        "apiVersion": "storage.k8s.io/v1",
        "kind": "VolumeAttachment",
        "metadata": meta,
        "spec": spec,
        "status": status,
    }


ELSEWHERE = BOUND, DISK, user("worker-2")
CLAIMS: dict[str, tuple[list[Obj], dict[str, Any], str]] = {
    "no pod asks": (
        [WAITS, CLASS],
        {},
        "[waits] No Pod uses it yet. [holds] StorageClass standard provisions a volume only after the scheduler "
        "has chosen a node for a Pod that uses it. → The volume is provisioned once a Pod uses the claim.",
    ),
    "its pod has no node": (
        [WAITS, CLASS, user()],
        {},
        "has chosen a node for a Pod that uses it. [waits] web is Pending.",
    ),
    "no such class": (
        [WAITS],
        {},
        "Its StorageClass standard does not exist, and no available PersistentVolume matches it.",
    ),
    "no class at all": (
        [make_claim()],
        {},
        "It has no StorageClass to provision a volume, and no available PersistentVolume matches it. "
        "See spec.storageClassName in PersistentVolumeClaim data. → The claim "
        "is bound once a matching PersistentVolume or StorageClass exists.",
    ),
    "being made": (
        [WAITS, AT_ONCE],
        {},
        "[waits] The cloud provider is provisioning its disk. → The claim is bound once the disk exists.",
    ),
    "nobody makes it": (
        [WAITS, AT_ONCE],
        {"states": {"cloud-controller-manager": "stopped"}},
        "Its disk is not being provisioned: the cloud controller manager has been stopped for 1 min.",
    ),
    "shared by many": (
        [make_claim(mode="ReadWriteMany", storageClassName="standard"), AT_ONCE],
        {},
        "It requests ReadWriteMany, but a disk can be attached to only one node at a time.",
    ),
    "of a driver that is not here": (
        [WAITS, make_class("standard")],
        {},
        "Its StorageClass uses the provisioner example.com/disk, which does not run in this cluster.",
    ),
    "made by hand": (
        [WAITS, make_class("standard", provisioner="kubernetes.io/no-provisioner")],
        {},
        (
            "Its StorageClass has no dynamic provisioning, and no available PersistentVolume matches it. "
            "See spec.storageClassName in PersistentVolumeClaim data. → The "
            "claim is bound once you create a matching PersistentVolume"
        ),
    ),
    "names what is not there": (
        [make_claim(volumeName="disk")],
        {},
        "PersistentVolume disk does not exist. See spec.volumeName",
    ),
    "names what is too small": (
        [make_claim(size="9Gi", volumeName="disk"), make_volume()],
        {},
        "The volume does not match the claim: requested PV is too small. [fails] The claim requests storage 9Gi, "
        "but the PersistentVolume disk has 5Gi",
    ),
    "names what another has": (
        [make_claim(volumeName="disk"), make_volume(claimRef={"namespace": "default", "name": "logs"})],
        {},
        "The volume is reserved for another claim. Found instead: default/logs.",
    ),
    "names what does": (
        [make_claim(volumeName="disk"), make_volume()],
        {},
        "[waits] It requests the PersistentVolume disk by name, and binding is in progress",
    ),
    "lost": (
        [make_claim(volumeName="pvc-1") | {"status": {"phase": "Lost"}}],
        {},
        (
            "Why is it Lost? [fails] Its PersistentVolume pvc-1 no longer exists. → This does not resolve on its "
            "own: a Lost claim"
        ),
    ),
    "held by a silent node": (
        [*ELSEWHERE, node("worker-1", "Unknown", unique_name(DISK)), attached("worker-1")],
        {"states": {"node/worker-1": "stopped"}},
        "Why can the Pod not use it? [fails] Its volume is still attached to worker-1, which is not ready and "
        "may still be writing to it.",
    ),
    "taken in the end": (
        [*ELSEWHERE, node("worker-1", "Unknown", unique_name(DISK)), attached("worker-1")],
        {},
        (
            "→ The volume is force-detached from worker-1 once its last Pod there has been gone for 6 min, or when "
            "the node gets the out-of-service taint."
        ),
    ),
    "not unmounted yet": (
        [*ELSEWHERE, node("worker-1", "True"), attached("worker-1")],
        {},
        "Its volume is still attached to worker-1, where the kubelet has not unmounted it yet.",
    ),
    "on its way": (
        [*ELSEWHERE, attached("worker-1", deletionTimestamp=stamp(1))],
        {},
        "Its volume is still being detached from worker-1.",
    ),
    "in use": ([BOUND, DISK, user("worker-1", "Running"), attached("worker-1")], {}, ""),
}


@pytest.mark.parametrize(("objects", "around", "says"), CLAIMS.values(), ids=CLAIMS)
def test_claim_says_what_it_waits_for(objects: list[Obj], around: dict[str, Any], says: str) -> None:
    text, _ = asked(scene(*objects, **around), CLAIM)
    assert says in text
    assert bool(says) == bool(text)


def deleted(obj: Obj, *finalizers: str, age: float = 5) -> Obj:
    return obj | {
        "metadata": obj["metadata"] | {"uid": "u", "deletionTimestamp": stamp(age), "finalizers": list(finalizers)}
    }


CONFIG = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "c", "namespace": "default"}}
MAP = "object/configmaps/default/c"
OWNER = {"apiVersion": "v1", "kind": "ConfigMap", "name": "c", "uid": "u", "blockOwnerDeletion": True}
CHILD = {
    "apiVersion": "v1",
    "kind": "Secret",
    "metadata": {"name": "s", "namespace": "default", "ownerReferences": [OWNER]},
}
KEPT: dict[str, tuple[list[Obj], dict[str, Any], str, str]] = {
    "by a stranger": (
        [deleted(CONFIG, "example.com/hold")],
        {},
        MAP,
        "Why has it not been deleted yet? [fails] The finalizer example.com/hold blocks its deletion, and no "
        "controller in this cluster removes that finalizer. → The object is deleted once you, or the tool that "
        "added the finalizer, remove it.",
    ),
    "by its user": (
        [deleted(WAITS, "kubernetes.io/pvc-protection"), user("worker-1")],
        {},
        CLAIM,
        "[waits] The finalizer kubernetes.io/pvc-protection blocks its deletion: the claim is protected while a "
        "Pod uses it. [waits] Blocked by: default/web.",
    ),
    "by its claim": (
        [deleted(DISK, "kubernetes.io/pv-protection"), BOUND],
        {},
        "volume/pvc-1",
        "blocks its deletion: the volume is protected while it is bound to a claim. [waits] Blocked by: "
        "default/data. → The pv-protection controller removes the finalizer.",
    ),
    "by what it owns": (
        [deleted(CONFIG, "foregroundDeletion"), CHILD],
        {},
        MAP,
        "its dependents must be deleted first. [waits] Blocked by: secrets/default/s.",
    ),
    "to let others live": (
        [deleted(CONFIG, "orphan")],
        {},
        MAP,
        "its dependents must be orphaned first, so that they are kept.",
    ),
    "by its Job": (
        [deleted(make_pod("web").obj(), "batch.kubernetes.io/job-tracking")],
        {},
        "pod/default/web",
        "its Job must count it first.",
    ),
    "by its load balancer": (
        [deleted(CONFIG, "service.kubernetes.io/load-balancer-cleanup")],
        {},
        MAP,
        "the cloud provider must delete its load balancer first.",
    ),
    "by its disk": (
        [deleted(DISK, "external-provisioner.volume.kubernetes.io/finalizer")],
        {},
        "volume/pvc-1",
        "the cloud provider must delete its disk first.",
    ),
    "by the machine": (
        [deleted(attached("worker-1"), "external-attacher/disk-csi-cluster-viz-dev")],
        {},
        "attachment/csi-worker-1",
        "the cloud provider must detach the disk first.",
    ),
    "by nobody's care": (
        [deleted(CONFIG, "orphan")],
        {"states": {"controller-manager": "stopped"}},
        MAP,
        (
            "The garbagecollector controller must remove its finalizer, but the controller manager has been stopped "
            "for 1 min."
        ),
    ),
    "for a moment": ([deleted(CONFIG, age=0)], {}, MAP, "[waits] Its deletion was requested just now."),
    "for longer": ([deleted(CONFIG)], {}, MAP, "[waits] Its deletion was requested 5 s ago."),
}


@pytest.mark.parametrize(("objects", "around", "address", "says"), KEPT.values(), ids=KEPT)
def test_deleted_object_says_who_keeps_it(objects: list[Obj], around: dict[str, Any], address: str, says: str) -> None:
    assert says in asked(scene(*objects, **around), address)[0]


def test_namespace_goes_when_the_last_thing_in_it_does() -> None:
    space = deleted(
        {
            "apiVersion": "v1",
            "kind": "Namespace",
            "metadata": {"name": "default"},
            "spec": {"finalizers": ["kubernetes"]},
        }
    )
    held = deleted(CONFIG, "example.com/hold")
    text, _ = asked(scene(space, held, CHILD), "object/namespaces/default")
    assert (
        "A namespace is removed only when it is empty, and this one still contains 1 configmap, 1 secret. [fails] c "
        "has not been deleted yet."
    ) in text
    assert "The finalizer example.com/hold blocks its deletion" in text
    assert "→ The namespace controller removes its finalizer once the namespace is empty." in text
    assert "It is empty and about to be removed." in asked(scene(space), "object/namespaces/default")[0]
    idle = scene(space, states={"controller-manager": "stopped"})
    assert (
        "Its contents are not being deleted: the controller manager has been"
        in asked(idle, "object/namespaces/default")[0]
    )


def test_claim_that_is_attached_elsewhere_is_named_as_a_cause() -> None:
    view = scene(*ELSEWHERE, node("worker-1", "Unknown", unique_name(DISK)), attached("worker-1"))
    symptom = answer_of(view, subject_at(view, CLAIM)).symptom
    assert symptom.statement_about("data") == "data is not available to the Pod that needs it"


def test_claim_names_the_node_and_the_pod_that_hold_its_volume() -> None:
    old = user("worker-1", "Running")
    old["metadata"]["name"] = "old"
    view = scene(*ELSEWHERE, old, node("worker-1", "True"), attached("worker-1"))
    (clause,) = answer_of(view, subject_at(view, CLAIM)).clauses
    assert "can be attached to only one node, and old still uses it on worker-1" in clause.text
    assert clause.mismatch.advice == "Give each Pod its own claim, or run one replica with the strategy Recreate."
    lost = scene(*ELSEWHERE, old, node("worker-1", "Unknown"), attached("worker-1"))
    assert "still attached to worker-1, which is not ready" in asked(lost, CLAIM)[0]
    beside = scene(BOUND, DISK, user("worker-1"), old, node("worker-1", "True"), attached("worker-1"))
    assert answer_of(beside, subject_at(beside, CLAIM)) is None


def test_claim_that_its_provisioner_refuses_has_a_broken_reference() -> None:
    claim = make_claim(storageClassName="standard", volumeMode="Block")
    view = scene(claim, make_class("standard", "Immediate", "k8s.io/minikube-hostpath"))
    (clause,) = answer_of(view, subject_at(view, CLAIM)).clauses
    assert "does not support block volume" in clause.text
    assert clause.mismatch.reference.is_problem
