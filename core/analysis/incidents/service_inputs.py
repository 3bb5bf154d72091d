"""The inputs of a Service that no field of an existing object shows: faults, load, and the backends that it has lost."""

import re
from collections.abc import Iterator
from functools import partial

from core.analysis.incidents.component_inputs import KUBE_PROXY, OUTAGES, of_static_pod
from core.analysis.incidents.inputs import DATA, Faults, Fields, Input, Weight, fields, named
from core.analysis.incidents.objects import OWNER_RESOURCES, pod_warn_at
from core.analysis.incidents.pod_inputs import REPLICAS, of_program, source_of
from core.analysis.incidents.requests import SERVICE, incoming
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.calls import pods_in
from core.analysis.why import floods, saturation
from core.analysis.why.answer import Answer
from core.analysis.why.endpoints import NO_ENDPOINT
from core.analysis.why.floods import SYSTEM
from core.analysis.why.request_paths import pods_of
from core.analysis.why.subjects import Subject
from core.analysis.why.target_port import REFUSES
from core.journal.traffic import is_troubled
from core.kubernetes.apiserver.admission import limitranger
from core.lib.impairments import IMPAIRMENTS, PARTITION
from core.lib.kube import users
from core.lib.kube.manual_roles import ManualRole
from core.lib.kube.objects import Obj, annotations_of, controller_of, key_of
from core.lib.kube.pods import node_of
from core.lib.kube.resources import WORKLOADS
from core.lib.kube.services import selects
from core.models import DISABLED, DROP, LOAD, TAKEN_OVER

POD_LABELS = r"^(spec\.template\.)?metadata\.labels\."
MAIN_SHARE = 0.2  # of the busiest caller's requests, below which another does not count as load
COREFILE = Fields("configmaps", SYSTEM, named("coredns"), DATA)


def of_service(view: ClusterView, service: Subject, answer: Answer) -> Iterator[Input]:
    """Yield the inputs of a Service that has no endpoints, or whose requests are slow or failing."""
    pods = pods_of(view, service.obj)
    if answer.symptom is NO_ENDPOINT:
        deadlines = (pod_warn_at(pod, view.now) for pod in pods)  # a failing Pod has its own inputs
        if not answer.because or any(each is None or each > view.now for each in deadlines):
            yield from of_backends(service.obj, pods, Weight.USED if pods else Weight.CITED)
    elif answer.symptom is not REFUSES:
        yield from _path(view, service, pods)
        server = saturation.busiest(view, pods)
        if server and (server.is_overloaded or server.lacks_cpu):
            yield from of_capacity(view, service.obj)


def of_capacity(view: ClusterView, service: Obj) -> Iterator[Input]:
    """Yield what decides how many requests a Service gets, and how many it can serve."""
    pods, weight = pods_of(view, service), Weight.USED
    yield from of_backends(service, pods, weight)
    for pod in _one_of_each(view, pods):
        resource, owner = source_of(view, pod)
        yield fields(resource, owner, r"\.limits\.cpu", weight, -1)
        yield fields(resource, owner, r"\.requests\.cpu", Weight.INDIRECT, -1)
        if "cpu" in annotations_of(pod).get(limitranger.ANNOTATION, ""):
            yield Fields("limitranges", key_of(pod).namespace, bool, r"\.default\.cpu", weight, is_obstacle=True)
    for node in sorted(set(map(node_of, pods))):
        yield Faults(f"node/{node}", (*OUTAGES, PARTITION), weight)
        yield Faults(f"kubelet/{node}", OUTAGES, Weight.INDIRECT)
    for name in _upstream(view, f"{SERVICE}{key_of(service)}"):
        kind, namespace, caller = name.split("/", 2)
        for pod in _one_of_each(view, pods_in(view, name)):
            yield from of_program(view, pod)
        if kind == "Service":
            yield Faults(f"service/{namespace}/{caller}", (LOAD,), weight)
        if resource := next((name for name, each in users.KINDS.items() if each == kind), ""):
            yield Fields(resource, namespace, named(caller), re.escape(users.USERS), weight)
        elif resource := (OWNER_RESOURCES | {"Pod": "pods"}).get(kind, ""):
            yield Fields(resource, namespace, named(caller), REPLICAS, weight, 1, is_obstacle=True)


