"""Time as a strip, and things as pips."""

import pytest

from core.web.dashboard.inspect.widgets.pips import pips
from core.web.dashboard.inspect.widgets.strips import HEIGHTS, Piece, strip, window_seconds

pytestmark = pytest.mark.quick


def test_what_was_before_is_cut_off_and_a_moment_can_still_be_seen() -> None:
    pieces = [
        Piece(0, 50, "ok", "a"),
        Piece(50, 100, "bad", "b"),
        Piece(100, 300, "ok", "c"),
        Piece(300, 300, "gone", "d"),
    ]
    drawn = strip("x", pieces, 80, 300)
    assert [(one.text, one.x, one.width) for one in drawn.stretches] == [
        ("b", 0.0, 90.9), ("c", 90.9, 909.1), ("d", 996.0, 4.0),
    ]  # fmt: skip
    assert drawn.description == "b; c; d"


def test_tones_differ_in_height_too() -> None:
    assert HEIGHTS["ok"] > HEIGHTS["make"] > HEIGHTS["wait"] > HEIGHTS["bad"] > HEIGHTS["gone"]


def test_a_strip_begins_so_that_its_last_turns_can_be_told_apart() -> None:
    assert window_seconds([], 7200) == 7200
    assert window_seconds([100, 400], 7200) == 500
    assert window_seconds([1, 2], 7200) == 60
    assert window_seconds([*range(10, 100, 10), 7000], 7200) == 75
    assert window_seconds([100], 110) == 110


def test_a_pip_for_each_that_is_there_or_missing_or_too_many() -> None:
    assert [pip.kind for pip in pips(2, 3)] == ["there", "there", "missing"]
    assert [pip.kind for pip in pips(2, 1)] == ["there", "surplus"]
    assert pips(0, 14)[13][1:] == (3, 1)
    assert pips(21, 21) == ()
