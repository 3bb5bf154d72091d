"""hostname, uname and arch: name the machine."""

from core.linux.kernel.calls import System
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.version import KERNEL_BUILD, KERNEL_VERSION
from core.linux.programs.options import parse
from core.linux.programs.tool import Tool, program

MACHINE = "x86_64"
UNAME_OPTIONS = {
    "all": "a",
    "kernel-name": "s",
    "nodename": "n",
    "kernel-release": "r",
    "kernel-version": "v",
    "machine": "m",
    "processor": "p",
    "hardware-platform": "i",
    "operating-system": "o",
}


@program
def hostname(tool: Tool, system: System) -> None:
    """Print the host's name, or what /etc/hosts says about it."""
    long = {"short": "s", "fqdn": "f", "long": "f", "domain": "d", "ip-address": "i", "all-ip-addresses": "I"}
    options, name = parse(system, "sfdiI", long), system.spec.hostname
    if options.operands:
        if system.has_capability("CAP_SYS_ADMIN"):
            system.not_simulated("changing the hostname")
        tool.fail("sethostname: Operation not permitted", "you must be root to change the host name")
    wanted = options.given[-1][0] if options.given else "d" if system.name == "dnsdomainname" else ""
    if wanted in ("", "s"):
        system.print(name.partition(".")[0] if wanted else name)
    elif wanted == "I":
        system.print(f"{system.address} ")
    else:
        address, full_name = _own_entry(system)
        text = {"i": address, "f": full_name, "d": full_name.partition(".")[2]}[wanted]
        system.write(text and f"{text}\n")


@program
def uname(tool: Tool, system: System) -> None:
    """Print the kernel's name and version, which are those of the node."""
    options = parse(system, "asnrvmpio", UNAME_OPTIONS)
    if options.operands:
        tool.usage("[-amnrspvio]", f"extra operand '{options.operands[0]}'")
    is_alpine = tool.is_busybox and system.kind_of("/etc/alpine-release")
    fields = {"s": "Linux", "n": system.spec.hostname, "r": KERNEL_VERSION, "v": KERNEL_BUILD, "m": MACHINE}
    fields |= {"p": "unknown", "i": "unknown", "o": "Linux" if is_alpine else "GNU/Linux"}
    wanted = "snrvmo" if "a" in options else [name for name in fields if name in options] or "s"
    system.print(" ".join(fields[name] for name in wanted))


def arch(system: System) -> None:
    """Print the processor's architecture."""
    parse(system, "")
    system.print(MACHINE)


def _own_entry(system: System) -> tuple[str, str]:
    """Return the address and the canonical name of the host."""
    try:
        hosts = system.read_file("/etc/hosts")
    except SystemCallError:
        hosts = ""
    system.work(len(hosts) // 256)
    for line in hosts.split("\n"):
        words = line.partition("#")[0].split()
        if system.spec.hostname in words[1:]:
            return words[0], words[1]
    return system.address, system.spec.hostname
