"""The host calls behind `systemctl` and `journalctl`."""

from dataclasses import asdict
from heapq import merge

from core.kubernetes.runtime.node_edits import record_stop
from core.linux.kernel.state import Json
from core.simulator.engine.host_calls.call import Call
from core.simulator.engine.nodes.systemd import UNITS


def statuses(call: Call) -> Json:
    """Return the status of each unit, and its files as `cat`."""
    systemd = call.engine.systemd
    return {unit: asdict(systemd.status(call.node, unit)) | {"cat": systemd.cat(call.node, unit)} for unit in UNITS}


def control(call: Call, verb: str, unit: str) -> str:
    """Start, stop, restart, enable or disable a unit, and return what systemctl prints."""
    systemd = call.engine.systemd
    if verb in ("stop", "disable"):  # a disabled unit stays stopped after a reboot
        record_stop(call.disk, call.task, call.process, unit)
    actions = systemd.start, systemd.stop, systemd.restart, systemd.enable, systemd.disable
    return {action.__name__: action for action in actions}[verb](call.node, unit)


def reload(call: Call) -> None:
    """Read the units' files again."""
    call.engine.systemd.daemon_reload(call.node)


def journal(call: Call, units: list[str], since: float) -> Json:
    """Return the time and the text of the lines from `since` on. Without `units`, return those of all."""
    logs = (call.engine.systemd.log(call.node, unit) for unit in UNITS if unit in (units or UNITS))
    return [line for line in merge(*logs, key=lambda line: line[0]) if line[0] >= since]
