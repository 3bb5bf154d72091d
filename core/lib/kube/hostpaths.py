"""The volumes of the two provisioners that courses assume: Rancher's local-path (kind, k3s) and minikube's.

Each volume is a directory on a node. Neither provisioner enforces the requested size.
"""

from core.lib.kube.objects import Obj, annotations_of
from core.lib.kube.storage import AWS_EBS, PROVISIONED_BY

LOCAL_PATH, MINIKUBE = "rancher.io/local-path", "k8s.io/minikube-hostpath"
DIRECTORIES = {
    LOCAL_PATH: "/opt/local-path-provisioner/{volume}_{namespace}_{name}",
    MINIKUBE: "/tmp/hostpath-provisioner/{namespace}/{name}",
}
"""By provisioner, where it puts the volume of a claim."""
LOCAL_CLASSES = {
    "local-path": (LOCAL_PATH, "WaitForFirstConsumer"),
    "microk8s-hostpath": (LOCAL_PATH, "WaitForFirstConsumer"),
    "hostpath": (MINIKUBE, "Immediate"),
    "gp2": (AWS_EBS, "WaitForFirstConsumer"),
    "standard-rwo": ("pd.csi.storage.gke.io", "WaitForFirstConsumer"),
}
"""The StorageClasses of k3s, MicroK8s, Docker Desktop, EKS and GKE, with a provisioner and a binding mode for each."""

NO_SELECTOR = "claim.Spec.Selector is not supported"
ONE_NODE = "NodePath only supports ReadWriteOnce and ReadWriteOncePod (1.22+) access modes"
NO_NODE = "configuration error, no node was specified"
NO_BLOCK = "{provisioner} does not support block volume provisioning"


def refusal(provisioner: str, claim: Obj, node: str) -> str:
    """Return the provisioner's error for a claim, or nothing. `node` is the one that the scheduler selected, if any."""
    spec = claim["spec"]
    if spec.get("volumeMode") == "Block":
        return NO_BLOCK.format(provisioner=provisioner)
    if provisioner != LOCAL_PATH:
        return ""
    if spec.get("selector") is not None:
        return NO_SELECTOR
    if not set(spec["accessModes"]) <= {"ReadWriteOnce", "ReadWriteOncePod"}:
        return ONE_NODE
    return "" if node else NO_NODE


def provisioned_directory(volume: Obj) -> str:
    """Return the directory that one of these provisioners made for a PersistentVolume, or nothing.

    Anyone can write the annotation, so a path that the provisioner would not have chosen does not count.
    """
    pattern = DIRECTORIES.get(annotations_of(volume).get(PROVISIONED_BY, ""))
    claim, path = volume["spec"].get("claimRef") or {}, (volume["spec"].get("hostPath") or {}).get("path", "")
    if pattern is None or not claim.get("namespace") or not claim.get("name"):
        return ""
    expected = pattern.format(volume=volume["metadata"]["name"], namespace=claim["namespace"], name=claim["name"])
    return expected if path == expected else ""
