"""Who wants an object, and what was made of it: the chain of controllers, upwards and downwards."""

from typing import NamedTuple

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.kin import made_by
from core.lib.kube.objects import Key, Obj, controller_of, key_of

MADE = ("jobs.batch", "replicasets.apps", "pods")
"""What controllers make of other objects."""
GENERATIONS_MAX = 6  # an owner may be written by hand, in a circle too


class Owner(NamedTuple):
    """An object that has another made, by its kind, name, and the subject of its panel."""

    kind: str
    name: str
    subject: str


def owners(view: ClusterView, obj: Obj) -> tuple[Owner, ...]:
    """The nearest first: of a pod its ReplicaSet, then the Deployment."""
    chain: list[Owner] = []
    namespace = key_of(obj).namespace
    current: Obj | None = obj
    while current is not None and (reference := controller_of(current)) and len(chain) < GENERATIONS_MAX:
        kind, name = reference["kind"], reference["name"]
        row = view.registry.find_by_group_kind(reference["apiVersion"].rpartition("/")[0], kind)
        resource = row.name if row else ""
        namespace = namespace if row is None or row.namespaced else ""
        chain.append(Owner(kind, name, f"object/{resource}/{Key(namespace, name)}"))
        current = view.objects.get(resource, namespace, name)
    return tuple(chain)


def children(view: ClusterView, obj: Obj) -> list[tuple[str, Obj]]:
    """What was made of it directly, each with its resource."""
    return [(resource, child) for resource in MADE for child in made_by(view, resource, obj)]
