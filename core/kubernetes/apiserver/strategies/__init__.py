"""The resource-specific behavior of create, update and delete.

A strategy is a few functions that all have defaults, so most resources need only a flag. To add one, add a row to
`table.py`.

Reference: `rest.RESTCreateStrategy` and `pkg/registry/<group>/<resource>/strategy.go`. Start with: `base.py`.
"""

from core.kubernetes.apiserver.strategies.base import Strategy
from core.kubernetes.apiserver.strategies.customresources import CustomStrategy
from core.kubernetes.apiserver.strategies.table import STRATEGIES
from core.lib.kube.customresources import CustomResource
from core.lib.kube.resources import Resource

PLAIN = Strategy()

__all__ = ["Strategy", "strategy_of"]


def strategy_of(row: Resource) -> Strategy:
    """Return the create, update and delete strategy of a resource, or the default one."""
    return CustomStrategy(row) if isinstance(row, CustomResource) else STRATEGIES.get(row.name, PLAIN)
