"""Remembers routes, so that a repeated connection does not walk the rules again.

The routes of one connection form a tree that branches at each random choice of iptables. A lookup draws the same random
numbers as a walk, so a connection takes the same route whether or not it was remembered.
"""

import random
from collections.abc import Callable, Hashable, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from core.linux.kernel.interfaces import Route
from core.linux.network.rules import Die

ROUTES_MAX = 4096


class Walked(NamedTuple):
    """A route and the choices that led to it. `is_current` is None if the route must not be remembered."""

    route: Route
    dice: Sequence[Die]
    is_current: Callable[[], bool] | None


@dataclass(slots=True)
class Branch:
    """A choice with the probability `takes`, or the end of a walk."""

    takes: float | None = None
    next: dict[bool, Branch] = field(default_factory=dict)
    walked: Walked | None = None


class Redraw(random.Random):
    """Repeats the numbers that a lookup has drawn, and then goes on with the generator."""

    def __init__(self, drawn: list[float], draw: random.Random) -> None:
        self.drawn, self.draw = drawn[::-1], draw

    def random(self) -> float:
        """Return the next number."""
        return self.drawn.pop() if self.drawn else self.draw.random()


class RouteCache:
    """`version` changes with anything that can change a route and that `Walked.is_current` does not check."""

    def __init__(self) -> None:
        self._trees: dict[Hashable, Branch] = {}
        self._size = 0
        self._version: Hashable = None

    def route(
        self, version: Hashable, key: Hashable, draw: random.Random, walk: Callable[[random.Random], Walked]
    ) -> Route:
        """Return the route of the connection `key`, and call `walk` if it is not known."""
        if version != self._version or self._size >= ROUTES_MAX:
            self._trees, self._size, self._version = {}, 0, version
        branch, drawn = self._trees.get(key), []
        while branch is not None and branch.takes is not None:
            drawn.append(draw.random())
            branch = branch.next.get(drawn[-1] < branch.takes)
        if branch is not None and branch.walked is not None:
            if branch.walked.is_current is not None and branch.walked.is_current():
                return branch.walked.route
            del self._trees[key]
        walked = walk(Redraw(drawn, draw) if drawn else draw)
        if walked.is_current is not None:
            self._add(key, walked)
        return walked.route

    def discard_outdated(self, key: Hashable) -> None:
        """Forget a connection's routes if its rules have changed, so that a lookup makes no choice of the old rules."""
        branch = self._trees.get(key)
        while branch is not None and branch.next:
            branch = next(iter(branch.next.values()))
        if branch and branch.walked and branch.walked.is_current and not branch.walked.is_current():
            del self._trees[key]

    def _add(self, key: Hashable, walked: Walked) -> None:
        branch = self._trees.setdefault(key, Branch())
        for die in walked.dice:
            if branch.takes != die.takes:  # the rules have changed
                branch.takes, branch.next, branch.walked = die.takes, {}, None
            branch = branch.next.setdefault(die.decides, Branch())
        branch.takes, branch.next, branch.walked = None, {}, walked
        self._size += 1 + len(walked.dice) // 8
