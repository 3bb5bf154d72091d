"""Turns one step of an explanation into its inputs and the time at which its symptom began."""

import re
from collections.abc import Iterator
from contextlib import suppress
from math import inf

from core.analysis.incidents import pod_inputs, service_inputs
from core.analysis.incidents.call_inputs import of_call
from core.analysis.incidents.changes import Action, ChangeLog
from core.analysis.incidents.component_inputs import of_component
from core.analysis.incidents.deadlines import created, lacks_pods
from core.analysis.incidents.flood_inputs import of_flood
from core.analysis.incidents.inputs import (
    NO_CREATION,
    NO_FIELD,
    Faults,
    Fields,
    Input,
    Weight,
    fields,
    messages_of,
    missing,
    named,
)
from core.analysis.incidents.objects import JOBS, OWNER_RESOURCES, workload_of
from core.analysis.incidents.onsets import QUIET_SECONDS, Onset, Outages, is_healthy, unhealthy_since
from core.analysis.incidents.reference_inputs import of_clauses, of_references
from core.analysis.incidents.requests import SERVICE, incoming
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.inputs import started_at
from core.analysis.references.model import Kind
from core.analysis.why import dns, floods, saturation
from core.analysis.why.answer import Answer
from core.analysis.why.availability import active_instance
from core.analysis.why.endpoints import NO_ENDPOINT
from core.analysis.why.mismatches import broken_references
from core.analysis.why.request_paths import pods_of
from core.analysis.why.rollout import LOOPS
from core.analysis.why.slow_service import AUTOSCALERS
from core.analysis.why.subjects import MEMBER, Subject, UnknownSubject, address_of, part_at, subject_at
from core.analysis.why.target_port import REFUSES
from core.analysis.why.webhooks import without_lease
from core.journal.events import LeaseLost, QuorumChanged
from core.journal.traffic import is_troubled
from core.lib.impairments import ETCD, IMPAIRMENTS
from core.lib.kube.ingresses import INGRESSES
from core.lib.kube.objects import Obj, annotations_of, condition, is_deleting, is_true, key_of
from core.lib.kube.pods import container_statuses, is_mirror, node_of
from core.lib.kube.resources import WORKLOADS
from core.lib.kube.services import selects
from core.lib.kube.storage import CLAIMS, CLASSES
from core.lib.kube.webhooks import WEBHOOK_CONFIGURATIONS
from core.lib.kube.wellknown import IS_DEFAULT_CLASS


def inputs_of(view: ClusterView, subject: Subject, answer: Answer) -> Iterator[Input]:
    """Yield what the state of one subject depends on. Of the new objects around a Service, only the faulty one counts."""
    faulty = {
        clause.mismatch.field.resource for clause in answer.clauses if clause.mismatch and subject.kind == "services"
    }
    for each in _inputs(view, subject, answer):
        if isinstance(each, Fields) and faulty and not each.is_obstacle and each.resource not in faulty:
            yield each._replace(actions=each.actions & NO_CREATION)
        else:
            yield each


def _inputs(view: ClusterView, subject: Subject, answer: Answer | None) -> Iterator[Input]:
    if subject.obj and answer and answer.symptom is floods.OVERLOADED:
        yield from of_flood(view, subject)
        return
    if answer and answer.call:
        yield from of_call(view, answer.call)
    elif target := target_of(view, subject):
        yield from of_component(view, target)
    elif subject.obj and is_deleting(subject.obj):
        yield fields(subject.kind, subject.obj, NO_FIELD, Weight.CITED)._replace(actions=NO_CREATION)
        yield from missing(["namespaces"], "", subject.key.namespace)
    elif subject.kind == "pods" and answer:
        yield from pod_inputs.of_pod(view, subject.obj, answer)
        yield from service_inputs.of_client(view, subject.obj, messages_of(answer))
    elif subject.kind == "services":
        yield from service_inputs.of_service(view, subject, answer)
    elif subject.kind in WORKLOADS:
        yield from pod_inputs.of_workload(view, subject.kind, subject.obj, answer)
    elif subject.obj:
        yield from _references(view, subject)
    if answer:
        yield from _cited(view, subject, answer)
        yield from of_clauses(view, answer)


