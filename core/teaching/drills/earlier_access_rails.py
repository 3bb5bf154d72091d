"""What the guard rails `isolation` and `privileges` watch in a cluster with the leniency `access-guard-rails`. Pure."""

from collections.abc import Callable, Iterator

from core.lib.kube.objects import Obj, key_of
from core.linux.network.objects import POLICIES

EVERY_PEER: tuple[Obj, ...] = ({"namespaceSelector": {}}, {"ipBlock": {"cidr": "0.0.0.0/0"}})


def earlier_access_settings(objects: Callable[[str], list[Obj]]) -> Iterator[tuple[str, str, str, str]]:
    """Yield the fields of each setting, as the baselines of release 0.2.0 store them."""
    for obj in objects(POLICIES):
        namespace, name = key_of(obj)
        for direction, peers in (("ingress", "from"), ("egress", "to")):
            rules = [rule for rule in obj.get("spec", {}).get(direction) or () if not rule.get("ports")]
            if any(peer in EVERY_PEER for rule in rules for peer in rule.get(peers) or EVERY_PEER):
                yield "isolation", "NetworkPolicy", name, f"{namespace} {direction}"
    for kind in ("ClusterRoleBinding", "RoleBinding"):
        for obj in objects(f"{kind.lower()}s.rbac.authorization.k8s.io"):
            subjects = obj.get("subjects") if obj["roleRef"]["name"] == "cluster-admin" else None
            for each in subjects or ():
                yield "privileges", kind, key_of(obj).name, f"{each.get('namespace', '')}/{each['name']}"
