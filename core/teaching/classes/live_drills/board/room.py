"""What the room view shows of a live drill: the teams as they fill up, and then the board."""

from dataclasses import dataclass
from math import ceil

from core.lib.language import tr
from core.models import LiveDrill
from core.teaching.challenges.scenario import short_title
from core.teaching.classes.live_drills.board.chart import Mark
from core.teaching.classes.live_drills.board.rows import Board, Row, clock_text, read_board
from core.teaching.classes.live_drills.console.exercises import title_of
from core.teaching.classes.live_drills.faults import announced

COLUMN_ROWS = 14  # that fit on the screen
LARGE_ROWS = 7  # that fit with two lines each


@dataclass(frozen=True, slots=True)
class LiveContent:
    """`state` is that of the live drill. `marks` are the announced faults, or the events of a challenge."""

    state: str
    team_size: int
    board: Board
    marks: list[Mark]

    @property
    def is_waiting(self) -> bool:
        """Whether the teams have no clusters yet."""
        return self.state in (LiveDrill.State.WAITING, LiveDrill.State.STARTING)

    @property
    def joined(self) -> int:
        """The number of students in all teams."""
        return sum(row.members for row in self.board.rows)

    @property
    def columns(self) -> list[list[Row | None]]:
        """The rows in columns of equal length. None fills up the last column."""
        rows: list[Row | None] = [*self.board.all_rows]
        count = ceil(len(rows) / COLUMN_ROWS) or 1
        length = ceil(len(rows) / count)
        rows += [None] * (count * length - len(rows))
        return [rows[index * length : (index + 1) * length] for index in range(count)]

    @property
    def size(self) -> str:
        """The largest layout in which all rows fit on the screen."""
        count = len(self.board.all_rows)
        sizes = ((LARGE_ROWS, "large"), (COLUMN_ROWS, "medium"), (2 * COLUMN_ROWS, "small"))
        return next((size for most, size in sizes if count <= most), "tiny")


def live_title(live: LiveDrill) -> str:
    """Before the start, the title would let students look up the exercise and its solution."""
    return title_of(live) if live.is_in_progress or live.is_over else tr("Live drill")


def live_content(live: LiveDrill) -> LiveContent:
    """Return what the room may see now."""
    board = read_board(live)
    faults = announced(live, (live.began or 0.0) + board.seconds)
    marks = [board.mark(each.seconds, tr("Fault added at {time}", time=clock_text(each.seconds))) for each in faults]
    marks += [board.mark(event.at, f"{clock_text(event.at)} {short_title(event)}") for event in board.events]
    return LiveContent(live.state, live.team_size, board, marks)
