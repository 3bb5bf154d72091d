"""Who wants an object, and what was made of it: the chain of controllers, upwards and downwards."""

from typing import NamedTuple

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.model import Field, Kind
from core.analysis.references.table import references_of
from core.lib.kube.objects import Key, Obj

MADE = ("jobs.batch", "replicasets.apps", "pods")
"""What controllers make of other objects."""
GENERATIONS_MAX = 6  # an owner may be written by hand, in a circle too


class Owner(NamedTuple):
    """An object that has another made, by its kind, name, and the subject of its panel."""

    kind: str
    name: str
    subject: str


def owners(view: ClusterView, obj: Obj) -> tuple[Owner, ...]:
    """Return the chain of controllers, nearest first: for a Pod, its ReplicaSet and then the Deployment."""
    chain: list[Owner] = []
    current = _field_of(view, obj)
    while len(chain) < GENERATIONS_MAX:
        references = references_of(view, Kind.OWNER, sources=[current.address])
        if (controller := next((each for each in references if not each.is_optional), None)) is None:
            break
        current = controller.missing or controller.found[0]
        subject = f"object/{current.resource}/{Key(current.namespace, current.name)}"
        chain.append(Owner(controller.source.value, current.name, subject))
    return tuple(chain)


def children(view: ClusterView, obj: Obj) -> list[tuple[str, Obj]]:
    """Return the objects that it controls directly, each with its resource."""
    found = (_field_of(view, obj),)
    sources = [each.source for each in references_of(view, Kind.OWNER) if each.found == found and not each.is_optional]
    ordered = (source for resource in MADE for source in sources if source.resource == resource)
    return [(source.resource, child) for source in ordered if (child := view.objects.get(*source.address))]


def _field_of(view: ClusterView, obj: Obj) -> Field:
    row = view.registry.find_by_group_kind(obj["apiVersion"].rpartition("/")[0], obj["kind"])
    return Field.of(row.name if row else "", obj)
