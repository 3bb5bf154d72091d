"""The inputs of a Service: its backends, its callers, and everything on the path between them."""

import re
from collections.abc import Iterator
from functools import partial

from core.analysis.incidents.changes import Action
from core.analysis.incidents.component_inputs import KUBE_PROXY, OUTAGES
from core.analysis.incidents.dependencies import ROUTING, blocking_policy, is_dependency, of_hosts
from core.analysis.incidents.inputs import (
    ANY_ACTION,
    NO_CREATION,
    Faults,
    Fields,
    Input,
    Weight,
    fields,
    is_quoted,
    messages_of,
    missing,
    named,
)
from core.analysis.incidents.objects import OWNER_RESOURCES, pod_warn_at
from core.analysis.incidents.pod_inputs import REPLICAS, configuration_text, has_started, of_program, source_of
from core.analysis.incidents.reference_inputs import DATA
from core.analysis.incidents.requests import SERVICE, incoming
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why import request_examples, saturation
from core.analysis.why.answer import Answer
from core.analysis.why.containers import reported
from core.analysis.why.endpoints import NO_ENDPOINT
from core.analysis.why.log_lines import LOOKUP_ERROR
from core.analysis.why.request_paths import calls_of, pods_named, pods_of
from core.analysis.why.slow_service import AUTOSCALERS
from core.analysis.why.subjects import Subject
from core.analysis.why.target_port import REFUSES
from core.journal.traffic import is_troubled
from core.kubernetes.apiserver.admission import limitranger
from core.lib.impairments import PARTITION
from core.lib.impairments.kinds import bandwidth, corruption, delay, isolation, jitter, loss
from core.lib.kube.ingresses import INGRESSES
from core.lib.kube.objects import Key, Obj, annotations_of, controller_of, key_of, labels_of
from core.lib.kube.pods import node_of
from core.lib.kube.resources import WORKLOADS
from core.lib.kube.selectors import matches
from core.lib.kube.services import selects
from core.lib.kube.users import USERS
from core.linux.kernel.processes import OOM_KILLED
from core.linux.network.objects import POLICIES
from core.models import DROP, LOAD

POD_LABELS = r"^(spec\.template\.)?metadata\.labels\."
SYSTEM = "kube-system"
LINK_IMPAIRMENTS = (
    delay.DELAY.kind,
    jitter.JITTER.kind,
    loss.LOSS.kind,
    isolation.ISOLATION.kind,
    corruption.CORRUPTION.kind,
    bandwidth.BANDWIDTH.kind,
)
COREFILE = Fields("configmaps", SYSTEM, named("coredns"), DATA, actions=NO_CREATION)


def of_service(view: ClusterView, service: Subject, answer: Answer | None) -> Iterator[Input]:
    """Yield the inputs of a Service that has no endpoints, or whose requests are slow or failing."""
    pods, text = pods_of(view, service.obj), messages_of(answer) if answer else ""
    symptom = answer.symptom if answer else None
    waits_for_pod = answer is not None and symptom is NO_ENDPOINT and answer.because
    if waits_for_pod and all(_is_failing(pod, view.now) for pod in pods):
        return  # its Pods fail, and have their own inputs
    if not waits_for_pod:
        actions = ANY_ACTION if symptom in (NO_ENDPOINT, REFUSES) else NO_CREATION
        yield fields("services", service.obj, ROUTING)._replace(actions=actions)
    if symptom is NO_ENDPOINT:
        yield from of_backends(service.obj, pods, Weight.USED if pods else Weight.CITED)
        return
    for pod in _one_of_each(view, pods):
        for each in of_program(view, pod, text):
            yield each._replace(actions=NO_CREATION) if symptom is REFUSES else each
        yield fields(*source_of(view, pod), r"\]\.ports|readinessProbe", Weight.INDIRECT)
    if symptom is REFUSES:
        for edge in incoming(view, str(service.key)):
            yield from of_policies(view, [*pods_named(view, edge.source), *pods], edge.policy)
        return
    yield from _path(view, service, pods)
    yield from _calls(view, service, pods, text)
    server = saturation.busiest(view, pods)
    is_saturated = server is not None and (server.is_overloaded or server.lacks_cpu)
    yield from of_capacity(view, service.obj, Weight.USED if is_saturated else Weight.INDIRECT)
    for edge in filter(is_troubled, incoming(view, str(service.key))):
        callers = pods_named(view, edge.source)
        yield from _impairments(callers)
        for pod in _one_of_each(view, callers):
            yield from of_program(view, pod, text)
            yield from of_policies(view, [pod, *pods], edge.policy)
        yield from of_policies(view, pods, edge.policy)


