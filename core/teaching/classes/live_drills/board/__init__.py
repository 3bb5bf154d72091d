"""The board of a live drill: each team's failed requests over time, beside those of *Doing nothing*.

    series, reading     what a team's journal has recorded so far, and how it is continued and stored
    buckets             requests and failures over time
    comparison, status  the failures of a team, measured against the requests that *Doing nothing* gets
    kubernetes          in a challenge, the series of the real control loops
    rows, chart         the board and its charts, for the room view, the console and the debrief
    room                what the room view shows before and after the start

Start with: `rows.py`.
"""

from core.teaching.classes.live_drills.board.chart import Mark
from core.teaching.classes.live_drills.board.reading import store_series
from core.teaching.classes.live_drills.board.rows import Board, Row, read_board
from core.teaching.classes.live_drills.board.status import Status

__all__ = ["Board", "Mark", "Row", "Status", "read_board", "store_series"]
