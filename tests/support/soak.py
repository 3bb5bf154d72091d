"""Parameters that only `make soak` runs. Each sweep keeps some of its cases in `make check`."""

from collections.abc import Collection, Iterable

import pytest
from _pytest.mark import ParameterSet


def in_soak(*values: object, id: str | None = None) -> ParameterSet:
    """Return one case for `parametrize` that has the marker `soak`."""
    return pytest.param(*values, marks=pytest.mark.soak, id=id)


def sweep[Value](values: Iterable[Value], checked: Collection[Value]) -> list[ParameterSet]:
    """Return a case for each value. `make check` runs those in `checked`, and `make soak` the others."""
    values = list(values)
    assert checked, "`make check` must keep a case of each sweep"
    assert all(value in values for value in checked), "a checked case is not among the values"
    return [pytest.param(value) if value in checked else in_soak(value) for value in values]


def cases(checked: int, total: int) -> list[ParameterSet]:
    """Return the seeds of a random search. `make check` runs the first ones."""
    return sweep(range(total), range(checked))
