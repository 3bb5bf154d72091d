"""Volumes and claims: what of them the controllers, the scheduler, the kubelets and the cloud read alike.

A PersistentVolumeClaim asks for storage, a PersistentVolume is some. They are bound when each names the other: `claimRef` of
the volume and `volumeName` of the claim. Which volume does for which claim is said in `volumematching`.
Reference: component-helpers `storage/volume/helpers.go`, `pv_helpers.go`; csi `csi_util.go`.
"""

from collections.abc import Iterable

from core.lib.kube.nodeselectors import node_terms
from core.lib.kube.objects import Obj, annotations_of, is_deleting
from core.lib.kube.quantities import compare
from core.lib.kube.wellknown import IS_DEFAULT_CLASS

CLAIMS, VOLUMES, CLASSES = "persistentvolumeclaims", "persistentvolumes", "storageclasses.storage.k8s.io"
ATTACHMENTS, CSI_NODES = "volumeattachments.storage.k8s.io", "csinodes.storage.k8s.io"
CSI_DRIVERS = "csidrivers.storage.k8s.io"

BETA_CLASS = "volume.beta.kubernetes.io/storage-class"
SELECTED_NODE = "volume.kubernetes.io/selected-node"  # of a claim whose volume waited for its first consumer
PROVISIONERS = ("volume.beta.kubernetes.io/storage-provisioner", "volume.kubernetes.io/storage-provisioner")
"""Annotations of a claim: who is to make its volume."""
PROVISIONED_BY = "pv.kubernetes.io/provisioned-by"
BIND_COMPLETED, BOUND_BY_CONTROLLER = "pv.kubernetes.io/bind-completed", "pv.kubernetes.io/bound-by-controller"

CLAIM_PROTECTION, VOLUME_PROTECTION = "kubernetes.io/pvc-protection", "kubernetes.io/pv-protection"
"""The finalizers that keep a claim while a pod uses it, and a volume while a claim has it."""

RESIZE_PENDING = "FileSystemResizePending"
"""The condition of a claim whose disk has grown and whose file system has not: the node's part is left."""

NO_PROVISIONER = "kubernetes.io/no-provisioner"
WAITS_FOR_CONSUMER = "WaitForFirstConsumer"
ONE_POD_ONLY = "ReadWriteOncePod"
MANY_NODES = frozenset({"ReadOnlyMany", "ReadWriteMany"})

DISK_DRIVER = "disk.csi.cluster-viz.dev"
"""The simulated driver of the simulated cloud's disks: `core/kubernetes/cloud/csi`."""
AWS_EBS = "kubernetes.io/aws-ebs"
DISK_PROVISIONERS = (  # the disk driver also stands in for those of AWS, Google Cloud and Azure
    DISK_DRIVER,
    *("ebs.csi.aws.com", "pd.csi.storage.gke.io", "disk.csi.azure.com"),
    *(AWS_EBS, "kubernetes.io/gce-pd", "kubernetes.io/azure-disk"),
)


def class_of(obj: Obj) -> str:
    """The storage class of a claim or a volume: the annotation of old goes before the field."""
    return str(annotations_of(obj).get(BETA_CLASS) or obj["spec"].get("storageClassName") or "")


def names_no_class(claim: Obj) -> bool:
    """Whether it leaves the class to the cluster; one that names the empty class wants none."""
    return claim["spec"].get("storageClassName") is None and BETA_CLASS not in annotations_of(claim)


def default_class(classes: Iterable[Obj]) -> str:
    """Of the classes that are marked as default the newest, and of those of one moment the first by name; '' without one."""
    defaults = [each for each in classes if annotations_of(each).get(IS_DEFAULT_CLASS) == "true"]
    defaults.sort(key=lambda each: str(each["metadata"]["name"]))
    newest = max(defaults, key=lambda each: str(each["metadata"]["creationTimestamp"]), default=None)
    return newest["metadata"]["name"] if newest is not None else ""


