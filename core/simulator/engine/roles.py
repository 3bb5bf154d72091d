"""Adapters for the worker roles `control-plane` and `nodes`, which stored data and released programs name.

One worker runs a whole cluster. It writes the same values for both roles: two `RoleState` rows, two clock limits, two
`relist` journal events, and two `Failure` rows if the cluster cannot run.
"""

from collections.abc import Callable
from functools import wraps
from typing import Any, TypeVar, cast

CONTROL_PLANE, NODES = "control-plane", "nodes"
ROLES = (CONTROL_PLANE, NODES)

F = TypeVar("F", bound=Callable[..., Any])


def role_of(node: str) -> str:
    """Return the role under which a component is stored. `node` is empty for a component of the control plane."""
    return NODES if node else CONTROL_PLANE


def accepts_roles(position: int) -> Callable[[F], F]:
    """Let a function without defaults accept and ignore a `role` or `roles` argument, by name or at `position`."""

    def decorate(function: F) -> F:
        @wraps(function)
        def call(*arguments: Any, role: object = None, roles: object = None, **keywords: Any) -> Any:
            if len(arguments) + len(keywords) > function.__code__.co_argcount:
                arguments = arguments[:position] + arguments[position + 1 :]
            return function(*arguments, **keywords)

        return cast("F", call)

    return decorate
