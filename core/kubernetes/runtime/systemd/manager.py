"""Starts and stops the units of one node.

A unit that fails is not really restarted every few seconds, because the same files give the same failure. It stays
`activating`, and its journal repeats the failure. `retry` starts it again after something has changed.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from math import floor
from typing import NamedTuple

from core.kubernetes.runtime.disk import Disk
from core.kubernetes.runtime.node_files import FileTree
from core.kubernetes.runtime.nodefs import executable_of
from core.kubernetes.runtime.systemd.journal import RESTARTS, SYSTEMD, UnitJournal
from core.kubernetes.runtime.systemd.records import (
    ACTIVATING,
    ACTIVE,
    FAILED,
    INACTIVE,
    Settings,
    UnitState,
    UnitStates,
)
from core.kubernetes.runtime.systemd.unit_files import (
    BAD_SETTING,
    LOADED,
    MASKED,
    NOT_FOUND,
    StartFailed,
    command_of,
    ignored_settings,
    load_unit,
)
from core.linux.kernel.errors import MESSAGES, Errno

EXEC, RESOURCES = 203, -1  # the exit status of a command that cannot run; no process was started
CODES = {1: "1/FAILURE", EXEC: "203/EXEC"}
EXITS = "exits"  # the topic of a restart loop in the journal
REFUSALS = {
    NOT_FOUND: "Unit {unit}.service not found.",
    MASKED: "Unit {unit}.service is masked.",
    BAD_SETTING: "Unit {unit}.service has a bad unit file setting.",
}
BAD_EXEC_START = "Service has no ExecStart= setting, or more than one. Refusing."


class Started(NamedTuple):
    """The node's settings with those of a unit that has started, and what it logs."""

    settings: Settings
    lines: Sequence[str]


Program = Callable[[Sequence[str], float], Started]
"""Starts a unit's program with its arguments at a time. Raises StartFailed."""


