"""dpkg's queries, for the packages of Kubernetes."""

from fnmatch import fnmatchcase

from core.lib.kubeadm import packages, paths
from core.linux.kernel.calls import System
from core.linux.programs.kubeadm import node
from core.linux.programs.options import fail, parse

LONG = {"list": "l", "status": "s", "get-selections": "selections", "print-architecture": "architecture"}
HEADER = f"||/ {'Name':<14} {'Version':<12} Architecture\n+++-{'=' * 14}-{'=' * 12}-{'=' * 12}"
ONLY_KUBERNETES = "dpkg lists only kubeadm, kubectl and kubelet, in a cluster that has the kubeadm layout"


def main(system: System) -> int:
    """List the installed packages, or print their status."""
    options = parse(system, "ls", LONG)
    if not options.given:
        fail(system, "error: need an action option", 2)
    if "architecture" in options:
        system.print("amd64")
        return 0
    installed = packages.installed(node.read(system, paths.DPKG_STATUS))
    patterns = [each[:64] for each in options.operands[:64]] or ["*"]
    found = {name: each for name, each in installed.items() if any(fnmatchcase(name, pattern) for pattern in patterns)}
    if not found or not options.operands:
        node.notice(system, ONLY_KUBERNETES)
    if "s" in options:
        system.write(packages.status_file(found))
    elif "l" in options and found:
        system.print(HEADER)
        for name, each in found.items():
            system.print(
                f"{'hi' if each.held else 'ii'}  {name:<14} {packages.package_version(each.version):<12} amd64"
            )
    else:
        system.write(
            "".join(f"{name}\t\t\t\t\t\t{'hold' if each.held else 'install'}\n" for name, each in found.items())
        )
    return int(not found)
