"""The state of one evaluation."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from core.lib.apimachinery.cel.errors import NO_OVERLOAD, CostLimitExceeded, EvaluationError

CALL_LIMIT = 1_000_000  # the cost of one evaluation
LIST_COST, MAP_COST, OBJECT_COST = 10, 30, 40
NODE_STEPS = 2


@dataclass(slots=True)
class Frame:
    """The variables, and the cost so far."""

    variables: dict[str, Any]
    cost: int = 0
    limit: float = CALL_LIMIT

    def charge(self, cost: int) -> None:
        """Add to the cost. Raises CostLimitExceeded."""
        self.cost += cost
        if self.cost > self.limit:
            raise CostLimitExceeded


Evaluator = Callable[[Frame], Any]


def truth(value: Any) -> bool:
    """Return a condition's value, which must be a bool."""
    if type(value) is not bool:
        raise EvaluationError(NO_OVERLOAD)
    return value
