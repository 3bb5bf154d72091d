"""The functions that the expressions of exercises have beyond those of Kubernetes."""

from collections.abc import Callable
from typing import Any

from core.lib.kube.cron import parse_schedule

SIGNATURES = {"connect": "string, string -> list(string)", "sameSchedule": "string, string -> bool"}


def added_functions(connect: Callable[..., Any] = lambda *_: []) -> dict[str, Callable[..., Any]]:
    """Return the functions by name. Only `connect` needs a cluster."""
    return {"connect": connect, "sameSchedule": _is_same_schedule}


def _is_same_schedule(first: str, second: str) -> bool:
    try:
        return parse_schedule(first) == parse_schedule(second)
    except ValueError:
        return False
