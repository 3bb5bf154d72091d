"""The annotation that gives a Service or an Ingress simulated users outside the cluster.

Its value is a list of requests per second, each with an optional path: `160 /; 40 /checkout`.
"""

import re
from typing import NamedTuple

from core.lib.kube.ingresses import INGRESSES
from core.lib.kube.objects import Obj, annotations_of
from core.lib.kube.rates import RATE_MAX, parse_rate

USERS = "cluster-viz.dev/users"
RESOURCES = ("services", INGRESSES)
GROUPS_MAX = 8
GROUP = re.compile(r"\s*(\d+)(?: +(/[!-~]{0,200}))?\s*", re.ASCII)
INVALID = (
    f"cluster-viz: the annotation {USERS} sends no requests: on a Service or an Ingress, give up to {GROUPS_MAX} "
    f'rates from 1 to {RATE_MAX} with optional paths, as in "160 /; 40 /checkout"'
)


class Users(NamedTuple):
    """Requests for one path."""

    stages: list[list[float]]
    path: str


def users_of(obj: Obj) -> list[Users]:
    """Return what an object's annotation declares, or nothing if it is absent or invalid."""
    groups: list[Users] = []
    for part in annotations_of(obj).get(USERS, "").split(";", GROUPS_MAX):
        found = GROUP.fullmatch(part)
        if found is None or not (stages := parse_rate(found[1])) or len(groups) == GROUPS_MAX:
            return []
        groups.append(Users(stages, found[2] or "/"))
    return groups


def users_warnings(resource: str, obj: Obj) -> list[str]:
    """Return the API server's warning if the annotation has no effect."""
    is_ignored = USERS in annotations_of(obj) and not (resource in RESOURCES and users_of(obj))
    return [INVALID] * is_ignored
