"""Finds every result of a function that draws random numbers, with its exact probability.

The function runs once for each result, with a generator that follows a script of decisions. So the code that routes
one connection also gives the share of each endpoint, and steady load needs no second copy of its rules.
"""

import random
from collections.abc import Callable, Hashable, Sequence
from heapq import heappop, heappush
from typing import Any

SHARE_MIN = 1e-4  # a rarer branch is not followed


class Decisions(random.Random):
    """Supports `choice`, `choices` of one item, and comparing the result of `random` with `<` or `>=`."""

    def __init__(self, script: tuple[int, ...]) -> None:
        self.script = script
        self.taken: tuple[int, ...] = ()
        self.share = 1.0
        self.others: list[tuple[float, tuple[int, ...]]] = []

    def decide(self, weights: Sequence[float]) -> int:
        """Return the script's option, or else the likeliest one, and note the others."""
        total, options = sum(weights), range(len(weights))
        if len(self.taken) < len(self.script):
            chosen = min(self.script[len(self.taken)], len(weights) - 1)
        else:
            chosen = max(options, key=weights.__getitem__)
            self.others += [(self.share * weights[i] / total, (*self.taken, i)) for i in options if i != chosen]
        self.taken += (chosen,)
        self.share *= weights[chosen] / total
        return chosen

    def random(self) -> float:
        """Return a number that is decided when it is compared."""
        return _Undecided(self)

    def choice(self, seq: Any) -> Any:
        """Return one of equally likely items."""
        return seq[self.decide([1.0] * len(seq))]

    def choices(self, population: Any, weights: Any = None, **_: Any) -> list[Any]:
        """Return one item, by its weight."""
        return [population[self.decide(weights)]]

    def getrandbits(self, k: int) -> int:
        """Return a constant. Such bits only go into identifiers."""
        return 0


class _Undecided(float):
    """A number between `low` and `high`. Each comparison narrows that range."""

    def __new__(cls, decisions: Decisions) -> _Undecided:
        return super().__new__(cls, 0.5)

    def __init__(self, decisions: Decisions) -> None:
        self.decisions, self.low, self.high = decisions, 0.0, 1.0

    def __lt__(self, bound: float) -> bool:
        if self.low < bound < self.high:
            is_above = self.decisions.decide([bound - self.low, self.high - bound])
            self.low, self.high = (bound, self.high) if is_above else (self.low, bound)
        return self.high <= bound

    def __ge__(self, bound: float) -> bool:
        return not self < bound


def branches[T: Hashable](function: Callable[[random.Random], T], most: int) -> dict[T, float]:
    """Return the probability of each result. After `most` runs, the rest is left out, so the sum can be below 1."""
    found: dict[T, float] = {}
    waiting: list[tuple[float, tuple[int, ...]]] = [(-1.0, ())]
    for _ in range(most):
        if not waiting:
            break
        negative_share, script = heappop(waiting)
        decisions = Decisions(script)
        result = function(decisions)
        # With session affinity, a later run makes fewer decisions than its script has.
        own = -negative_share - sum(share for share, _ in decisions.others)
        found[result] = found.get(result, 0.0) + max(own, 0.0)
        for share, other in decisions.others:
            if share >= SHARE_MIN:
                heappush(waiting, (-share, other))
    return found
