"""Puts each team's changes and times on its row of the board."""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import cycle
from string import ascii_uppercase
from typing import NamedTuple

from core.models import LiveDrill, WatchedCommand
from core.teaching.challenges.scenario import short_title
from core.teaching.classes.live_drills.board import Board, Mark, Row, read_board
from core.teaching.classes.live_drills.board.rows import clock_text
from core.teaching.classes.live_drills.board.status import first_recovery
from core.teaching.classes.live_drills.debrief.changes import Change, changes_of, key_changes
from core.teaching.classes.live_drills.debrief.results import Result, name_filter, result_of
from core.teaching.classes.live_drills.faults import added_faults
from core.teaching.classes.watching.commands import recent_commands

COMMANDS_MAX = 2000  # the latest of one team
LABEL_WIDTH = 5.5  # percent of a chart's width


class Label(NamedTuple):
    """A number or a letter above a chart. It stands at `x`, and a line joins it to the mark at `mark_x`."""

    text: str
    x: str
    mark_x: str
    kind: str


class ShownFault(NamedTuple):
    """An added fault in the legend of the charts."""

    letter: str
    seconds: float
    title: str
    is_hidden: bool

    @property
    def time(self) -> str:
        """Such as `4:30`."""
        return clock_text(self.seconds)


class ShownChange(NamedTuple):
    """A line of a team's list. `command` is a student's text, so never treat it as markup."""

    number: int
    seconds: float
    sentence: str
    command: str

    @property
    def time(self) -> str:
        """Such as `4:30`."""
        return clock_text(self.seconds)


class Comparison:
    """The final board of a live drill, with its added faults or the events of its challenge."""

    def __init__(self, live: LiveDrill) -> None:
        self.live = live
        self.board: Board = read_board(live)
        self.names = name_filter(live)
        self.faults = [
            ShownFault(letter, fault.seconds, self.names.text(fault.title), fault.is_hidden)
            for letter, fault in zip(cycle(ascii_uppercase), added_faults(live))
        ]
        self.faults += [
            ShownFault(letter, event.at, short_title(event), is_hidden=False)
            for letter, event in zip(cycle(ascii_uppercase), self.board.events)
        ]
        self.teams = [TeamReport(self, row, result_of(row.team)) for row in self.board.rows]

    def marks(self, changes: Sequence[ShownChange] = (), passed: float | None = None) -> list[Mark]:
        """Return the marks of the faults, of some changes, and of a check that passed, from left to right."""
        points = [(fault.seconds, fault.letter, "fault") for fault in self.faults]
        points += [(change.seconds, str(change.number), "change") for change in changes]
        if passed is not None:
            points.append((passed, "✓", "check"))
        return [self.board.mark(*point) for point in sorted(points)]


def labels_of(marks: list[Mark]) -> list[Label]:
    """Move the labels of marks apart, so that none covers another."""
    width = min(LABEL_WIDTH, 100 / max(len(marks), 1))
    positions: list[float] = []
    for index, mark in enumerate(marks):
        leftmost = positions[-1] + width if positions else 0.0
        rightmost = 100 - width * (len(marks) - 1 - index)
        positions.append(min(max(float(mark.x.removesuffix("%")), leftmost), rightmost))
    return [Label(mark.label, f"{x:.1f}%", mark.x, mark.kind) for mark, x in zip(marks, positions, strict=True)]


@dataclass
class TeamReport:
    """What the debrief knows about one team. Its times are seconds from the start, or None."""

    comparison: Comparison
    row: Row
    result: Result

    @property
    def first_change(self) -> float | None:
        """The time of the first API write."""
        return self.result.writes[0].seconds if self.result.writes else None

    @cached_property
    def restored(self) -> float | None:
        """When its requests first stopped failing while those of *Doing nothing* still failed."""
        untouched = self.comparison.board.doing_nothing
        first = first_recovery(self.row.buckets, untouched.buckets) if untouched else None
        return first or self.row.restored or None  # 0 means that no request has failed

    @property
    def times(self) -> dict[str, str]:
        """The times as text. One that the team has not reached is empty."""
        times = {"first_change": self.first_change, "restored": self.restored, "check": self.row.repaired}
        return {name: "" if seconds is None else clock_text(seconds) for name, seconds in times.items()}

    @cached_property
    def changes(self) -> list[Change]:
        """All changes, oldest first."""
        return changes_of(self.result.writes, self._commands, self.comparison.live.began or 0.0)

    @property
    def unlisted_writes(self) -> int:
        """The number of writes after the last one that is stored."""
        return self.result.write_count - len(self.result.writes)

    def shown_changes(self, most: int) -> list[ShownChange]:
        """Return at most so many changes, without the names of students."""
        masked = self.comparison.names.text
        shown = []
        for change in key_changes(self.changes, self.restored or self.row.repaired, most):
            command = masked(change.command.text) if change.command else ""
            shown.append(ShownChange(change.number, change.seconds, change.sentence(masked), command))
        return shown

    def last_commands(self, most: int) -> list[tuple[str, str]]:
        """Return their times and texts. They show a repair on a node, which needs no API write."""
        began, masked = self.comparison.live.began or 0.0, self.comparison.names.text
        return [(clock_text(max(0, each.time - began)), masked(each.text)) for each in self._commands[-most:]]

    @cached_property
    def _commands(self) -> list[WatchedCommand]:
        cluster_id, ended = self.row.team.cluster_id, self.comparison.live.ended or 0.0
        commands = recent_commands(cluster_id, limit=COMMANDS_MAX, is_masked=True) if cluster_id else []
        return [command for command in commands if command.wall <= ended]
