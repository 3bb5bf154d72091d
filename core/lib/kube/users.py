"""The annotation that gives a Service, an Ingress or a Gateway simulated users outside the cluster.

Its value is a list of requests per second, each with an optional path and host: `160 /; 40 admin.example.com/orders`.
"""

import re
from typing import NamedTuple

from core.lib.kube.gateways import GATEWAYS
from core.lib.kube.ingresses import INGRESSES
from core.lib.kube.objects import Obj, annotations_of
from core.lib.kube.rates import RATE_MAX, parse_rate

USERS = "cluster-viz.dev/users"
KINDS = {"services": "Service", INGRESSES: "Ingress", GATEWAYS: "Gateway"}
RESOURCES = tuple(KINDS)
GROUPS_MAX = 8
GROUP = re.compile(r"\s*(\d+)(?: +([a-z0-9.-]{0,253})(/[!-~]{0,200}))?\s*", re.ASCII)
INVALID = (
    f"cluster-viz: the annotation {USERS} sends no requests: on a Service, an Ingress or a Gateway, "
    f'give up to {GROUPS_MAX} rates from 1 to {RATE_MAX} with optional paths, as in "160 /; 40 /checkout"'
)


class Users(NamedTuple):
    """Requests for one path. Without a `host`, they ask for the object's first one."""

    stages: list[list[float]]
    path: str
    host: str = ""

    @property
    def target(self) -> str:
        """The host and the path, as in the annotation."""
        return self.host + self.path


def users_of(obj: Obj) -> list[Users]:
    """Return what an object's annotation declares, or nothing if it is absent or invalid."""
    groups: list[Users] = []
    for part in annotations_of(obj).get(USERS, "").split(";", GROUPS_MAX):
        found = GROUP.fullmatch(part)
        if found is None or not (stages := parse_rate(found[1])) or len(groups) == GROUPS_MAX:
            return []
        groups.append(Users(stages, found[3] or "/", found[2] or ""))
    return groups


def users_warnings(resource: str, obj: Obj) -> list[str]:
    """Return the API server's warning if the annotation has no effect."""
    is_ignored = USERS in annotations_of(obj) and not (resource in RESOURCES and users_of(obj))
    return [INVALID] * is_ignored
