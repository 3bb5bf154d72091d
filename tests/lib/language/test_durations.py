"""Durations as the panels and the impact report show them."""

import pytest

from core.lib.language.durations import duration

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("seconds", "text"),
    [
        (0, "0 s"),
        (0.023, "23 ms"),
        (0.0999, "0.1 s"),
        (3, "3 s"),
        (42.66, "42.7 s"),
        (59.97, "1 min"),
        (342.6, "5 min 43 s"),
    ],
)
def test_a_duration_is_rounded_to_a_useful_unit(seconds, text):
    assert duration(seconds) == text
