"""The ClusterRole aggregation controller: combines the rules of several ClusterRoles into one. Owns the rules of
aggregated ClusterRoles.

A ClusterRole with an `aggregationRule` gets the rules of all ClusterRoles that its selectors match. An add-on can thus
extend `view`, `edit` and `admin` by creating a role with a label.

Upstream: `pkg/controller/clusterroleaggregation`, which uses server-side apply. This controller sends an update.
"""

from collections.abc import Iterable

from core.kubernetes.client import Reconciler, Result
from core.kubernetes.client.transport import WatchEvent
from core.lib.kube.objects import Obj, labels_of
from core.lib.kube.requests import service_account
from core.lib.kube.selectors import object_selector
from core.lib.language import noted

RESOURCE = "clusterroles.rbac.authorization.k8s.io"


class ClusterRoleAggregationController(Reconciler):
    """Maintains the rules of each ClusterRole that has an `aggregationRule`."""

    name = "clusterrole-aggregation"
    user = service_account("kube-system", "clusterrole-aggregation-controller")

    def start(self) -> None:
        """Watch ClusterRoles, and index those that have an `aggregationRule`."""
        self.roles = self.watch(RESOURCE, self.on_role, aggregated=is_aggregated)

    def on_role(self, event: WatchEvent) -> None:
        """Enqueue every aggregated ClusterRole, because any of them can select the role that changed."""
        for role in self.roles.by_index("aggregated", "yes"):
            self.enqueue(role["metadata"]["name"], event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Update an aggregated ClusterRole if its rules differ from those of the roles that it selects."""
        role: Obj | None = self.roles.by_key(key)
        if role is None or not is_aggregated(role):
            return None
        rules = aggregated_rules(role, self.roles)
        if rules == (role.get("rules") or []):
            return None
        await self.client.update(RESOURCE, role | {"rules": rules})
        return Result(note=noted("aggregated {count} rules", count=len(rules)))


def is_aggregated(role: Obj) -> list[str]:
    """Index function: return `["yes"]` for a ClusterRole with an `aggregationRule`, and an empty list otherwise."""
    return ["yes"] if role.get("aggregationRule") else []


def aggregated_rules(role: Obj, roles: Iterable[Obj]) -> list[Obj]:
    """Return the distinct rules of the ClusterRoles that `role` selects, ordered by selector and then by role name."""
    others = sorted((other for other in roles if other is not role), key=lambda other: str(other["metadata"]["name"]))
    rules: list[Obj] = []
    for selector in role["aggregationRule"].get("clusterRoleSelectors") or ():
        selects = object_selector(selector)
        for other in others:
            if selects(labels_of(other)):
                rules += [rule for rule in other.get("rules") or () if rule not in rules]
    return rules
