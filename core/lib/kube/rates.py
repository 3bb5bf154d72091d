"""Request rates that can change with time, as the `load` fault, the `users` annotation and descriptions write them.

A rate is a list of stages, separated by commas. `200` is constant, `200/30s` lasts 30 seconds, and `50-500/2m` is a
ramp. The last stage's final rate stays, so `800/30s,50` is a spike.
"""

import re
from collections.abc import Sequence

RATE_MAX = 1_000_000  # requests a second
TEXT_MAX = 128
STAGE = re.compile(r"(\d{1,7})(?:(?:-(\d{1,7}))?/([1-9]\d{0,4})([smh]))?", re.ASCII)
UNITS = {"s": 1, "m": 60, "h": 3600}
EXPECTED = f"requests per second from 1 to {RATE_MAX}, a ramp such as 50-500/2m, or a spike such as 800/30s,50"

Stages = Sequence[Sequence[float]]
"""The first rate, the last rate and the seconds of each stage."""


def parse_rate(text: str) -> list[list[float]]:
    """Return the stages, or none if the text is invalid or never sends a request."""
    stages: list[list[float]] = []
    for part in text.split(",") if len(text) <= TEXT_MAX else ():
        if (found := STAGE.fullmatch(part)) is None:
            return []
        seconds = int(found[3]) * UNITS[found[4]] if found[3] else 0
        stages.append([int(found[1]), int(found[2] or found[1]), seconds])
    return stages if stages and _is_complete(stages) and 0 < peak_rate(stages) <= RATE_MAX else []


def _is_complete(stages: Stages) -> bool:
    """Every stage but the last has to end. A constant last stage must not, because no rate follows it."""
    first, last, seconds = stages[-1]
    return all(stage[2] for stage in stages[:-1]) and (first != last or not seconds)


def peak_rate(stages: Stages) -> float:
    """Return the highest rate."""
    return max(max(first, last) for first, last, _ in stages)


def rate_at(stages: Stages, elapsed: float) -> float:
    """Return the rate `elapsed` seconds after the start."""
    elapsed = max(elapsed, 0.0)
    for first, last, seconds in stages:
        if elapsed < seconds:
            return first + (last - first) * elapsed / seconds
        elapsed -= seconds
    return stages[-1][1]


def constant_for(stages: Stages, elapsed: float) -> float | None:
    """Return for how many more seconds the rate stays as it is: 0 during a ramp, and None after the last change."""
    for first, last, seconds in stages:
        if elapsed < seconds:
            return seconds - elapsed if first == last else 0.0
        elapsed -= seconds
    return None
