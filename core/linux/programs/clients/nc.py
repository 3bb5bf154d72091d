"""nc and telnet: connect standard input and output to a socket. nc is BusyBox's, or OpenBSD's if the image has it."""

from collections.abc import Sequence
from contextlib import suppress
from typing import NamedTuple

from core.linux.kernel.calls import System
from core.linux.kernel.errors import Errno, Signal, SystemCallError
from core.linux.kernel.interfaces import TCP, UDP
from core.linux.kernel.sockets import CONNECTION_FD
from core.linux.kernel.state import CATCH
from core.linux.kernel.task import ANY_ADDRESS
from core.linux.programs.clients.connecting import (
    SERVICES,
    connect_any,
    has_network_tools,
    is_busybox,
    is_own_source,
    look_up,
    number_option,
    port_number,
    strerror,
)
from core.linux.programs.options import Options, fail, parse

USAGE = "Usage: nc [OPTIONS] HOST PORT  - connect\nnc [OPTIONS] -l -p PORT [HOST] [PORT]  - listen"
ACCEPTED = Signal.URG  # a thread tells the listening process that it has a connection


class Command(NamedTuple):
    """`program` is what follows `-e`, or the shell line of traditional netcat's `-c`."""

    options: Options
    program: Sequence[str]
    is_openbsd: bool
    timeout: float | None

    @property
    def protocol(self) -> str:
        """TCP or UDP."""
        return UDP if "u" in self.options else TCP

    @property
    def keeps_listening(self) -> bool:
        """Whether it accepts more than one connection."""
        return "k" in self.options or len(self.options.all("l")) > 1


class Input(NamedTuple):
    """How standard input is sent: whether at all, with which line ending, and after how many seconds."""

    is_read: bool = True
    newline: str = "\n"
    interval: float = 0


PLAIN_INPUT = Input()


def main(system: System) -> int:
    """Connect to a port, scan ports, or listen."""
    command = _parse(system)
    if "l" in command.options:
        return _listen(system, command)
    if len(command.options.operands) != 2:
        system.print(USAGE, 2)
        return 1
    host, written = command.options.operands
    first, _, last = written.partition("-")
    low, high = port_number(first), port_number(last or first)
    if low is None or high is None or high < low:
        fail(system, f"port number invalid: {written}" if command.is_openbsd else f"bad port '{written}'")
    system.note_destination(host, low if command.protocol == TCP else 0)
    addresses, problem = look_up(system, host)
    if not addresses:
        message = f'getaddrinfo for host "{host}" port {written}: {problem}'
        fail(system, message if command.is_openbsd else f"bad address '{host}'")
    for state in system.loop(port=low, status=1):
        if _connect(system, command, host, addresses if command.is_openbsd else addresses[:1], state["port"]):
            state["status"] = 0
        if state["port"] == high:
            break
        state["port"] += 1
    return int(state["status"])


def serve(system: System) -> None:
    """Handle one connection of `nc -l`."""
    command = _parse(system)
    if not command.keeps_listening:
        system.stop_listening()
        system.kill(system.process.parent, ACCEPTED)
    if "v" in command.options:
        info = system.socket(CONNECTION_FD)
        received = f"Connection received on {info.remote.replace(':', ' ')}"
        system.print(received if command.is_openbsd else f"connect to {info.local} from {info.remote}", 2)
    _talk(system, command, CONNECTION_FD)


def telnet(system: System) -> int:
    """Connect without negotiating any telnet options."""
    operands, is_applet = parse(system, "").operands, is_busybox(system)
    if not 0 < len(operands) < 3 or (port := port_number([*operands, "telnet"][1])) is None:
        system.print("Usage: telnet HOST [PORT]", 2)
        return 1
    host = operands[0]
    addresses, problem = look_up(system, host)
    if not addresses:
        fail(system, f"bad address '{host}'" if is_applet else f"could not resolve {host}/{port}: {problem}")
    system.write("" if is_applet else f"Trying {addresses[0]}...\n")
    try:
        fd = system.connect(addresses[0], port)
    except SystemCallError as error:
        what = f"can't connect to remote host ({addresses[0]})" if is_applet else "Unable to connect to remote host"
        fail(system, f"{what}: {strerror(system, error)}")
    system.print(f"Connected to {host}" if is_applet else f"Connected to {host}.\nEscape character is '^]'.")
    relay(system, fd, shuts_down=True, idle=None, linger=None)
    system.print("Connection closed by foreign host" + "." * (not is_applet), 1 if is_applet else 2)
    return 1


