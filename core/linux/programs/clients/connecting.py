"""What all network clients share: numbers in options, looking up a host, and connecting to one of its addresses."""

import re
from collections.abc import Callable, Sequence
from functools import partial

from core.linux.kernel.calls import System
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.interfaces import TCP
from core.linux.kernel.spec import BUSYBOX
from core.linux.programs.options import Options, fail
from core.linux.programs.resolver import resolve

ADDRESSES_MAX = 16  # of one host that a client tries
NUMBER = re.compile(r"[0-9]{1,10}(\.[0-9]{0,9})?|\.[0-9]{1,9}")
SERVICES = {"ftp": 21, "ssh": 22, "telnet": 23, "smtp": 25, "domain": 53, "http": 80, "www": 80, "https": 443}
MUSL_MESSAGES = {
    Errno.ETIMEDOUT: "Operation timed out",
    Errno.EHOSTUNREACH: "Host is unreachable",
    Errno.ENETUNREACH: "Network unreachable",
    Errno.EADDRINUSE: "Address in use",
}
NO_SUCH_NAME, NO_NAME_SERVER = "Name or service not known", "Temporary failure in name resolution"


def is_busybox(system: System) -> bool:
    """Return whether the image has BusyBox's clients."""
    return system.spec.family == BUSYBOX


def number(text: str) -> float | None:
    """Return a decimal number that is not negative, or None for any other text."""
    return float(text) if NUMBER.fullmatch(text) else None


def port_number(text: str) -> int | None:
    """Return the port with this number or name, or None."""
    if text.isascii() and text.isdecimal() and len(text) < 6:
        return int(text) if 0 < int(text) < 65536 else None
    return SERVICES.get(text)


def strerror(system: System, error: SystemCallError) -> str:
    """Return the message of an error in the words of the image's C library."""
    is_musl = error.errno in MUSL_MESSAGES and system.kind_of("/etc/alpine-release")
    return MUSL_MESSAGES[error.errno] if is_musl else str(error)


def look_up(system: System, host: str) -> tuple[Sequence[str], str]:
    """Return the addresses of a host. If there are none, also return the reason as `gai_strerror` gives it."""
    try:
        found = resolve(system, host)
    except SystemCallError:
        return [], NO_NAME_SERVER
    return found[:ADDRESSES_MAX], "" if found else NO_SUCH_NAME


def go_lookup_error(host: str, problem: str) -> str:
    """Return Go's message for a reason from `look_up`."""
    return f"dial tcp: lookup {host}: {'i/o timeout' if problem == NO_NAME_SERVER else 'no such host'}"


def connect_any(
    system: System,
    addresses: Sequence[str],
    port: int,
    *,
    timeout: float | None = None,
    tls: str | None = None,
    protocol: str = TCP,
    on_failure: Callable[[str, SystemCallError], None] = lambda address, error: None,
) -> tuple[int, str]:
    """Try the addresses in turn, each for `timeout`. Return the descriptor and the address, or raise the last error."""
    connect = partial(system.connect, port=port, protocol=protocol, timeout=timeout, tls=tls)
    return try_in_turn(addresses, connect, on_failure)


def try_in_turn(
    addresses: Sequence[str], connect: Callable[[str], int], on_failure: Callable[[str, SystemCallError], None]
) -> tuple[int, str]:
    """Return the first descriptor from `connect` and its address, or raise the last error."""
    for position, address in enumerate(addresses, 1):
        try:
            return connect(address), address
        except SystemCallError as error:
            on_failure(address, error)
            if position == len(addresses):
                raise
    raise SystemCallError(Errno.EHOSTUNREACH)


def has_network_tools(system: System) -> bool:
    """Return whether the image has the full tools of BIND, OpenBSD and iputils instead of BusyBox's applets."""
    return not is_busybox(system) or bool(system.which("dig"))


def number_option(system: System, options: Options, name: str, default: float) -> float:
    """Return the value of a numeric option, or end the process."""
    if name not in options:
        return default
    if (value := number(options.get(name))) is None:
        fail(system, f"invalid number '{options.get(name)}'")
    return value


def is_own_source(system: System, source: str) -> bool:
    """Return whether a client can bind to an address or an interface. Connections always leave through eth0."""
    if source in ("lo", "localhost") or source.startswith("127."):
        system.not_simulated("binding a client to the loopback interface")
    return source in ("eth0", "0.0.0.0", system.address, system.spec.hostname)
