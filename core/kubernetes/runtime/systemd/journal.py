"""The journal of a node's systemd units.

A lasting problem is stored once, with its interval. Its repetitions and all timestamps are rendered when someone reads
the journal, so a kubelet that fails every ten seconds costs nothing while it does.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from heapq import merge
from math import floor
from zlib import crc32

from core.kubernetes.runtime.disk import Disk
from core.kubernetes.runtime.systemd.records import Entry, Journal
from core.lib.kube.times import micro_timestamp

ENTRIES_MAX = 100
LINE_MAX = 1000  # characters
REPEATS_MAX = 50  # of one entry that are rendered
MONTHS = ("Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec")
SYSTEMD, PLAIN, LOGRUS = "systemd", "plain", "logrus"
"""A stored line starts with its format: one of these, or a klog severity."""
RESTARTS = "%{restarts}"
"""Stands for the number of the repetition in a line."""


def klog(severity: str, source: str, message: str, **values: object) -> str:
    """Return a structured line of the kubelet. `severity` is I, W or E."""
    pairs = "".join(f" {name}={_quoted(str(value))}" for name, value in values.items())
    return f"{severity} {source}] {_quoted(message)}{pairs}"


def logrus(level: str, message: str, **values: object) -> str:
    """Return a line of containerd."""
    pairs = "".join(f" {name}={_quoted(str(value))}" for name, value in values.items())
    return f"{LOGRUS} level={level} msg={_quoted(message)}{pairs}"


class UnitJournal:
    """The journal of one unit."""

    def __init__(self, disk: Disk, unit: str) -> None:
        self.disk, self.unit = disk, unit

    def write(self, now: float, lines: Sequence[str]) -> None:
        """Add lines."""
        if lines:
            self._store([*self._entries, Entry(self.unit, now, _shortened(lines))])

    def repeat(self, now: float, topic: str, lines: Sequence[str], every: float) -> None:
        """Write `lines` now and every `every` seconds, in place of those on the same topic. No lines end the topic."""
        lines = _shortened(lines)
        known = next((each for each in self._open if each.topic == topic), None)
        if lines != (known.lines if known is not None else ()):
            entries = [replace(each, until=now) if each is known else each for each in self._entries]
            self._store([*entries, Entry(self.unit, now, lines, topic, every)] if lines else entries)

    def end_repeats(self, now: float, keep: str = "") -> None:
        """End all topics except `keep`, because the process has ended."""
        if ended := [each for each in self._open if each.topic != keep]:
            self._store([replace(each, until=max(now, each.at)) if each in ended else each for each in self._entries])

    def read(self, now: float, more: Sequence[Entry] = ()) -> list[tuple[float, str]]:
        """Return the lines up to `now` with their times, as journalctl prints them. `more` entries are not stored."""
        more = [replace(each, lines=_shortened(each.lines)) for each in more]
        entries = (each for each in (*self._entries, *more) if each.unit == self.unit)
        return list(merge(*(self._render(each, now) for each in entries), key=lambda line: line[0]))

    @property
    def _entries(self) -> tuple[Entry, ...]:
        journal = self.disk.note(Journal)
        return journal.entries if journal is not None else ()

    @property
    def _open(self) -> list[Entry]:
        return [each for each in self._entries if each.is_open and each.unit == self.unit]

    def _store(self, entries: list[Entry]) -> None:
        while len(entries) > ENTRIES_MAX:
            entries.remove(next((each for each in entries if not each.is_open), entries[0]))
        self.disk.notes.put(Journal(tuple(entries)))

    def _render(self, entry: Entry, now: float) -> Iterator[tuple[float, str]]:
        end = now if entry.until is None else min(entry.until, now)
        last = floor((end - entry.at) / entry.every) if entry.every > 0 else 0 if entry.at <= now else -1
        for number in range(max(0, last + 1 - REPEATS_MAX), last + 1):
            at = entry.at + number * entry.every
            for line in entry.lines:
                yield at, self._line(line.replace(RESTARTS, str(number + 1)), at)

    def _line(self, line: str, at: float) -> str:
        kind, _, text = line.partition(" ")
        moment, pid = micro_timestamp(at), self._pid(at)
        prefix = f"{MONTHS[int(moment[5:7]) - 1]} {moment[8:10]} {moment[11:19]} {self.disk.node}"
        if kind == SYSTEMD:
            return f"{prefix} systemd[1]: {text}"
        if kind == LOGRUS:
            text = f'time="{moment}" {text}'
        elif kind != PLAIN:
            text = f"{kind}{moment[5:7]}{moment[8:10]} {moment[11:26]} {pid:7} {text}"
        return f"{prefix} {self.unit}[{pid}]: {text}"

    def _pid(self, at: float) -> int:
        """Return the PID of the process that ran at a time. Each line of systemd that starts the unit begins a new one."""
        started = 0.0
        for each in self._entries:
            if each.unit == self.unit and each.at <= at and any(" Started " in line[:16] for line in each.lines):
                started = each.at + (floor((at - each.at) / each.every + 1e-6) * each.every if each.every else 0)
        return pid_of(self.disk.node, self.unit, started)


def pid_of(node: str, unit: str, started: float) -> int:
    """Return the PID of a unit's process that started at a time."""
    return 400 + crc32(f"{node}/{unit}/{started:.2f}".encode()) % 30_000


def _quoted(text: str) -> str:
    return '"' + text[:LINE_MAX].replace("\\", "\\\\").replace('"', '\\"') + '"'


def _shortened(lines: Sequence[str]) -> tuple[str, ...]:
    """Lines can quote a user's file, so escape what a terminal or the database would not take as text."""
    lines = [line[:LINE_MAX] for line in lines]
    return tuple(
        line if line.isprintable() else "".join(c if c.isprintable() else ascii(c)[1:-1] for c in line)
        for line in lines
    )
