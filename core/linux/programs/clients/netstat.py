"""netstat and ss, which list the sockets of the Pod or node. Addresses and ports are always numeric."""

from core.linux.kernel.calls import System
from core.linux.kernel.calls.network import SocketInfo
from core.linux.kernel.interfaces import TCP, UDP
from core.linux.programs.clients.interfaces import routing_table
from core.linux.programs.options import Options, parse

LONG = {"listening": "l", "tcp": "t", "udp": "u", "all": "a", "numeric": "n", "program": "p", "processes": "p"}


def netstat(system: System) -> int:
    """List sockets, or the routes with `-r`."""
    options = parse(system, "ltuanpr4", LONG)
    if "r" in options:
        system.write(routing_table(system, is_numeric="n" in options))
        return 0
    which = "servers and established" if "a" in options else "only servers" if "l" in options else "w/o servers"
    lines = [f"Proto Recv-Q Send-Q {'Local Address':23} {'Foreign Address':23} {'State':12}"]
    lines[0] += "PID/Program name" * ("p" in options)
    for each, program in _sockets(system, options):
        state = "ESTABLISHED" if each.remote else "LISTEN" * (each.protocol == TCP)
        owner = (f"{each.pid}/{program}" if program else "-") * ("p" in options)
        lines.append(f"{each.protocol:5} {0:6} {0:6} {each.local:23} {each.remote or '0.0.0.0:*':23} {state:12}{owner}")
    system.print("\n".join([f"Active Internet connections ({which})", *lines]))
    return 0


def ss(system: System) -> int:
    """List sockets."""
    options = parse(system, "ltuanpH4", LONG)
    has_netid = ("t" in options) == ("u" in options)
    rows = [("Netid", "State", "Recv-Q", "Send-Q", "Local Address:Port", "Peer Address:Port", "Process")]
    for each, program in _sockets(system, options):
        state = "ESTAB" if each.remote else "LISTEN" if each.protocol == TCP else "UNCONN"
        owner = f'users:(("{program}",pid={each.pid},fd=3))' if program else ""
        rows.append((each.protocol, state, "0", "0", each.local, each.remote or "0.0.0.0:*", owner))
    layout = "{0:6}" * has_netid + "{1:7}{2:7}{3:7}{4:>21} {5:>21} {6}"
    system.write("".join(layout.format(*row).rstrip(" ") + "\n" for row in rows["H" in options :]))
    return 0


def _sockets(system: System, options: Options) -> list[tuple[SocketInfo, str]]:
    """Return the sockets that the options select, each with the name of its program for `-p`."""
    if options.operands:
        system.not_simulated(f"a filter for {system.name}")
    protocols = [name for letter, name in (("t", TCP), ("u", UDP)) if letter in options] or [TCP, UDP]
    names = {each.pid: each.argv[0].rpartition("/")[2] for each in system.processes()} if "p" in options else {}
    found = system.sockets()
    if system.spec.root is not None and system.task.pod.host_network:
        found = [each for each in found if each.pid or each.remote]
        for protocol, address, pid, name, _ in system.host_call("machine/listeners"):
            found.append(SocketInfo(protocol, address, "", None, pid))
            names[pid] = name * ("p" in options)
    return [
        (each, names.get(each.pid, ""))
        for each in found
        if each.protocol in protocols and ("a" in options or ("l" in options) != bool(each.remote))
    ]