def of_client(view: ClusterView, pod: Obj, text: str) -> Iterator[Input]:
    """Yield the path from a failing Pod to the Services that it needs. `text` is its explanation."""
    yield from of_hosts(pod, _hosts_text(view, pod, text))
    for service in needed_services(view, pod, text):
        yield Faults(f"service/{key_of(service)}", weight=Weight.USED)
        if not all(view.objects.get("pods", *key) for key in needed_pods(view, pod, text, service)):
            yield from of_backends(service, [], Weight.USED)
        for server in _one_of_each(view, pods_of(view, service)):
            policies = of_policies(view, [pod, server], blocking_policy(view, pod, service, server))
            yield from (each._replace(weight=Weight.USED) for each in policies)
    if has_started(pod) and re.search(LOOKUP_ERROR, text):
        yield from (each._replace(weight=Weight.INDIRECT) for each in of_dns(view, [pod]))
        yield COREFILE  # CoreDNS can load it long after the edit


def needed_services(view: ClusterView, pod: Obj, text: str) -> list[Obj]:
    """Return the Services without which a Pod could fail as `text` describes."""
    hosts = _hosts_text(view, pod, text)
    return [service for service in view.objects.all("services") if is_dependency(pod, hosts, service)]


def needed_pods(view: ClusterView, pod: Obj, text: str, service: Obj) -> list[Key]:
    """Return the Pods of a StatefulSet that a Pod addresses by name, such as `db-1.db`."""
    namespace, name = key_of(service)
    hosts = _hosts_text(view, pod, text) if service["spec"].get("clusterIP") == "None" else ""
    names = re.findall(rf"(?<![\w-])([\w-]+-\d+)\.{re.escape(name)}(?![\w-])", hosts)
    return [Key(namespace, each) for each in dict.fromkeys(names)]


def _hosts_text(view: ClusterView, pod: Obj, text: str) -> str:
    """A Pod that cannot start, or that runs out of memory, fails whatever other Services do."""
    if not has_started(pod) or any(each.last_end.get("reason") == OOM_KILLED for each in reported(pod)):
        return ""
    return f"{text} {configuration_text(view, pod)}"


def of_capacity(view: ClusterView, service: Obj, weight: Weight) -> Iterator[Input]:
    """Yield what decides how many requests a Service gets, and how many it can serve."""
    pods = pods_of(view, service)
    yield from of_backends(service, pods, weight)
    for pod in _one_of_each(view, pods):
        resource, owner = source_of(view, pod)
        yield fields(resource, owner, r"\.limits\.cpu", weight, -1)
        yield fields(resource, owner, r"\.requests\.cpu", Weight.INDIRECT, -1)
        yield Fields(
            AUTOSCALERS, key_of(pod).namespace, partial(_scales, owner), r"^spec\.", Weight.INDIRECT, is_obstacle=True
        )
        if "cpu" in annotations_of(pod).get(limitranger.ANNOTATION, ""):
            yield Fields("limitranges", key_of(pod).namespace, bool, r"\.default\.cpu", weight, is_obstacle=True)
    for node in sorted(set(map(node_of, pods))):
        yield Faults(f"node/{node}", (*OUTAGES, PARTITION), weight)
        yield Faults(f"kubelet/{node}", OUTAGES, Weight.INDIRECT)
    yield Fields("nodes", "", lambda node: "NoExecute" in str(node.get("spec")), r"^spec\.taints", Weight.INDIRECT)
    for name in _upstream(view, f"{SERVICE}{key_of(service)}"):
        kind, namespace, caller = name.split("/", 2)
        if kind == "Service":
            yield Faults(f"service/{namespace}/{caller}", (LOAD,), weight)
        if resource := {"Service": "services", "Ingress": INGRESSES}.get(kind, ""):
            yield Fields(resource, namespace, named(caller), re.escape(USERS), weight, actions=NO_CREATION)
        elif resource := (OWNER_RESOURCES | {"Pod": "pods"}).get(kind, ""):
            yield Fields(resource, namespace, named(caller), REPLICAS, weight, 1, is_obstacle=weight > Weight.INDIRECT)


def _is_failing(pod: Obj, now: float) -> bool:
    warn_at = pod_warn_at(pod, now)
    return warn_at is not None and warn_at <= now


def _scales(workload: Obj, scaler: Obj) -> bool:
    return bool(scaler["spec"]["scaleTargetRef"]["name"] == key_of(workload).name)


def of_backends(service: Obj, pods: list[Obj], weight: Weight) -> Iterator[Fields]:
    """Yield what decides how many Pods a Service selects."""
    namespace, is_selected = key_of(service).namespace, partial(selects, service)
    labels = POD_LABELS + f"({'|'.join(map(re.escape, service['spec'].get('selector') or ()))})$"
    for resource in WORKLOADS:
        yield Fields(resource, namespace, is_selected, REPLICAS, weight, -1, actions=NO_CREATION)
        yield Fields(
            resource, namespace, is_selected, labels + r"|\]\.ports\[.*name$", actions=frozenset({Action.UPDATE})
        )
    yield Fields(
        "pods", namespace, lambda pod: is_selected(pod) and not controller_of(pod), labels, weight, actions=NO_CREATION
    )
    if pods:
        yield Fields("pods", namespace, is_selected, labels, Weight.INDIRECT, actions=NO_CREATION)


