"""Notices about liveness probes whose command the runtime cannot start. Only a check on the node shows that."""

import re
from collections.abc import Iterator
from typing import NamedTuple

from core.analysis.readmodel.isolation import isolating
from core.analysis.references.model import Field
from core.analysis.why import probes
from core.analysis.why.answer import Evidence
from core.analysis.why.containers import ContainerReport, reported
from core.analysis.why.log_lines import EXEC_WRAPPING
from core.analysis.why.mismatches import editable_field, path_text
from core.analysis.why.notices.model import Notice, NoticeKind
from core.analysis.why.subjects import Subject, address_of
from core.analysis.why.view import View
from core.kubernetes.kubelet.prober import LIVENESS, state_of
from core.lib.kube import unreadable
from core.lib.kube.events import about, happened_at
from core.lib.kube.objects import Key, Obj, is_deleting, key_of
from core.lib.kube.pods import container_statuses, containers_of, is_mirror, node_of
from core.lib.language import marked

NEVER_STARTS = marked("The {kind} probe of container {name} ({action}) never runs, so it causes no restart: {reason}")
ERRORED = re.compile(rf"Liveness\sprobe\serrored.*?({EXEC_WRAPPING.pattern}.*)")
EVENT_SECONDS = 360  # within which a repeated Event is updated, even if the kubelet limits their rate


class FailedStart(NamedTuple):
    """A container whose liveness probe could not start at its latest check, and the runtime's error."""

    pod: Key
    container: str
    message: str


def unstarted_probes(view: View) -> Iterator[Notice]:
    """Yield one notice for each container of a workload. The kubelet discards such an error."""
    seen: set[Field] = set()
    for start in failed_starts(view):
        pod = Subject(address_of("pods", start.pod), "pods", obj=view.find("pods", *start.pod))
        container = next(each for each in reported(pod.obj) if each.name == start.container)
        field = editable_field(view, pod.field_at(*container.path, "livenessProbe", "exec", "command"))
        if field in seen:
            continue
        seen.add(field)
        panel = address_of(field.resource, Key(field.namespace, field.name))
        clause = next(probes.clauses(view, pod, container, None, LIVENESS, start.message, NEVER_STARTS))
        clause = clause._replace(evidence=Evidence(panel, path_text(field.path)))
        yield Notice(NoticeKind.UNSTARTED_PROBE, panel, clause)


@isolating
def failed_starts(view: View) -> list[FailedStart]:
    """Return what the notices depend on besides objects. A node's disk is read only if an Event points to it."""
    pods = {pod["metadata"].get("uid"): pod for pod in unreadable.select(_has_exec_probe, view.objects.all("pods"))}
    starts: set[FailedStart] = set()
    for event in view.objects.all("events") if pods else ():
        pod = pods.get(about(event).get("uid"))
        if pod and (error := ERRORED.search(event.get("message", ""))):
            names = (each.name for each in reported(pod) if _still_fails(view, pod, each, event))
            starts.update(FailedStart(key_of(pod), name, error[1]) for name in names)
    return sorted(starts)


def _has_exec_probe(pod: Obj) -> bool:
    has_probe = any("exec" in (each.get("livenessProbe") or ()) for each in containers_of(pod["spec"]))
    return has_probe and not is_deleting(pod) and not is_mirror(pod)


def _still_fails(view: View, pod: Obj, container: ContainerReport, event: Obj) -> bool:
    """An Event outlasts its cause, such as a script that is written late. The past has only the Event."""
    if not container.started_at or not about(event).get("fieldPath", "").endswith(f"{{{container.name}}}"):
        return False
    if view.is_past:
        return view.now - happened_at(event) < EVENT_SECONDS
    record = view.disk(node_of(pod)).containers.get(_container_id(pod, container.name))
    state = state_of(record, LIVENESS, container.spec["livenessProbe"]) if record else None
    if state is None or not state.history:
        return False
    return state.history[-1].is_discarded and bool(EXEC_WRAPPING.search(state.message))


def _container_id(pod: Obj, name: str) -> str:
    return str(container_statuses(pod)[name].get("containerID", "")).rpartition("/")[2]
