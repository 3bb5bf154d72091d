"""How a server starts, waits and stops. Its main process does this:

if not is_running(system):
    publish(system, what=its_threads_read)
    system.listen(…)
    start_running(system)
signal = next_signal(system)
"""

from collections.abc import Collection, Iterable, Mapping
from contextlib import suppress
from datetime import UTC, datetime
from typing import Any

from core.lib.kube.settings.setting import no_effect
from core.linux.kernel.calls import System
from core.linux.kernel.errors import Signal, SystemCallError
from core.linux.kernel.spec import Spec
from core.linux.kernel.state import CATCH
from core.linux.kernel.task import ANY_ADDRESS
from core.linux.programs.dns_messages import is_address

RUNNING = "running"
STOP_SIGNALS = (Signal.TERM, Signal.INT)
PORT_MAX = 65535
ASSUMED_SHARE_MAX = 0.25  # of the memory limit
MONTHS = ("Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec")
DAYS = ("Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun")


def is_running(system: System) -> bool:
    """Return whether the server has finished starting."""
    return RUNNING in system.state


def report_ignored(system: System, what: str, names: Collection[str]) -> None:
    """Name the valid settings that have no effect, if there are any, in the log and in a Warning Event of the Pod."""
    if names:
        log(system, f"cluster-viz: {no_effect(what, names)}")
        system.warn(no_effect(what, names))


def publish(system: System, **values: Any) -> None:
    """Set values in the server's state."""
    system.update(lambda: system.server.update(values))


def published(system: System, name: str) -> Any:
    """Return a value of the server's state. Replace the value instead of changing it in place."""
    return system.once(lambda: system.server.get(name), "server")


def start_running(system: System, signals: Iterable[int] = STOP_SIGNALS) -> None:
    """Catch the signals, use what the catalog says of the image, and commit."""

    def declare() -> None:
        for signal in signals:
            system.signal(signal, CATCH)
        system.use(cpu_millis=application.get("cpu", 1), memory_mib=memory_of(system.spec))

    application = system.spec.application
    system.once(declare, "declare")
    system.state[RUNNING] = True
    system.commit()


def memory_of(spec: Spec) -> float:
    """Return the MiB that the image's server uses. An assumed figure stays well below the container's limit."""
    memory: float = spec.application.get("chosen_memory") or spec.application.get("memory", 10)
    if spec.memory_limit is None or not has_assumed_memory(spec.application):
        return memory
    return min(memory, spec.memory_limit / (1 << 20) * ASSUMED_SHARE_MAX)


def has_assumed_memory(application: Mapping[str, Any]) -> bool:
    """Return whether neither the catalog, a description nor a stand-in's settings say how much memory a server uses."""
    return not ((application.get("known") and "memory" in application) or "chosen_memory" in application)


def next_signal(system: System, timeout: float | None = None) -> int:
    """Wait for a caught signal, and return it, or 0 after the timeout. Of several, one that stops a server wins."""
    system.sleep(timeout, interruptible=True)
    return min(system.take_signals(), key=lambda each: each in (Signal.HUP, Signal.USR1), default=0)


def log(system: System, line: str, fd: int = 2) -> None:
    """Write a line of the server's log. A server goes on if it cannot."""
    with suppress(SystemCallError):
        system.print(line, fd)


def number_of(text: str, most: int = 10**15) -> int | None:
    """Return the whole number from 0 to `most` that `text` is, or None."""
    return int(text) if text.isascii() and text.isdecimal() and len(text) < 19 and int(text) <= most else None


def port_of(text: str) -> int:
    """Return the port that `text` is, or 0."""
    return number_of(text, PORT_MAX) or 0


def address_of(host: str) -> str:
    """Return the address to listen on for a host in a server's options."""
    return host if is_address(host) else "127.0.0.1" if host == "localhost" else ANY_ADDRESS


def format_time(seconds: float, pattern: str) -> str:
    """Format a time in UTC as `strftime` does, with English names in any locale. `%L` is the milliseconds."""
    moment = datetime.fromtimestamp(seconds, UTC)
    names = {"%b": MONTHS[moment.month - 1], "%a": DAYS[moment.weekday()], "%L": f"{moment.microsecond // 1000:03}"}
    for directive, name in names.items():
        pattern = pattern.replace(directive, name)
    return moment.strftime(pattern)
