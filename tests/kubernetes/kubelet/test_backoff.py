"""How long the kubelet waits before it tries again, and how it says so."""

import pytest

from core.kubernetes.kubelet.backoff import go_duration, next_backoff, pull_delay, restart_delay, times

pytestmark = pytest.mark.quick


def test_back_off_doubles_to_five_minutes() -> None:
    steps, value = [], 0.0
    for _ in range(8):
        value = next_backoff(value, 0, 1)
        steps.append(value)
    assert steps == [10, 20, 40, 80, 160, 300, 300, 300]
    assert restart_delay(300, 0, 601) == 0
    assert next_backoff(300, 0, 601) == 10
    assert [pull_delay(number) for number in (1, 2, 3, 9)] == [10, 20, 40, 300]
    assert [go_duration(seconds) for seconds in (10, 80, 300)] == ["10s", "1m20s", "5m0s"]


@pytest.mark.parametrize(("number", "words"), [(1, "once"), (2, "twice"), (3, "3 times")])
def test_how_often_is_said_in_words(number: int, words: str) -> None:
    assert times(number) == words
