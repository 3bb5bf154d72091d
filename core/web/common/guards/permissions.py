"""Applies a route's policy to the method and the parameters of a request."""

from django.urls import ResolverMatch

from core.web.common.access.rights import Permission
from core.web.common.policies import route_policy

CLUSTERS = ("name", "one", "other")
"""The route parameters that name a cluster."""


def moves_clock(found: ResolverMatch) -> bool:
    """Whether a POST to this route can start, step or set back a cluster's clock."""
    policy = route_policy(found)
    return policy.moves_clock or found.kwargs.get("action_name") in policy.clock_actions


def required(found: ResolverMatch, method: str) -> tuple[Permission | None, list[str]]:
    """Return the permission that the request needs and the clusters that it names. None admits only hosts."""
    policy = route_policy(found)
    permission = policy.by_method.get(method, policy.permission)
    return permission, [found.kwargs[each] for each in CLUSTERS if each in found.kwargs]