def of_backends(service: Obj, pods: list[Obj], weight: Weight) -> Iterator[Fields]:
    """Yield what decides how many Pods a Service selects."""
    namespace, is_selected = key_of(service).namespace, partial(selects, service)
    labels = POD_LABELS + f"({'|'.join(map(re.escape, service['spec'].get('selector') or ()))})$"
    for resource in WORKLOADS:
        yield Fields(resource, namespace, is_selected, REPLICAS, weight, -1)
        yield Fields(resource, namespace, is_selected, labels, weight)
    yield Fields("pods", namespace, lambda pod: is_selected(pod) and not controller_of(pod), labels, weight)
    if pods:
        yield Fields("pods", namespace, is_selected, labels, Weight.INDIRECT)


def _path(view: ClusterView, service: Subject, pods: list[Obj]) -> Iterator[Input]:
    """A kube-proxy or an EndpointSlice that is out of date sends requests to Pods that are gone."""
    yield Faults(service.address, weight=Weight.USED)
    yield from (Faults(f"pod/{key_of(pod)}", weight=Weight.USED) for pod in pods)
    key = str(service.key)
    edges = filter(is_troubled, incoming(view, key))
    for node in sorted({node_of(pod) for edge in edges for pod in pods_in(view, edge.source)}):
        yield Faults(f"node/{node}", tuple(IMPAIRMENTS), Weight.USED)  # it also affects calls to a healthy Service
    present = {str(key_of(pod)) for pod in pods}
    is_stale = any(path.service == key and path.pod not in present for path in view.recent_traffic.paths)
    if any(part.kind == "kube-proxy" and not part.runs for part in view.parts.values()) and is_stale:
        yield from KUBE_PROXY
    if is_stale:
        yield Faults(ManualRole.ENDPOINT_SLICE.target, (DISABLED, TAKEN_OVER), Weight.USED)
    for part in view.parts.values() if is_stale else ():
        if part.kind in ("kube-proxy", "controller-manager"):
            yield Faults(part.target, (*OUTAGES, DROP), Weight.USED)
        elif part.kind == "node":
            yield Faults(part.target, (*OUTAGES, PARTITION), Weight.USED)


def of_flood(view: ClusterView, service: Subject) -> Iterator[Input]:
    """Yield what decides how many requests the server gets, and how many it can serve."""
    for pod in floods.servers_of(view, service.address)[:1]:
        if service.address == floods.API:
            yield from of_static_pod(view, pod)
        else:
            yield fields(*source_of(view, pod), r"\.limits\.memory", direction=-1)
            yield COREFILE
    yield from of_capacity(view, service.obj)


def of_dns(view: ClusterView) -> Iterator[Input]:
    """Yield the configuration and the faults of the cluster's DNS."""
    yield Fields("services", SYSTEM, named("kube-dns"), r"^spec\.(selector|ports)")
    yield COREFILE
    yield Faults(f"service/{SYSTEM}/kube-dns")
    if dns := view.objects.get("services", SYSTEM, "kube-dns"):
        yield from (Faults(f"node/{node_of(pod)}", weight=Weight.USED) for pod in pods_of(view, dns))


def _upstream(view: ClusterView, target: str) -> list[str]:
    """Return a target and the main senders of its requests, and theirs, each as `Kind/namespace/name`."""
    found = [target]
    for name in found:
        edges = [edge for edge in view.recent_traffic.edges if edge.target == name]
        least = MAIN_SHARE * max((edge.requests for edge in edges), default=0)
        callers = {end for edge in edges if edge.requests >= least for end in (edge.source, edge.via)}
        found += sorted(end for end in callers if end.count("/") == 2 and end not in found)
    return found


def _one_of_each(view: ClusterView, pods: list[Obj]) -> list[Obj]:
    """Return the newest Pod of each workload."""
    oldest_first = sorted(pods, key=lambda pod: pod["metadata"].get("creationTimestamp", ""))
    return list({key_of(source_of(view, pod)[1]): pod for pod in oldest_first}.values())
