"""Whether a node can give its Pods a network. That takes a CNI configuration and a range of addresses."""

from core.kubernetes.kubelet.node import NETWORK_DOWN
from core.kubernetes.runtime.cni import cni_error
from core.kubernetes.runtime.disk import Disk
from core.kubernetes.runtime.node_files import FileTree
from core.kubernetes.runtime.systemd.journal import UnitJournal, klog, logrus
from core.kubernetes.runtime.systemd.records import CONTAINERD, DEFAULT_SETTINGS, KUBELET
from core.lib.kube.objects import Obj, is_deleting, key_of
from core.lib.kube.wellknown import NODE_RESOLV_CONF
from core.lib.language import noted

CHECK_EVERY = 5.0  # seconds between two checks of the runtime's status
NOT_READY = klog(
    "E", "kubelet.go:3011", "Container runtime network not ready", networkReady=NETWORK_DOWN.split(": ", 1)[1]
)
RESOLV_CONF_MAX = 4096
RELOAD_FAILED = "failed to reload cni configuration after receiving fs change event"


def check_cni(disk: Disk, files: FileTree, now: float, *, is_reload: bool) -> bool:
    """Read the CNI configuration into `disk.has_cni`, and log its absence. Return whether that has changed."""
    error = cni_error(files, disk.settings.cni_directory)
    UnitJournal(disk, KUBELET).repeat(now, "network", [NOT_READY] if error else [], CHECK_EVERY)
    had_cni, disk.has_cni = disk.has_cni, not error
    if error and had_cni and is_reload and disk.serving:
        UnitJournal(disk, CONTAINERD).write(now, [logrus("error", RELOAD_FAILED, error=error)])
    return had_cni != disk.has_cni


def check_resolv_conf(disk: Disk, files: FileTree) -> bool:
    """Read the file in the kubelet's `resolvConf` into the disk. Return whether it was missing and no longer is."""
    path, was_missing = disk.settings.resolv_conf, disk.resolv_conf is None
    text = files.read(path) if path else "nameserver 127.0.0.1\n"
    if text is None and path == DEFAULT_SETTINGS.resolv_conf:
        text = NODE_RESOLV_CONF  # from the operating system's image, beneath the node's own files
    disk.resolv_conf = text and text[:RESOLV_CONF_MAX].replace("\0", "").encode("ascii", "replace").decode()
    return was_missing and text is not None


def needs_sandbox(pod: Obj, disk: Disk) -> bool:
    """Report whether a Pod has to get a new sandbox before its containers can start."""
    sandboxes = disk.sandboxes.of_pod(str(key_of(pod)))
    return not is_deleting(pod) and not (sandboxes and sandboxes[-1].stopped_at is None)


def missing_network(pod: Obj, disk: Disk, addresses: str) -> str:
    """Return why a Pod that needs a new sandbox cannot get one yet, if so. `addresses` is the node's range."""
    if (disk.has_cni and addresses) or pod["spec"].get("hostNetwork") or not needs_sandbox(pod, disk):
        return ""
    return noted("the node has no Pod CIDR yet") if disk.has_cni else noted("the node has no CNI configuration")
