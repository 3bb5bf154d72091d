"""Restores the default objects that a cluster lacks, because it predates them or because a user deleted them.

kube-apiserver reconciles its roles and bindings at each start (the hook `rbac/bootstrap-roles` in
`pkg/registry/rbac/rest`): it creates missing ones, and adds missing rules. Extra rules stay, and a role with the
annotation `rbac.authorization.kubernetes.io/autoupdate: "false"` is left alone.
"""

from collections.abc import Callable, Iterator

from core.kubernetes.apiserver.access.bootstrap.objects import AUTOUPDATE, bootstrap_objects
from core.lib.kube.ingresses import INGRESS_CLASSES
from core.lib.kube.objects import Obj, annotations_of, key_of
from core.lib.kube.requests import APISERVER, Request
from core.lib.kube.storage import CLASSES, CSI_DRIVERS

TAKEN_FOR_GOOD = frozenset({CLASSES, CSI_DRIVERS, INGRESS_CLASSES})
"""A user can delete these for good, so an older cluster does not get them either."""

Find = Callable[[str, str, str], Obj | None]
"""An object by resource, namespace and name."""


def mending(find: Find) -> Iterator[Request]:
    """Yield the requests that create missing default objects, and repair the default roles and bindings."""
    for resource, wanted in bootstrap_objects():
        if resource in TAKEN_FOR_GOOD:
            continue
        key = key_of(wanted)
        found = find(resource, *key)
        if found is None:
            yield Request("create", resource, key.namespace, body=wanted, user=APISERVER)
        elif rules := _lacking(found, wanted):
            body = found | {"rules": [*(found.get("rules") or ()), *rules]}
            yield Request("update", resource, key.namespace, key.name, body=body, user=APISERVER)


def is_protected(obj: Obj) -> bool:
    """Return whether an annotation tells the API server to leave a default role or binding alone."""
    (name,) = AUTOUPDATE
    return annotations_of(obj).get(name) == "false"


def _lacking(found: Obj, wanted: Obj) -> list[Obj]:
    if is_protected(found):
        return []
    return [rule for rule in wanted.get("rules") or () if rule not in (found.get("rules") or ())]
