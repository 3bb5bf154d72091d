"""ping, in the forms of BusyBox and iputils. Pods and nodes answer; a Service's cluster IP does not."""

from collections.abc import Mapping
from typing import Any

from core.linux.kernel.calls import System
from core.linux.kernel.errors import Errno, Signal, SystemCallError
from core.linux.kernel.interfaces import ICMP
from core.linux.kernel.state import CATCH
from core.linux.programs.clients.connecting import has_network_tools, look_up, number_option, strerror
from core.linux.programs.options import fail, parse
from core.linux.programs.tool import NOT_ROOT

INTERVAL_MIN, LINGER = 0.2, 10.0


def main(system: System) -> int:
    """Send one request in each interval until the count, the deadline or SIGINT."""
    options, is_iputils = parse(system, "4nqc:W:w:i:s:"), has_network_tools(system)
    if len(options.operands) != 1:
        fail(system, "usage error: Destination address required", 1 + is_iputils)
    count, deadline, size, interval, linger = (
        number_option(system, options, *each) for each in (("c", 0), ("w", 0), ("s", 56), ("i", 1), ("W", LINGER))
    )
    if interval < INTERVAL_MIN:
        system.not_simulated(f"an interval below {INTERVAL_MIN} seconds in ping")
    host = options.operands[0]
    addresses, problem = look_up(system, host)
    if not addresses:
        fail(system, f"{host}: {problem}" if is_iputils else f"bad address '{host}'", 1 + is_iputils)
    address, size = addresses[0], int(size)
    system.print(
        f"PING {host} ({address})" + (f" {size}({size + 28}) bytes of data." if is_iputils else f": {size} data bytes")
    )
    if not (is_iputils or system.has_capability("CAP_NET_RAW") or _has_ping_sockets(system)):
        fail(system, NOT_ROOT)
    system.signal(Signal.INT, CATCH)
    for state in system.loop(sent=0, received=0, duplicates=0, least=1e9, most=0.0, total=0.0):
        took, is_duplicated = _echo(system, address)
        if took is not None:
            sequence = f"icmp_seq={state['sent'] + 1}" if is_iputils else f"seq={state['sent']}"
            line = f"{size + 8} bytes from {address}: {sequence} ttl=64 time={took:.3f} ms"
            lines = f"{line}\n{line} (DUP!)\n" if is_duplicated else f"{line}\n"
            system.write(lines * ("q" not in options))
            state["duplicates"] = state.get("duplicates", 0) + is_duplicated
            state.update(least=min(state["least"], took), most=max(state["most"], took), total=state["total"] + took)
        state["sent"], state["received"] = state["sent"] + 1, state["received"] + (took is not None)
        left = deadline - (state["sent"] - 1) * interval if deadline else 1e9
        is_last = bool(count) and state["sent"] >= count
        if is_last and took is not None:
            break
        wait = linger if is_last and not state["received"] else interval
        if not system.sleep(min(wait, left), interruptible=True) or is_last or left <= wait:
            break
    system.print(f"\n--- {host} ping statistics ---\n{_summary(state, is_iputils)}")
    return int(not state["received"])


def _has_ping_sockets(system: System) -> bool:
    """Alpine's BusyBox needs no raw socket."""
    return any("/etc/alpine-release" in layer.tree for layer in system.spec.layers)


def _echo(system: System, address: str) -> tuple[float | None, bool]:
    """Return the milliseconds of the round trip, or None if the request is lost, and whether the reply came twice."""
    try:
        fd = system.connect(address, 0, protocol=ICMP)
    except SystemCallError as error:
        if error.errno == Errno.ENETUNREACH:
            fail(system, f"sendto: {strerror(system, error)}")
        return None, False
    injected = system.connect_time(fd)
    is_duplicated = system.has_input(fd)
    system.close(fd)
    return 1000 * injected + system.random().uniform(0.05, 0.15), is_duplicated


def _summary(state: Mapping[str, Any], is_iputils: bool) -> str:
    sent, received = state["sent"], state["received"]
    loss = (sent - received) * 100 // sent
    text = f"{sent} packets transmitted, {received} {'' if is_iputils else 'packets '}received, "
    if duplicates := state.get("duplicates"):
        text += f"{'+' if is_iputils else ''}{duplicates} duplicates, "
    text += f"{loss}% packet loss"
    if not received:
        return text
    times = f"{state['least']:.3f}/{state['total'] / received:.3f}/{state['most']:.3f}"
    return f"{text}\n{'rtt' if is_iputils else 'round-trip'} min/avg/max = {times} ms"
