"""Keeps the end of the output of each student's latest commands in Redis, for an instructor who follows that student.

A shell only appends to a bounded text in memory. A periodic job cleans the texts that have changed, and sends them.
"""

import re
import threading
from dataclasses import dataclass

import orjson

from core.models import Enrollment
from core.simulator import periodic
from core.simulator.processes.shared_state import RankedMember, shared
from core.terminal.workstation.watched_log import CUT, plain

BYTES_MAX = 4096  # of one command
UNCLEANED_MAX = 2 * BYTES_MAX  # characters, which include escape sequences
COMMANDS_MAX = 30  # of one student
KEPT_SECONDS = 3600  # after the student's last output
KEY = "output:{}"  # with the ID of an enrollment
ESCAPE_SEQUENCE = re.compile(r"\x1b\[[\d;]*[A-Za-z]")  # `screen.py` lets no other kind through
OVERWRITTEN = re.compile(r"^[^\n]*\r(?=[^\r\n])|[^\n\x08]\x08", re.MULTILINE)


@dataclass(eq=False)
class Output:
    """What one command has printed last. `rank` is larger for each later command of its author."""

    author: int
    key: str
    rank: float
    text: str = ""
    is_cut: bool = False

    def append(self, text: str) -> None:
        """Add what the terminal shows, and have the next round send it."""
        with _lock:
            self.is_cut |= len(self.text) + len(text) > UNCLEANED_MAX
            self.text = (self.text + text)[-UNCLEANED_MAX:]
            _unsent.add(self)
        periodic.start("command-output")


_unsent: set[Output] = set()
_lock = threading.Lock()


def send_all() -> None:
    """Send the outputs that have changed, unless their student was deleted. Without Redis, they are lost."""
    with _lock:
        changed = [(output, output.text, output.is_cut) for output in _unsent]
        _unsent.clear()
    authors = Enrollment.objects.filter(pk__in={output.author for output, *_ in changed})
    enrolled = set(authors.values_list("pk", flat=True))
    members = [
        RankedMember(KEY.format(output.author), output.rank, orjson.dumps([output.key, cleaned(text, is_cut=is_cut)]))
        for output, text, is_cut in changed
        if output.author in enrolled
    ]
    if members:
        shared().put_ranked(members, KEPT_SECONDS, COMMANDS_MAX)


def outputs_of(enrollment_id: int) -> dict[str, str]:
    """Return the output of a student's latest commands, by `WatchedCommand.key`."""
    return dict(map(orjson.loads, shared().ranked(KEY.format(enrollment_id))))


def delete_outputs(enrollment_id: int) -> None:
    """Delete the output of all commands of a student."""
    shared().delete(KEY.format(enrollment_id))


def cleaned(text: str, *, is_cut: bool) -> str:
    """Return the end of an output as plain text. A shortened one starts with `CUT` and, if it has one, a whole line."""
    shown = OVERWRITTEN.sub("", ESCAPE_SEQUENCE.sub("", text)).replace("\r", "")
    data = plain(shown).rstrip().encode()
    if not is_cut and len(data) <= BYTES_MAX:
        return data.decode()
    end = data[len(CUT.encode()) - BYTES_MAX :].decode(errors="ignore")
    return CUT + end[max(end.find("\n"), 0) :]
