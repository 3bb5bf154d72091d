"""Groups a team's API writes into changes, and finds the command behind each. Pure.

A write does not record its shell. A shell runs one command at a time, so only the last command of each student can have
sent it. If none of those fits, the change has no command.
"""

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace

from core.journal.sentences import WROTE
from core.lib.language import capitalized, tr, trn
from core.models import WatchedCommand
from core.teaching.classes.live_drills.debrief.results import Write
from core.teaching.expressions.last_command import can_write_objects

DELAY_MAX = 10.0  # virtual seconds from a command to its write
TAKES_LONG = re.compile(r"\b(edit|drain|sleep|wait|helm)\b|\n")  # a command of several lines has the time of its first
SAME_CHANGE = 2.0  # virtual seconds between two writes without a command


@dataclass(frozen=True, slots=True)
class Change:
    """The writes of one command. `number` counts from 1."""

    number: int
    writes: tuple[Write, ...]
    command: WatchedCommand | None

    @property
    def seconds(self) -> float:
        """The time of the first write."""
        return self.writes[0].seconds

    def sentence(self, masked: Callable[[str], str]) -> str:
        """Return a text such as `Changed Deployment shop/web, and 2 more objects`. `masked` filters the object's name."""
        first = self.writes[0]
        name = masked(first.name.removeprefix("default/"))
        text = capitalized(tr(WROTE[first.verb], kind=first.kind, name=name))
        others = len({(write.kind, write.name) for write in self.writes}) - 1
        if not others:
            return text
        return trn("{change}, and {count} more object", "{change}, and {count} more objects", others, change=text)


def changes_of(writes: Sequence[Write], commands: Sequence[WatchedCommand], began: float) -> list[Change]:
    """Both are in the order of time. `began` is the virtual time of the start."""
    changes: list[Change] = []
    running: dict[int, WatchedCommand] = {}
    waiting = list(reversed(commands))
    for write in writes:
        while waiting and waiting[-1].revision < write.revision:
            started = waiting.pop()
            running[started.enrollment_id] = started
        command = _sender(write, began + write.seconds, list(running.values()))
        if changes and _continues(changes[-1], write, command):
            changes[-1] = replace(changes[-1], writes=(*changes[-1].writes, write))
        else:
            changes.append(Change(len(changes) + 1, (write,), command))
    return changes


def key_changes(changes: Sequence[Change], restored: float | None, most: int) -> list[Change]:
    """Choose the first change, the last ones before the service was restored, and then the latest."""
    before = [change for change in changes if restored is not None and change.seconds <= restored]
    preferred = [*changes[:1], *reversed(before[-2:]), *reversed(changes)]
    numbers = list(dict.fromkeys(change.number for change in preferred))[:most]
    return [change for change in changes if change.number in numbers]


def _sender(write: Write, time: float, running: list[WatchedCommand]) -> WatchedCommand | None:
    """Prefer a command that names the object, and then the latest."""
    name = write.name.rpartition("/")[2]
    recent = [each for each in running if time - each.time <= DELAY_MAX or TAKES_LONG.search(each.text)]
    candidates = [each for each in recent if can_write_objects(each.text)]
    return max(candidates, key=lambda each: (name in each.text, each.time), default=None)


def _continues(change: Change, write: Write, command: WatchedCommand | None) -> bool:
    if command is None and change.command is None:
        return write.seconds - change.writes[-1].seconds <= SAME_CHANGE
    return command is change.command
