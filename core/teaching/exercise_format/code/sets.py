"""Operations on sets. Each pays for both operands before it starts."""

from collections.abc import Callable, Iterable
from typing import Any

from core.teaching.exercise_format.code.budget import Budget
from core.teaching.exercise_format.code.values import Set, key

Operation = Callable[[Set, Set, Budget], Set]


def set_of(entries: Iterable[Any], budget: Budget) -> Set:
    """Raises Stopped for an entry that cannot be a dict's key."""
    found = Set({})
    for entry in entries:
        budget.spend_on(entry if isinstance(entry, str) else ())
        found.entries[key(entry)] = None
    return found


def union(one: Set, other: Set, budget: Budget) -> Set:
    """`one | other`."""
    return set_of([*one, *other], budget)


def intersection(one: Set, other: Set, budget: Budget) -> Set:
    """`one & other`."""
    return Set({entry: None for entry in set_of(one, budget) if entry in other.entries})


def difference(one: Set, other: Set, budget: Budget) -> Set:
    """`one - other`."""
    return Set({entry: None for entry in set_of(one, budget) if entry not in other.entries})
