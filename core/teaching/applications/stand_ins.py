"""Reads the stand-ins of an application from its cluster, with the addresses that they call now."""

from collections.abc import Collection, Iterator
from typing import NamedTuple

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.inference.application import STORED, Application, Workload
from core.lib.kube.addresses import Address
from core.lib.kube.objects import Obj
from core.lib.kube.resources import WORKLOADS
from core.lib.kube.stand_ins import CONFIGMAP, NAMESPACE, Call, StandIn, stand_ins_in


class StandInContainer(NamedTuple):
    """`calls` has each call with its address, which is None if its variable holds none."""

    workload: Workload
    container: Obj
    settings: StandIn
    calls: list[tuple[Call, Address | None]]


def stand_in_containers(view: ClusterView, namespaces: Collection[str]) -> Iterator[StandInContainer]:
    """Yield each container that has settings and still runs as a stand-in."""
    settings = stand_ins_in(view.objects.get("configmaps", NAMESPACE, CONFIGMAP)).settings
    rows = [view.registry.by_name[name] for name in (*WORKLOADS, "pods", *STORED.values())]
    objects = [
        {"kind": row.kind, **obj}
        for namespace in sorted({*namespaces, NAMESPACE})
        for row in rows
        for obj in view.objects.all(row.name, namespace)
    ]
    application = Application(objects)
    for workload in application.workloads:
        for container in workload.stand_ins:
            if stand_in := settings.get(workload.key, {}).get(container["name"]):
                env = {name: each.value for name, each in application.variables(workload, container).items()}
                calls = [(call, call.address(env)) for call in stand_in.calls]
                yield StandInContainer(workload, container, stand_in, calls)
