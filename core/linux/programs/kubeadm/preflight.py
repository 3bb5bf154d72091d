"""The checks that `kubeadm init` and `kubeadm join` run before they change anything."""

from collections.abc import Iterator

from core.lib.kubeadm import manifests, paths, skew
from core.linux.kernel.calls import System
from core.linux.kernel.errors import HostCallError
from core.linux.programs.kubeadm import node
from core.linux.programs.kubeadm.node import KubeadmError
from core.linux.programs.options import Options

HINT = "[preflight] If you know what you are doing, you can make a check non-fatal with `--ignore-preflight-errors=...`"
IP_FORWARD = "/proc/sys/net/ipv4/ip_forward"

Failures = Iterator[tuple[str, str]]
"""The name of each check that failed, and its message."""


def require_root(system: System) -> None:
    """Raise KubeadmError unless the process runs as root."""
    if not node.is_root(system):
        raise fatal([("IsPrivilegedUser", "user is not running as root")])


def check(system: System, options: Options, *, is_control_plane: bool) -> None:
    """Raise KubeadmError if a check fails that `--ignore-preflight-errors` does not name."""
    require_root(system)
    ignored = {name.lower() for value in options.all("ignore-preflight-errors") for name in value.split(",")}
    if not node.systemctl(system, "is-enabled", "kubelet"):
        warning = "kubelet service is not enabled, please run 'systemctl enable kubelet.service'"
        node.say(system, f"\t[WARNING Service-Kubelet]: {warning}", fd=2)
    errors = []
    for name, message in _failures(system, is_control_plane=is_control_plane):
        if ignored & {"all", name.lower()}:
            node.say(system, f"\t[WARNING {name}]: {message}", fd=2)
        else:
            errors.append((name, message))
    if errors:
        raise KubeadmError(f"{fatal(errors)}\n{HINT}")


def _failures(system: System, *, is_control_plane: bool) -> Failures:
    own = [paths.manifest(each) for each in manifests.COMPONENTS] if is_control_plane else [paths.CA]
    for path in (paths.KUBELET_CONF, *own):
        if system.kind_of(path):
            yield f"FileAvailable-{path.replace('/', '-')}", f"{path} already exists"
    if is_control_plane and node.names(system, paths.ETCD_DATA):
        yield f"DirAvailable-{paths.ETCD_DATA.replace('/', '-')}", f"{paths.ETCD_DATA} is not empty"
    try:
        system.host_call("cri/connect", endpoint=paths.CRI_SOCKET)
    except HostCallError as error:
        yield "CRI", f"could not connect to the container runtime: failed to create new CRI runtime service: {error}"
    if node.systemctl(system, "is-active", "kubelet"):
        yield "Port-10250", "Port 10250 is in use"
    kubelet = node.version_of(system, "kubelet")
    if kubelet.minor < node.version_of(system, "kubeadm").minor - skew.KUBELET_SKEW:
        too_old = f'Kubelet version "{str(kubelet).removeprefix("v")}" is lower than kubeadm can support'
        yield "KubeletVersion", f"{too_old}. Please upgrade kubelet"
    if not (node.read(system, IP_FORWARD) or "").startswith("1"):
        yield f"FileContent-{IP_FORWARD.replace('/', '-')}", f"{IP_FORWARD} contents are not set to 1"


def fatal(failures: list[tuple[str, str]]) -> KubeadmError:
    """Return the error for checks that failed."""
    lines = (f"\t[ERROR {name}]: {message}" for name, message in failures)
    return KubeadmError("\n".join(("[preflight] Some fatal errors occurred:", *lines)))
