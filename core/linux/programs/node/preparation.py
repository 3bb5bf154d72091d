"""The tools that prepare a machine for Kubernetes. A node is already prepared.

The modules that Kubernetes needs are loaded, and there is no swap space.
"""

from core.linux.kernel.calls import System
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.programs.options import fail, parse
from core.linux.programs.shell.flavors import names

MODULES = names(
    "br_netfilter bridge ip_tables ip_vs ip_vs_rr ip_vs_sh ip_vs_wrr iptable_filter iptable_nat nf_conntrack nf_nat "
    "nf_tables overlay veth vxlan"
)


def modprobe(system: System) -> None:
    """Succeed for a module that is loaded."""
    options = parse(system, "aqv", {"all": "a", "quiet": "q", "verbose": "v"})
    if not options.operands:
        fail(system, "ERROR: missing parameters. See -h.")
    for name in options.operands if "a" in options else options.operands[:1]:
        if name.replace("-", "_") not in MODULES:
            fail(system, f"FATAL: Module {name} not found\ncluster-viz: a node has only the modules that lsmod lists")


def lsmod(system: System) -> None:
    """List the modules."""
    parse(system, "")
    system.print("Module                  Size  Used by")
    system.write("".join(f"{name:<19} {32768:>8}  1\n" for name in sorted(MODULES)))


def swapoff(system: System) -> None:
    """Succeed with `-a`, because there is nothing to turn off."""
    options = parse(system, "av", {"all": "a", "verbose": "v"})
    if options.operands:
        why = SystemCallError(Errno.EINVAL if system.kind_of(options.operands[0]) else Errno.ENOENT)
        fail(system, f"{options.operands[0]}: swapoff failed: {why}", 4)
    if "a" not in options:
        fail(system, "bad usage\nTry 'swapoff --help' for more information.", 16)


def swapon(system: System) -> None:
    """List the swap areas, of which there are none."""
    if parse(system, "s", {"show": "show", "summary": "s"}).operands:
        system.not_simulated("swap space")
