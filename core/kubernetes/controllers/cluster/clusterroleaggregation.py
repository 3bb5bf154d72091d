"""The ClusterRole aggregation controller: combines the rules of several ClusterRoles into one. Owns the rules of
aggregated ClusterRoles.

Watches ClusterRoles. Desired: one with an `aggregationRule` has the rules of all roles that its selectors find, each rule
once; actual: its `rules`. So `view`, `edit` and `admin` grow with every role that carries their label, and an add-on extends
them without changing them. Behaves like the real one's
`pkg/controller/clusterroleaggregation/clusterroleaggregation_controller.go`.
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
    """One key an aggregated ClusterRole."""

    name = "clusterrole-aggregation"
    user = service_account("kube-system", "clusterrole-aggregation-controller")

    def start(self) -> None:
        """Any role may be part of any sum, and they are few and rarely change."""
        self.roles = self.watch(RESOURCE, self.on_role, aggregated=is_aggregated)

    def on_role(self, event: WatchEvent) -> None:
        """Look at every sum."""
        for role in self.roles.by_index("aggregated", "yes"):
            self.enqueue(role["metadata"]["name"], event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Write the sum if it is another than the one that stands there."""
        role: Obj | None = self.roles.by_key(key)
        if role is None or not is_aggregated(role):
            return None
        rules = aggregated_rules(role, self.roles)
        if rules == (role.get("rules") or []):
            return None
        await self.client.update(RESOURCE, role | {"rules": rules})
        return Result(note=noted("aggregated {count} rules", count=len(rules)))


def is_aggregated(role: Obj) -> list[str]:
    """Index function: `yes`, or nothing."""
    return ["yes"] if role.get("aggregationRule") else []


def aggregated_rules(role: Obj, roles: Iterable[Obj]) -> list[Obj]:
    """Every rule of the roles that are selected, selector by selector and by name."""
    others = sorted((other for other in roles if other is not role), key=lambda other: str(other["metadata"]["name"]))
    rules: list[Obj] = []
    for selector in role["aggregationRule"].get("clusterRoleSelectors") or ():
        selects = object_selector(selector)
        for other in others:
            if selects(labels_of(other)):
                rules += [rule for rule in other.get("rules") or () if rule not in rules]
    return rules