class Manager:
    """The systemd of one node. Call `boot` first if the disk has no unit states."""

    def __init__(
        self,
        disk: Disk,
        files: FileTree,
        programs: Mapping[str, Program],
        on_settings: Callable[[Disk, Settings], None] | None = None,
    ) -> None:
        self.on_settings = on_settings  # called before a unit's start changes the settings
        self.disk, self.files, self.programs = disk, files, programs

    @property
    def states(self) -> UnitStates:
        """All units."""
        states = self.disk.note(UnitStates)
        assert states is not None
        return states

    def __getitem__(self, unit: str) -> UnitState:
        return self.states.units[unit]

    def boot(self, boot: int, starts: Mapping[str, int], now: float) -> None:
        """Load the units that `starts` names. None of them runs yet."""
        units = {unit: UnitState(load_unit(self.files, unit), INACTIVE, now, count) for unit, count in starts.items()}
        self.disk.notes.put(UnitStates(boot, units))
        for unit in units:
            UnitJournal(self.disk, unit).end_repeats(now)

    def reload(self) -> None:
        """Read the units' files again. Running processes keep their command lines."""
        for unit in self.states.units:
            self.put(unit, replace(self[unit], definition=load_unit(self.files, unit)))

    def put(self, unit: str, state: UnitState) -> None:
        """Store a unit's state."""
        if state != self[unit]:
            self.disk.notes.put(replace(self.states, units=self.states.units | {unit: state}))

    def start(self, unit: str, now: float) -> str:
        """Start a unit, after stopping it if it runs. Return why systemd refuses to, if it does."""
        if self[unit].definition.load != LOADED:
            self.put(unit, replace(self[unit], definition=load_unit(self.files, unit)))
        if (load := self[unit].definition.load) != LOADED:
            if load == BAD_SETTING:
                UnitJournal(self.disk, unit).write(now, [f"{SYSTEMD} {unit}.service: {BAD_EXEC_START}"])
            return REFUSALS[load].format(unit=unit)
        self.stop(unit, now)
        self._run(unit, now)
        return ""

    def retry(self, unit: str, now: float) -> None:
        """Restart a unit that is in a restart loop."""
        if self[unit].active == ACTIVATING and self[unit].definition.load == LOADED:
            self._run(unit, now)

    def next_restart(self, unit: str, now: float) -> float | None:
        """Return when a unit in a restart loop starts next."""
        state = self[unit]
        if state.active != ACTIVATING:
            return None
        return last_restart(state, now) + (state.definition.restart_after or 0.0)

    def stop(self, unit: str, now: float) -> None:
        """Stop a unit, or end its restart loop."""
        state, journal, title = self[unit], UnitJournal(self.disk, unit), self._title(unit)
        if state.active in (ACTIVE, ACTIVATING):
            ending = [f"Stopping {title}...", f"{unit}.service: Deactivated successfully."] * (state.active == ACTIVE)
            journal.end_repeats(now)
            journal.write(now, [f"{SYSTEMD} {line}" for line in (*ending, f"Stopped {title}.")])
            self.put(unit, replace(state, active=INACTIVE, since=now, code=0))

    def next_settings(self, unit: str, now: float) -> Settings | None:
        """Return the node's settings after a start from the current files, or None if that would fail."""
        if (definition := load_unit(self.files, unit)).load != LOADED:
            return None
        try:
            command = command_of(self.files, definition)
            self._check_executable(unit, command)
            return self.programs[unit](command[1:], now).settings
        except StartFailed, FileNotFoundError:
            return None

    def _run(self, unit: str, now: float) -> None:
        state, journal = self[unit], UnitJournal(self.disk, unit)
        begins = [f"{SYSTEMD} Started {self._title(unit)}."]
        command: tuple[str, ...] = ()
        try:
            command = self._command(unit)
            self._check_executable(unit, command)
            settings, lines = self.programs[unit](command[1:], now)
        except StartFailed as failure:
            self._fail(unit, replace(state, command=command, code=failure.code), [*begins, *failure.lines], now)
            return
        unused = [
            f"{SYSTEMD} cluster-viz: {name}= has no effect in the simulator"
            for name in ignored_settings(self.files, state.definition)
        ]
        journal.end_repeats(now)
        journal.write(now, [*begins, *unused, *lines])
        if settings != self.disk.settings:
            if self.on_settings:
                self.on_settings(self.disk, settings)
            self.disk.notes.put(settings)
        self.put(unit, replace(state, active=ACTIVE, since=now, command=command, code=0))

    def _fail(self, unit: str, state: UnitState, lines: list[str], now: float) -> None:
        journal, prefix = UnitJournal(self.disk, unit), f"{SYSTEMD} {unit}.service:"
        if state.code == RESOURCES:
            lines = [*lines[1:], f"{prefix} Failed with result 'resources'."]
        else:
            lines += [
                f"{prefix} Main process exited, code=exited, status={CODES[state.code]}",
                f"{prefix} Failed with result 'exit-code'.",
            ]
        if (every := state.definition.restart_after) is None:
            journal.end_repeats(now)
            journal.write(now, lines)
        else:
            lines.append(f"{prefix} Scheduled restart job, restart counter is at {RESTARTS}.")
            journal.repeat(now, EXITS, lines, every)
        self.put(unit, replace(state, active=FAILED if every is None else ACTIVATING, since=now))

    def _command(self, unit: str) -> tuple[str, ...]:
        try:
            return command_of(self.files, self[unit].definition)
        except FileNotFoundError:
            why = f"Failed to load environment files: {MESSAGES[Errno.ENOENT]}"
            raise StartFailed(f"{SYSTEMD} {unit}.service: {why}", code=RESOURCES) from None

    def _check_executable(self, unit: str, command: Sequence[str]) -> None:
        path = "".join(command[:1])
        file = self.files.stat(path if "/" in path else f"/usr/bin/{path}")
        if file is None:
            why = MESSAGES[Errno.ENOENT]
        elif not file.mode & 0o111:
            why = MESSAGES[Errno.EACCES]
        elif file.data != executable_of(unit):
            why = f"Exec format error (cluster-viz: this unit can only run {unit})"
        else:
            return
        raise StartFailed(f"{SYSTEMD} {unit}.service: Failed at step EXEC spawning {path}: {why}", code=EXEC)

    def _title(self, unit: str) -> str:
        return " - ".join(filter(None, (f"{unit}.service", self[unit].definition.description)))


def last_restart(state: UnitState, now: float) -> float:
    """Return when a unit last changed its state, or last failed in its restart loop."""
    every = state.definition.restart_after
    if state.active != ACTIVATING or not every:
        return state.since
    return state.since + floor((now - state.since) / every + 1e-6) * every