def target_of(view: ClusterView, subject: Subject) -> str:
    """Return the name of a node or a component as a fault's target, or an empty string for any other subject."""
    if subject.kind in (ETCD, MEMBER):
        return subject.address.partition("/")[2] or ETCD
    if subject.obj:
        return subject.address if subject.kind == "nodes" else ""
    part = part_at(view, subject.address)
    return active_instance(view, part).target if part else ""


def underlying_subject(view: ClusterView, subject: Subject) -> str:
    """Return the unready node of a Pod, or the workload that fails to create any Pod for a Service."""
    if subject.kind == "pods" and not is_mirror(subject.obj):
        node = view.objects.get("nodes", "", node_of(subject.obj))
        return f"node/{key_of(node)}" if node and not is_true(node, "Ready") else ""
    for resource in LOOPS if subject.kind == "services" and not pods_of(view, subject.obj) else ():
        for workload in view.objects.all(resource, subject.key.namespace):
            if selects(subject.obj, workload) and lacks_pods(workload):
                return address_of(resource, key_of(workload))
    return ""


def restarted_backends(view: ClusterView, subject: Subject, answer: Answer) -> list[str]:
    """Return the Pods of a Service that have just restarted. Its recent requests failed while they were down."""
    pods = filter(has_exited, pods_of(view, subject.obj) if subject.kind == "services" and not answer.because else ())
    starts = ((pod, view.age(started_at(pod, name))) for pod in pods for name in container_statuses(pod))
    return [f"pod/{key_of(pod)}" for pod, age in starts if age is not None and age < 2 * QUIET_SECONDS]


def overloaded_services(view: ClusterView, subject: Subject) -> list[str]:
    """Return the Services of a Pod that fails its probes because their requests have overloaded it."""
    if subject.kind != "pods" or not node_of(subject.obj) or not any(saturation.probe_clauses(view, subject.obj)):
        return []
    return [f"service/{key}" for key in services_of(view, subject.address)]


def services_of(view: ClusterView, subject: str) -> list[str]:
    """Return the keys of the Services that select a Pod or a workload, or the key of a Service itself."""
    with suppress(UnknownSubject):
        target = subject_at(view, subject)
        services = view.objects.all("services", target.key.namespace) if target.kind in ("pods", *WORKLOADS) else ()
        selecting = [str(key_of(service)) for service in services if selects(service, target.obj)]
        return [str(target.key)] if target.kind == "services" else selecting
    return []


def _cited(view: ClusterView, target: Subject, answer: Answer) -> Iterator[Input]:
    """Yield what the proofs of the clauses point at."""
    for subject, what, _ in (clause.evidence for clause in answer.clauses):
        word, _, rest = subject.partition("/")
        if word == "impair":
            yield Faults(rest, tuple(IMPAIRMENTS), Weight.USED)
        elif what == dns.PROOF:
            yield from service_inputs.of_dns(view, [target.obj] if target.kind == "pods" else pods_of(view, target.obj))
        elif what == "webhooks" and not target.obj:
            configuration = subject_at(view, subject)
            yield fields(configuration.kind, configuration.obj, "^webhooks", Weight.INDIRECT)
        elif target.kind != "services":
            continue
        elif word == "node":
            yield Faults(subject, weight=Weight.USED)
        elif subject == target.address and what.startswith("spec."):
            cited = fields(target.kind, target.obj, f"^{re.escape(what)}", Weight.CITED)
            # A port that was right when the Service was created is closed if its program moves to another.
            yield cited._replace(actions=NO_CREATION) if answer.symptom is REFUSES else cited
        elif word == "pod" and answer.symptom not in (NO_ENDPOINT, REFUSES):
            with suppress(UnknownSubject):
                neighbor = subject_at(view, subject).obj
                if not selects(target.obj, neighbor):
                    yield fields(*pod_inputs.source_of(view, neighbor), r"^spec\.")._replace(is_obstacle=True)


