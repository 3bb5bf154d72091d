"""Describes a unit as `systemctl status` and `systemctl cat` do."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from itertools import groupby
from posixpath import basename, dirname

from core.kubernetes.runtime.node_files import FileTree
from core.kubernetes.runtime.systemd.journal import pid_of
from core.kubernetes.runtime.systemd.manager import CODES, REFUSALS, RESOURCES, last_restart
from core.kubernetes.runtime.systemd.records import ACTIVATING, ACTIVE, FAILED, INACTIVE, UnitState
from core.kubernetes.runtime.systemd.unit_files import LOADED, MASKED, is_enabled, load_unit, text_of

SUB_STATES = {ACTIVE: "running", ACTIVATING: "auto-restart", INACTIVE: "dead", FAILED: "failed"}
MARKS = {ACTIVE: "●", ACTIVATING: "●", INACTIVE: "○", FAILED: "×"}
LOG_LINES = 10
CHANGED = (
    "Warning: The unit file, source configuration file or drop-ins of {unit}.service changed on disk. "
    "Run 'systemctl daemon-reload' to reload units."
)


@dataclass(frozen=True, slots=True)
class UnitStatus:
    """A unit's state in systemd's words. `text` is the output of `systemctl status`.

    warning   what systemctl prints on standard error if the unit's files have changed since they were loaded
    """

    load: str
    active: str
    sub: str
    enabled: bool
    description: str
    pid: int
    warning: str
    text: str


def status_of(node: str, unit: str, state: UnitState, files: FileTree, log: Sequence[str], now: float) -> UnitStatus:
    """Return a unit's status. `log` is its journal."""
    definition, enabled = state.definition, is_enabled(files, unit)
    pid = pid_of(node, unit, last_restart(state, now))
    title = " - ".join(filter(None, (f"{unit}.service", definition.description)))
    fields = (
        f"{name:>11}: {value}" if name else f"{'':13}{value}" for name, value in _fields(unit, state, enabled, pid, now)
    )
    lines = [f"{MARKS[state.active]} {title}", *fields, *([""] if log else []), *log[-LOG_LINES:]]
    return UnitStatus(
        definition.load,
        state.active,
        SUB_STATES[state.active],
        enabled,
        definition.description,
        pid if state.active == ACTIVE else 0,
        CHANGED.format(unit=unit) if load_unit(files, unit) != definition else "",
        "".join(f"{line}\n" for line in lines),
    )


def files_of(state: UnitState, files: FileTree) -> str:
    """Return the output of `systemctl cat`."""
    return "\n".join(f"# {path}\n{text_of(files, path)}" for path in state.definition.paths)


def _fields(unit: str, state: UnitState, enabled: bool, pid: int, now: float) -> Iterator[tuple[str, str]]:
    definition, command = state.definition, " ".join(state.command)
    if definition.load == LOADED:
        yield "Loaded", f"loaded ({definition.paths[0]}; {'enabled' if enabled else 'disabled'}; preset: enabled)"
    else:
        yield "Loaded", f"{definition.load} (Reason: {REFUSALS[definition.load].format(unit=unit)})"
    drop_ins = definition.paths[1:] if definition.load != MASKED else ()
    for index, (folder, paths) in enumerate(groupby(drop_ins, dirname)):
        yield "" if index else "Drop-In", folder
        yield "", f"└─{', '.join(map(basename, paths))}"
    since = last_restart(state, now)
    result = f" (Result: {'resources' if state.code == RESOURCES else 'exit-code'})" if state.code else ""
    sub = "" if state.active == FAILED else f" ({SUB_STATES[state.active]})"
    when = f" since {datetime.fromtimestamp(since, UTC):%a %Y-%m-%d %H:%M:%S} UTC; {_ago(now - since)} ago"
    yield "Active", f"{state.active}{sub}{result}{when if state.command or state.code else ''}"
    if state.active == ACTIVE:
        yield "Main PID", f"{pid} ({unit})"
        yield "CGroup", f"/system.slice/{unit}.service"
        yield "", f"└─{pid} {command}"
    elif state.code in CODES:
        outcome = f"(code=exited, status={CODES[state.code]})"
        yield "Process", f"{pid} ExecStart={definition.exec_start} {outcome}"
        yield "Main PID", f"{pid} {outcome}"


def _ago(seconds: float) -> str:
    minutes, rest = divmod(max(0, int(seconds)), 60)
    if minutes >= 60:
        return f"{minutes // 60}h {minutes % 60}min"
    return f"{minutes}min" if minutes >= 5 else f"{minutes}min {rest}s" if minutes else f"{rest}s"
