"""The executables of the kubelet and containerd, when you run them by hand. Only their units start the daemons."""

from core.lib.kubeadm import packages, paths
from core.lib.kubeadm.containerd import CONFIG
from core.linux.kernel.calls import System
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.version import CONTAINERD_VERSION

BY_SYSTEMD = "cluster-viz: only systemd can run {unit} in the simulator; use systemctl start {unit}"


def kubelet(system: System) -> int:
    """Print the version of the installed package."""
    if system.argv[1:] != ["--version"]:
        system.error(BY_SYSTEMD.format(unit="kubelet"))
        return 1
    try:
        status = system.read_file(paths.DPKG_STATUS)
    except SystemCallError:
        status = None
    system.print(f"Kubernetes {packages.version_of('kubelet', status)}")
    return 0


def containerd(system: System) -> int:
    """Print the version, or the default configuration."""
    if system.argv[1:] in (["--version"], ["-v"]):
        system.print(f"containerd github.com/containerd/containerd/v2 v{CONTAINERD_VERSION}")
    elif system.argv[1:] == ["config", "default"]:
        system.print(CONFIG.rstrip("\n"))
    else:
        system.error(BY_SYSTEMD.format(unit="containerd"))
        return 1
    return 0