def allows(storage_class: Obj, labels: dict[str, str]) -> bool:
    """Whether volumes of the class may be made where a node with these labels is (`allowedTopologies`)."""
    terms = storage_class.get("allowedTopologies") or ()
    return not terms or any(
        all(labels.get(each["key"]) in each["values"] for each in term.get("matchLabelExpressions") or ())
        for term in terms
    )


def multi_node_modes(obj: Obj) -> str:
    """List the access modes of a claim or a volume that allow several nodes. A disk supports none of them."""
    return ", ".join(sorted(MANY_NODES.intersection(obj["spec"].get("accessModes") or ())))


def claims_of(pod: Obj) -> dict[str, str]:
    """The name of each volume of a pod that is a claim's → that claim; an ephemeral one's is named after pod and volume."""
    found = {}
    for volume in pod["spec"].get("volumes") or ():
        if "persistentVolumeClaim" in volume:
            found[volume["name"]] = volume["persistentVolumeClaim"]["claimName"]
        elif "ephemeral" in volume:
            found[volume["name"]] = f"{pod['metadata']['name']}-{volume['name']}"
    return found


def by_claim(pod: Obj) -> list[str]:
    """Index function of pods: `namespace/name` of each claim."""
    return [f"{pod['metadata']['namespace']}/{name}" for name in dict.fromkeys(claims_of(pod).values())]


def claimed_by(volume: Obj) -> str:
    """`namespace/name` of the claim that a volume names; '' when it names none."""
    reference = volume["spec"].get("claimRef")
    return f"{reference.get('namespace', '')}/{reference.get('name', '')}" if reference else ""


def phase_of(obj: Obj) -> str:
    """Of a claim or a volume, as `kubectl get` has it."""
    return "Terminating" if is_deleting(obj) else str((obj.get("status") or {}).get("phase", ""))


def is_bound(claim: Obj) -> bool:
    """Whether it has its volume for good: from then on nobody looks for another."""
    return bool(claim["spec"].get("volumeName")) and BIND_COMPLETED in annotations_of(claim)


def is_reachable(volume: Obj, node: str, labels: dict[str, str]) -> bool:
    """Whether the volume's node affinity lets it be used on the node of that name, with these labels."""
    required = (volume["spec"].get("nodeAffinity") or {}).get("required")
    return required is None or any(term.matches(labels, node) for term in node_terms(required["nodeSelectorTerms"]))


def driver_of(volume: Obj) -> str:
    """The CSI driver that serves a volume; '' for one that needs none."""
    return str((volume["spec"].get("csi") or {}).get("driver", ""))


def is_attachable(volume: Obj, driver: Obj | None) -> bool:
    """Whether the volume must be attached to a node before it can be mounted there. `driver`: its CSIDriver, if it has
    one."""
    return bool(driver_of(volume)) and (driver is None or (driver.get("spec") or {}).get("attachRequired") is not False)


def unique_name(volume: Obj) -> str:
    """A CSI volume as a Node's status names it: `kubernetes.io/csi/DRIVER^HANDLE`. '' for any other, which no Node names."""
    source = volume["spec"].get("csi")
    if source is None:
        return ""
    return f"kubernetes.io/csi/{source['driver']}^{source['volumeHandle']}"


def mounted_on(node: Obj) -> list[str]:
    """The attachable volumes that the node's kubelet says it uses, by their unique names."""
    return (node.get("status") or {}).get("volumesInUse") or []


def attached_to(node: Obj) -> list[str]:
    """The volumes that the attach/detach controller says are attached to the node, by their unique names."""
    return [each["name"] for each in (node.get("status") or {}).get("volumesAttached") or ()]


def wants_more(claim: Obj) -> bool:
    """Whether a bound claim asks for more than it has."""
    has = ((claim.get("status") or {}).get("capacity") or {}).get("storage")
    return is_bound(claim) and has is not None and compare(claim["spec"]["resources"]["requests"]["storage"], has) > 0
