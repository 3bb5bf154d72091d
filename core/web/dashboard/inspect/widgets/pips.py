"""A small count drawn as dots: one for each item that is present, missing or surplus. `pips.html` renders it."""

from typing import NamedTuple

ROW = 10
MOST = 2 * ROW  # more cannot be distinguished, so numbers replace them


class Pip(NamedTuple):
    """`kind`: there, missing or surplus; `x` and `y` its place, ten in a row."""

    kind: str
    x: int
    y: int


def pips(observed: int, desired: int) -> tuple[Pip, ...]:
    """One for each of the larger number."""
    if max(observed, desired) > MOST:
        return ()
    other = "missing" if desired > observed else "surplus"
    kinds = ["there"] * min(observed, desired) + [other] * abs(desired - observed)
    return tuple(Pip(kind, number % ROW, number // ROW) for number, kind in enumerate(kinds))