def _references(view: ClusterView, subject: Subject) -> Iterator[Input]:
    namespace, spec = subject.key.namespace, subject.obj.get("spec") or {}
    yield fields(subject.kind, subject.obj, r"ackend\." if subject.kind == INGRESSES else r"^spec\.")
    yield from of_references(
        view, (subject.kind, *subject.key), Kind.BACKEND, Kind.CLASS, Kind.STORAGE_CLASS, Kind.VOLUME
    )
    if subject.kind == INGRESSES and broken_references(view, subject.source, Kind.CLASS):
        yield fields(subject.kind, subject.obj, r"ingressClassName|ingress\.class", Weight.CITED)
    elif subject.kind in WEBHOOK_CONFIGURATIONS:
        yield fields(subject.kind, subject.obj, r"clientConfig\.service|failurePolicy")
        for service in filter(None, (each["clientConfig"].get("service") for each in subject.obj["webhooks"])):
            yield from missing(["services"], service["namespace"], service["name"])
    elif subject.kind == CLAIMS and "storageClassName" not in spec:
        yield Fields(CLASSES, "", _is_default_class, re.escape(IS_DEFAULT_CLASS), actions=NO_CREATION)
    elif subject.kind == AUTOSCALERS and (resource := OWNER_RESOURCES.get(spec["scaleTargetRef"]["kind"])):
        yield Fields(resource, namespace, named(spec["scaleTargetRef"]["name"]), r"\.resources", actions=NO_CREATION)


def _is_default_class(storage_class: Obj) -> bool:
    return annotations_of(storage_class).get(IS_DEFAULT_CLASS) == "true"


def onset_of(view: ClusterView, subject: Subject, outages: Outages, log: ChangeLog | None = None) -> Onset | None:
    """Return when the symptom of a subject began, or None if nothing records that."""
    log = log or ChangeLog(view)
    if subject.kind == "services" and any(map(is_troubled, incoming(view, str(subject.key)))):
        outage = outages.get(f"{SERVICE}{subject.key}")
        return outage and _request_onset(log, subject.obj, outage.onset)
    endpoints = view.objects.get("endpoints", *subject.key) if subject.kind == "services" else None
    if endpoints and not is_healthy("endpoints", endpoints):
        return unhealthy_since(view, "endpoints", endpoints)
    if subject.obj and is_deleting(subject.obj):
        return None
    if subject.kind == "pods" or subject.kind in LOOPS:
        return _workload_onset(view, log, subject)
    if subject.kind == JOBS and _has_succeeded_before(view, subject):
        return Onset(view.now)
    if subject.kind == "nodes" and not is_true(subject.obj, "Ready"):
        age = view.age((condition(subject.obj, "Ready") or {}).get("lastTransitionTime"))
        return None if age is None else Onset(view.now - age + 1)  # timestamps have whole seconds
    if not subject.obj and (part := part_at(view, subject.address)) and without_lease(view, part.kind):
        return Onset(view.now - view.journal(LeaseLost, most=1)[0].age, has_worked=False)
    if subject.kind in (ETCD, MEMBER) and not view.status["etcd"]["quorum"]:
        return next((Onset(view.now - past.age) for past in view.journal(QuorumChanged, most=1, has=False)), None)
    return None


def _request_onset(log: ChangeLog, service: Obj, onset: Onset) -> Onset:
    """If the first requests arrive during a fault, they do not show that a Service has never worked."""
    faults = () if onset.has_worked else (each for each in log.faults if each[0].action == Action.FAULT)
    is_disturbed = any(created(service) < fault.time <= onset.time < (ended or inf) for fault, ended in faults)
    return onset._replace(has_worked=True) if is_disturbed else onset


def _workload_onset(view: ClusterView, log: ChangeLog, subject: Subject) -> Onset:
    is_pod = subject.kind == "pods"
    changes = log.times if is_pod and has_exited(subject.obj) and not is_mirror(subject.obj) else None
    own = unhealthy_since(view, "pods", subject.obj, changes) if is_pod else Onset(view.now)
    resource, owner = workload_of(view.objects, subject.kind, subject.obj)
    if resource not in LOOPS:
        return own._replace(has_worked=own.has_worked or _has_succeeded_before(view, subject))
    whole = unhealthy_since(view, resource, owner, changes)
    return Onset(own.time, whole.has_worked, whole.time)


def has_exited(pod: Obj) -> bool:
    """Return whether one of a Pod's containers has failed or has been restarted."""
    statuses = container_statuses(pod).values()
    return any(
        each.get("lastState") or each.get("state", {}).get("terminated", {}).get("exitCode") for each in statuses
    )


def _has_succeeded_before(view: ClusterView, subject: Subject) -> bool:
    """Return whether a Pod or a Job belongs to a CronJob that has had a successful run."""
    _, owner = workload_of(view.objects, subject.kind, subject.obj, ("pods", JOBS))
    return "lastSuccessfulTime" in owner.get("status", {})
