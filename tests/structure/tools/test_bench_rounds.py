"""The benchmarks' alternating rounds."""

import pytest

from bench.rounds import alternate, ratios

pytestmark = pytest.mark.quick


def test_sides_take_turns_and_ratios_compare_medians():
    times = {"ours": iter([2, 100, 4]), "theirs": iter([8, 1, 9])}
    order = []

    def measure(side):
        order.append(side)
        yield "create_ms", next(times[side])
        yield "failures", 0
        if side == "ours":
            yield "only_ours", 1

    samples = alternate({"ours": "ours", "theirs": "theirs"}, measure, rounds=3)
    assert order == ["ours", "theirs"] * 3
    assert ratios(samples, "ours", "theirs") == {"create_ms": 0.5}
