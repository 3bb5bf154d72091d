"""The inputs of an overloaded CoreDNS or API server: its busiest clients, and its capacity."""

from collections.abc import Iterator

from core.analysis.incidents.component_inputs import of_static_pod
from core.analysis.incidents.inputs import NO_CREATION, Fields, Input, Weight, fields
from core.analysis.incidents.pod_inputs import REPLICAS, of_program, source_of
from core.analysis.incidents.service_inputs import COREFILE, of_capacity
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why import floods
from core.analysis.why.request_paths import pods_named
from core.analysis.why.subjects import Subject

CLIENT_FIELDS = r"\]\.(image|command|args|env)|\.dns(Config|Policy)|\.serviceAccountName"


def of_flood(view: ClusterView, service: Subject) -> Iterator[Input]:
    """Yield what decides how many requests the server gets, and how many it can serve."""
    for client in floods.main_clients(view, service.address):
        for pod in pods_named(view, client.source)[:1]:
            yield fields(*source_of(view, pod), CLIENT_FIELDS)._replace(is_obstacle=True)
            yield fields(*source_of(view, pod), REPLICAS, direction=1)
            yield from of_program(view, pod, "")
    for pod in floods.servers_of(view, service.address)[:1]:
        if service.address == floods.API:
            yield from of_static_pod(view, pod)
        else:
            yield fields(*source_of(view, pod), r"\.limits\.memory", direction=-1)._replace(actions=NO_CREATION)
            yield COREFILE
    for each in of_capacity(view, service.obj, Weight.USED):
        yield each._replace(actions=NO_CREATION) if isinstance(each, Fields) else each
