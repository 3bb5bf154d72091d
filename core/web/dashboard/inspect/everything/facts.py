"""How many objects there are of each kind, and which: names only, so that no object is read for it."""

from dataclasses import dataclass

from django.db.models import Count

from core.analysis.readmodel.cluster_view import ClusterView, resource_named
from core.lib.kube.resources import Resource
from core.models import ClusterObject

PANELS = {"pods": "pod", "services": "service", "nodes": "node"}
"""Resources whose objects have panels of their own; all others are shown as objects."""


@dataclass(frozen=True, slots=True)
class Kind:
    """A resource of which there are `count` objects."""

    resource: Resource
    count: int


@dataclass(frozen=True, slots=True)
class Named:
    """An object, and what opens its panel."""

    name: str
    namespace: str
    subject: str


def kinds(view: ClusterView) -> tuple[Kind, ...]:
    """Those of which there is something, by the name of the kind."""
    rows = ClusterObject.objects.filter(cluster=view.cluster).values_list("resource").annotate(Count("pk"))
    found = (Kind(row, count) for name, count in rows.order_by() if (row := view.registry.find(name)))
    return tuple(sorted(found, key=lambda kind: kind.resource.kind))


def objects(view: ClusterView, name: str) -> tuple[Resource, tuple[Named, ...]]:
    """Those of one resource, by namespace and name. Raises NothingThere."""
    resource = resource_named(name, view.registry)
    rows = ClusterObject.objects.filter(cluster=view.cluster, resource=name).order_by("namespace", "name")
    return resource, tuple(
        Named(own, namespace, subject(name, namespace, own)) for namespace, own in rows.values_list("namespace", "name")
    )


def subject(resource: str, namespace: str, name: str) -> str:
    """`object/configmaps/default/settings`, `node/worker-1`"""
    panel = PANELS.get(resource, f"object/{resource}")
    return "/".join(filter(None, (panel, namespace, name)))