def relay(
    system: System, fd: int, *, shuts_down: bool, idle: float | None, linger: float | None, sent: Input = PLAIN_INPUT
) -> None:
    """Copy in both directions until the peer closes or is silent for `idle` seconds, or `linger` after the input ends."""
    has_input = system.describe(0) is not None and sent.is_read
    for state in system.loop(fds=[0, fd] if has_input else [fd]):
        ready = system.poll(state["fds"], idle if 0 in state["fds"] else linger)
        if not ready:
            return
        if 0 in ready:
            if data := system.read(0):
                if sent.interval:
                    system.sleep(sent.interval * max(data.count("\n"), 1))
                with suppress(SystemCallError):
                    system.write(data.replace(sent.newline, "\n").replace("\n", sent.newline), fd)
            else:
                state["fds"] = [fd]
                if shuts_down:
                    system.shut_down(fd)
        if fd in ready:
            if not (data := system.read(fd)):
                return
            system.write(data)


def _parse(system: System) -> Command:
    words, is_openbsd = list(system.argv[1:]), has_network_tools(system)
    split = words.index("-e") if "-e" in words and not is_openbsd else len(words)
    options = parse(system, "lkuvzn4p:w:i:s:" + "CdtNq:c:" * is_openbsd, arguments=words[:split])
    if "p" in options and "l" not in options:
        system.not_simulated("a source port for nc")
    if "s" in options and "l" not in options and not is_own_source(system, options.get("s")):
        fail(system, f"bind{' failed' * is_openbsd}: {strerror(system, SystemCallError(Errno.EADDRNOTAVAIL))}")
    program = ["/bin/sh", "-c", options.get("c")] if "c" in options else words[split + 1 :]
    return Command(options, program, is_openbsd, number_option(system, options, "w", 0) or None)


def _connect(system: System, command: Command, host: str, addresses: Sequence[str], port: int) -> bool:
    protocol, is_verbose = command.protocol, "v" in command.options

    def where(address: str) -> str:
        return f"{host} ({address})" if host != address else host

    def report(address: str, error: SystemCallError) -> None:
        if not is_verbose or (protocol == UDP and error.errno == Errno.ETIMEDOUT):
            return
        if not command.is_openbsd:
            system.error(f"{host} ({address}:{port}): {strerror(system, error)}")
        elif error.errno == Errno.ETIMEDOUT and command.timeout:
            system.error(f"connect to {where(address)} port {port} ({protocol}) timed out: Operation now in progress")
        else:
            system.error(f"connect to {where(address)} port {port} ({protocol}) failed: {strerror(system, error)}")

    fd, address = None, addresses[0]
    try:
        fd, address = connect_any(
            system, addresses, port, timeout=command.timeout, protocol=protocol, on_failure=report
        )
    except SystemCallError as error:
        if protocol == TCP or error.errno != Errno.ETIMEDOUT:  # a sender cannot tell that a datagram was dropped
            return False
    if is_verbose:
        name = next((name for name, number in SERVICES.items() if number == port), "*")
        succeeded = f"Connection to {where(address)} {port} port [{protocol}/{name}] succeeded!"
        system.print(succeeded if command.is_openbsd else f"{host} ({address}:{port}) open", 2)
    if "z" not in command.options:
        if fd is None:
            system.sleep(command.timeout)
        else:
            _talk(system, command, fd)
    if fd is not None:
        system.close(fd)
    return True


def _talk(system: System, command: Command, fd: int) -> None:
    options = command.options
    if command.program:
        try:
            system.run(command.program, fds={0: fd, 1: fd, CONNECTION_FD: None})
        except SystemCallError as error:
            fail(system, f"can't execute '{command.program[0]}': {error}")
        return
    shuts_down = command.protocol == TCP and (not command.is_openbsd or "N" in options or "q" in options)
    linger = number_option(system, options, "q", 0) if "q" in options else command.timeout
    sent = Input("d" not in options, "\r\n" if "C" in options else "\n", number_option(system, options, "i", 0))
    relay(
        system,
        fd,
        shuts_down=shuts_down,
        idle=command.timeout if command.is_openbsd else None,
        linger=linger,
        sent=sent,
    )


def _listen(system: System, command: Command) -> int:
    operands = command.options.operands
    written = command.options.get("p") or (operands[-1] if operands else "")
    if (port := port_number(written)) is None:
        fail(system, f"bad port '{written}'")
    if "p" not in command.options and not command.is_openbsd:
        system.not_simulated("listening on a random port, as BusyBox's nc does without -p,")
    names = (
        operands[:1]
        if command.is_openbsd and len(operands) + ("p" in command.options) > 1
        else [command.options.get("s", ANY_ADDRESS)]
    )
    addresses, problem = look_up(system, names[0])
    if not addresses:
        fail(system, f"getaddrinfo: {problem}")
    system.signal(ACCEPTED, CATCH)
    try:
        system.listen(port, "nc/connection", address=addresses[0], protocol=command.protocol, keepalive_requests=1)
    except SystemCallError as error:
        fail(system, "bind: " * (not command.is_openbsd) + strerror(system, error))
    if "v" in command.options:
        listening = f"Listening on {addresses[0]} {port}" if command.is_openbsd else f"listening on [::]:{port} ..."
        system.print(listening, 2)
    if system.sleep(None if command.is_openbsd or command.keeps_listening else command.timeout, interruptible=True):
        fail(system, "timeout")
    system.drain()
    return 0