def _path(view: ClusterView, service: Subject, pods: list[Obj]) -> Iterator[Input]:
    """A kube-proxy or an EndpointSlice that is out of date sends requests to Pods that are gone."""
    yield Faults(service.address, weight=Weight.USED)
    yield from (Faults(f"pod/{key_of(pod)}", weight=Weight.USED) for pod in pods)
    present = {str(key_of(pod)) for pod in pods}
    service_key = str(service.key)
    is_stale = any(path.service == service_key and path.pod not in present for path in view.recent_traffic.paths)
    if any(part.kind == "kube-proxy" and not part.runs for part in view.parts.values()) and is_stale:
        yield from KUBE_PROXY
    for part in view.parts.values() if is_stale else ():
        if part.kind in ("kube-proxy", "controller-manager"):
            yield Faults(part.target, (*OUTAGES, DROP), Weight.USED)
        elif part.kind == "node":
            yield Faults(part.target, (*OUTAGES, PARTITION), Weight.USED)


def _impairments(callers: list[Obj]) -> Iterator[Faults]:
    """A slow or lossy link at a caller's end also affects its requests to a healthy Service."""
    targets = {target for pod in callers for target in (f"pod/{key_of(pod)}", f"node/{node_of(pod)}")}
    return (Faults(target, LINK_IMPAIRMENTS, Weight.USED) for target in sorted(targets))


def _calls(view: ClusterView, service: Subject, pods: list[Obj], text: str) -> Iterator[Input]:
    """A call to a name or a port that does not exist reaches no Service, so only its caller has a problem."""
    namespace = service.key.namespace
    yield from missing(["services"], namespace, text)
    yield Fields("services", namespace, lambda obj: is_quoted(key_of(obj).name, text), ROUTING, actions=NO_CREATION)
    called = frozenset(edge.target.removeprefix(SERVICE) for edge in calls_of(view, pods))
    for pod in pods[:1]:
        yield from of_hosts(pod, configuration_text(view, pod), called)
    yield from (_isolating(pod, "Egress")._replace(weight=Weight.USED) for pod in pods[:1])
    if any(request_examples.failed_lookup(view, service)):
        yield from of_dns(view, pods)
        for other in view.objects.all("services", namespace):
            if is_quoted(key_of(other).name, text):
                yield Faults(f"service/{key_of(other)}", ("dns-errors",))


def of_dns(view: ClusterView, clients: list[Obj]) -> Iterator[Fields | Faults]:
    """Yield what the lookups of these Pods depend on."""
    yield Fields("services", SYSTEM, named("kube-dns"), ROUTING, actions=NO_CREATION)
    yield COREFILE
    yield Faults(f"service/{SYSTEM}/kube-dns")
    if dns := view.objects.get("services", SYSTEM, "kube-dns"):
        servers = pods_of(view, dns)
        yield from of_backends(dns, servers, Weight.INDIRECT if servers else Weight.CITED)
        yield from (Faults(f"node/{node_of(pod)}", weight=Weight.USED) for pod in servers)
        yield from (_isolating(pod, "Ingress") for pod in servers[:1])
    yield from (_isolating(pod, "Egress") for pod in clients[:1])


def of_policies(view: ClusterView, pods: list[Obj], dropped_by: str) -> Iterator[Fields]:
    """Besides the policies that isolate a Pod, the policy or the label that allowed the connection can have changed."""
    for pod in _one_of_each(view, pods) if dropped_by else ():
        yield from (_isolating(pod, direction) for direction in ("Ingress", "Egress"))
        for label in re.findall(r"'([\w./-]+)'", str([each["spec"] for each in view.objects.all(POLICIES)])):
            pattern = f"{POD_LABELS}{re.escape(label)}$"
            yield fields(*source_of(view, pod), pattern, Weight.CITED)
            yield Fields("namespaces", "", named(key_of(pod).namespace), pattern, Weight.CITED, actions=NO_CREATION)


def _isolating(pod: Obj, direction: str) -> Fields:
    def applies(policy: Obj) -> bool:
        spec = policy["spec"]
        return direction in spec.get("policyTypes", ()) and matches(spec.get("podSelector") or {}, labels_of(pod))

    return Fields(POLICIES, key_of(pod).namespace, applies, r"^spec\.", Weight.CITED, is_obstacle=True)


def _upstream(view: ClusterView, target: str) -> list[str]:
    """Return a target and everything whose requests lead to it, each as `Kind/namespace/name`."""
    found = [target]
    for name in found:
        callers = {end for edge in view.recent_traffic.edges if edge.target == name for end in (edge.source, edge.via)}
        found += sorted(end for end in callers if end.count("/") == 2 and end not in found)
    return found


def _one_of_each(view: ClusterView, pods: list[Obj]) -> list[Obj]:
    """Return the newest Pod of each workload."""
    oldest_first = sorted(pods, key=lambda pod: pod["metadata"].get("creationTimestamp", ""))
    return list({key_of(source_of(view, pod)[1]): pod for pod in oldest_first}.values())
