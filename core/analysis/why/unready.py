"""Pod not ready: the Pod is scheduled, but its containers have not all started or passed their probes."""

from core.analysis.references.model import Kind
from core.analysis.why import exits, impairments, probes, saturation, slow_start, unusable_probes, volume_items
from core.analysis.why.addresses import without_address
from core.analysis.why.answer import Answer, Clause, Next, Verdict, answer, fails, waits
from core.analysis.why.containers import ContainerReport, reported
from core.analysis.why.corrections.containers import as_sidecar, with_numeric_user, with_sidecar
from core.analysis.why.formatting import quoted, short_list
from core.analysis.why.kubelets import after_wait, sync_context_of, waits_of
from core.analysis.why.log_lines import last_line
from core.analysis.why.mismatches import broken_references, editable_field, reference_clause, with_field, with_reference
from core.analysis.why.subjects import Subject, address_of
from core.analysis.why.symptoms import NOT_READY, Symptom, in_status
from core.analysis.why.view import View
from core.kubernetes.kubelet.pod.actions import Wait
from core.kubernetes.kubelet.pod.context import ContainerInfo, SyncContext
from core.kubernetes.kubelet.pod.rules.attachment import wait_for_attach
from core.kubernetes.kubelet.pod.rules.probes import health
from core.kubernetes.kubelet.pod.rules.sandbox import sandbox_error
from core.kubernetes.kubelet.pod.rules.volumes import missing_volume
from core.kubernetes.kubelet.prober import READINESS, STARTUP
from core.lib.kube.events import newest_about
from core.lib.kube.objects import Key, is_deleting, is_true
from core.lib.kube.pods import is_finished, is_ready, node_of, serving_containers
from core.lib.kube.podsummary import RUNNING, summary
from core.lib.kube.storage import CLAIMS, claims_of, is_bound
from core.lib.language import marked, tr, translate_noted, trc
from core.lib.language.durations import span
from core.linux.kernel.errors import Errno

PLAN = marked("its kubelet’s plan")
OUTLIVED = marked("Container {name} has exited, but the Pod keeps running because of {others}")
INIT_SECONDS = 30  # after which an init container gets advice


def why(view: View, pod: Subject) -> Answer | None:
    """Explain a failing probe, a missing volume, an init container, a readiness gate, or the kubelet's current step."""
    if not node_of(pod.obj) or is_finished(pod.obj) or is_deleting(pod.obj) or is_ready(pod.obj):
        return None
    word, sync = summary(pod.obj).word, sync_context_of(view, pod.obj)
    symptom = NOT_READY if word == RUNNING else in_status(word)
    if found := partly_finished(view, pod, symptom):
        return found
    has_address = sync.sandbox and sync.sandbox.stopped_at is None if sync else pod.obj["status"].get("podIP")
    if not has_address and (found := without_address(view, pod, latest_warning(view, pod, symptom))):
        return found
    if sync is None:
        return latest_warning(view, pod, symptom)
    return (
        failing_probe(view, pod, sync, symptom)
        or unavailable_volume(view, pod, sync, symptom)
        or initializing(view, pod, sync, symptom)
        or gated(pod, symptom)
        or kubelet_progress(view, pod, sync, symptom)
    )


def partly_finished(view: View, pod: Subject, symptom: Symptom) -> Answer | None:
    """Explain a Pod in which one container has succeeded and will not restart, while others still run."""
    policy = pod.obj["spec"].get("restartPolicy", "Always")
    statuses = (pod.obj.get("status") or {}).get("containerStatuses") or ()
    states = {each["name"]: each.get("state") or {} for each in statuses}
    finished = [name for name, state in states.items() if (state.get("terminated") or {}).get("exitCode") == 0]
    running = [name for name, state in states.items() if "running" in state]
    if policy == "Always" or not finished or not running:
        return None
    text = tr(OUTLIVED, name=finished[0], others=short_list(running))
    advice = tr("If {name} is a sidecar, move it to initContainers with restartPolicy: Always.", name=running[0])
    clause, field = waits(text, pod.address, "status.containerStatuses"), pod.field_at("spec", "containers")
    return answer(symptom, with_sidecar(view, with_field(view, clause, field, "", "", advice), pod, running))


def latest_warning(view: View, pod: Subject, symptom: Symptom, reason: str = "") -> Answer | None:
    """Quote the latest warning, where the kubelet's plan does not explain a Pod. It must have `reason`, if given."""
    events = newest_about(view.objects.all("events", pod.key.namespace), "Pod", pod.key.name)
    last = next((event for event in events if event.get("type") == "Warning" and event.get("message")), None)
    if last is None or reason not in ("", last.get("reason")):
        return None
    message = view.secrets.masked_output(pod.obj, last["message"].rstrip("."))
    text = tr("The kubelet's latest warning: {message}", message=message)
    warning = fails(text, pod.address, tr("the Event {reason}", reason=last.get("reason", "")), message=message)
    return answer(symptom, _with_setting(view, pod, warning))


def failing_probe(view: View, pod: Subject, sync: SyncContext, symptom: Symptom) -> Answer | None:
    """Explain a running container whose startup or readiness probe has not succeeded."""
    return next(filter(None, (probe_of(view, pod, sync, info, symptom) for info in sync.containers)), None)


def probe_of(view: View, pod: Subject, sync: SyncContext, info: ContainerInfo, symptom: Symptom) -> Answer | None:
    """Explain the startup or readiness probe of one container, if that has not succeeded."""
    for kind, verdict in health(sync, info).verdicts:
        if kind not in (STARTUP, READINESS) or verdict.success:
            continue
        again = tr("the {kind} probe runs again", kind=kind)
        step = Next(again, verdict.next_at(sync.now) - sync.now, f"component/kubelet/{sync.node}")
        if unusable := unusable_probes.clause(view, pod, _container(pod, info.name), kind):
            text = tr("The {kind} probe of container {name} can never succeed", kind=kind, name=info.name)
            probe = pod.field_at(*_container(pod, info.name).path, f"{kind}Probe")
            return answer(symptom, fails(text, pod.address, "spec.containers", fields=[probe]), unusable, then=(step,))
        if verdict.failed_at is None:
            text = tr("The {kind} probe of container {name} has not run yet", kind=kind, name=info.name)
            probe = pod.field_at(*_container(pod, info.name).path, f"{kind}Probe")
            return answer(symptom, waits(text, pod.address, tr(PLAN), fields=[probe]), then=(step,))
        found, container = verdict.message, _container(pod, info.name)
        first, *others = probes.clauses(view, pod, container, info.record, kind, found, probes.FAILING)
        clauses = (
            first,
            *others,
            *slow_start.clauses(pod, info.record, sync.now, Verdict.WAITS),
            *(() if others or first.mismatch else unanswered(pod, sync, info)),
            *impairments.of_pod(view, str(pod.key)),
            *(saturation.probe_clauses(view, pod.obj) if any(end in found for end in probes.SHORT) else ()),
        )
        return answer(symptom, *clauses, then=(step,))
    return None


def unanswered(pod: Subject, sync: SyncContext, info: ContainerInfo) -> tuple[Clause, ...]:
    """Return why a process does not respond on its open port."""
    record, shown = info.record, (f"container/{pod.key}/{info.name}", trc("a proof", "its process"))
    if record is None or record.started_at is None or record.task is None:
        return ()
    if record.task.refusal == Errno.ECONNREFUSED:
        age = span(sync.now - record.started_at)
        return (waits(tr("Its process has been running for {span} and is still starting up", span=age), *shown),)
    return (fails(tr("Its process is running but has stopped responding"), *shown),) if record.task.refusal else ()


def unavailable_volume(view: View, pod: Subject, sync: SyncContext, symptom: Symptom) -> Answer | None:
    """Explain a volume that is not attached, or that cannot be mounted."""
    if sync.sandbox is not None:
        return None
    if any(wait_for_attach(sync)):
        found = {name: sync.find(CLAIMS, name) for name in claims_of(pod.obj).values()}
        name = min(found, key=lambda name: (claim := found[name]) is not None and is_bound(claim))
        address = address_of(CLAIMS, Key(pod.key.namespace, name))
        text = tr(
            "{subject} cannot start until the volume of its claim {claim} is attached and mounted",
            subject=pod.first,
            claim=name,
        )
        strategy = editable_field(view, pod.field_at())._replace(path=("spec", "strategy"))  # an old Pod can hold it
        waiting = waits(text, address, "status", fields=[pod.field_at("spec", "volumes"), strategy])
        return answer(symptom, waiting, because=address)
    if missing := missing_volume(pod.obj, sync.find):
        text = tr(
            "{subject} cannot start because a volume cannot be mounted: {message}",
            subject=pod.first,
            message=missing.rpartition(" : ")[2],
        )
        after = next((max(0.0, wait.until - sync.now) for wait in waits_of(sync) if wait.until), None)
        again = Next(tr("the kubelet retries the mount"), after or None, f"component/kubelet/{sync.node}")
        failure = _with_setting(view, pod, fails(text, pod.address, "spec.volumes", message=missing))
        return answer(symptom, failure, *_other_missing(view, pod, failure), then=again)
    return None


def initializing(view: View, pod: Subject, sync: SyncContext, symptom: Symptom) -> Answer | None:
    """Explain an init container that is still running."""
    serving = serving_containers(pod.obj["spec"])
    container = next((each for each in reported(pod.obj) if each.started_at and each.spec not in serving), None)
    if container is None or (record := sync.container(container.name).record) is None:
        return None
    text = tr("Init container {name} has not finished, so the other containers cannot start", name=container.name)
    command = waits(container.command_sentence, pod.address, "command", fields=[pod.field_at(*container.path)])
    if (view.age(container.started_at) or 0.0) > INIT_SECONDS:
        advice = tr("Provide what the init container waits for, or correct its command so that it ends.")
        command = with_field(view, command, pod.field_at(*container.command_path), container.command, "", advice)
        command = as_sidecar(command, pod, container) if record.task and record.task.listeners else command
    lines = last_line(view, view.disk(sync.node), record, finds_error=True)
    return answer(symptom, waits(text, pod.address, "status.initContainerStatuses"), command, *lines)


def _container(pod: Subject, name: str) -> ContainerReport:
    """Return the container with this name, or else the first."""
    return min(reported(pod.obj), key=lambda each: each.name != name)


def _with_setting(view: View, pod: Subject, failure: Clause, name: str = "") -> Clause:
    """Add the field that the kubelet's message is about. `name` is that of the container, if it is known."""
    container, message = _container(pod, name), failure.message
    if "runAsNonRoot" in message or "non-root policy" in message:
        advice = tr("Set runAsUser to a number other than 0, and use an image that works without root.")
        failure = failure._replace(fields=(pod.field_at(*container.path),))
        field = exits.security_field(pod, container, "runAsNonRoot")
        return with_numeric_user(with_field(view, failure, field, "true", message, advice), pod, container)
    volumes = enumerate(pod.obj["spec"].get("volumes") or ())
    volume = next(
        (pod.field_at("spec", "volumes", i) for i, each in volumes if f'volume "{each["name"]}"' in message), None
    )
    for reference in broken_references(view, pod.source, Kind.MOUNT if volume else Kind.VARIABLE):
        if (reference.missing.name if reference.missing else reference.desired) in message:
            if (
                volume
                and not reference.missing
                and (listed := volume_items.clause(view, pod, failure, volume, reference))
            ):
                return listed
            return with_reference(view, failure, reference._replace(source=volume or reference.source))
    failure = exits.with_small_limit(view, pod, container, failure)
    if failure.mismatch or not volume:
        return failure
    advice = tr("Correct the volume, or use another type of volume.")
    if "hostPath type check" in message:
        advice = tr("Correct the hostPath's path or type. DirectoryOrCreate and FileOrCreate create a missing path.")
    return with_field(view, failure, volume, "", message, advice)


def _other_missing(view: View, pod: Subject, failure: Clause) -> list[Clause]:
    """The kubelet's message names only the first missing ConfigMap or Secret."""
    references = broken_references(view, pod.source, Kind.MOUNT, Kind.VARIABLE)
    missing = {each.missing.address: each for each in references if each.missing}
    return [reference_clause(view, each) for address, each in missing.items() if address not in failure.cited]


def gated(pod: Subject, symptom: Symptom) -> Answer | None:
    """Name the readiness gates that are not True."""
    gates = [gate["conditionType"] for gate in pod.obj["spec"].get("readinessGates") or ()]
    closed = [gate for gate in gates if not is_true(pod.obj, gate)]
    if not closed or not is_true(pod.obj, "ContainersReady"):
        return None
    text = tr("Its containers are ready, but these readiness gates are not True yet: {gates}", gates=short_list(closed))
    return answer(symptom, waits(text, pod.address, "spec.readinessGates"))


def kubelet_progress(view: View, pod: Subject, sync: SyncContext, symptom: Symptom) -> Answer:
    """Explain what the kubelet waits for, or what it cannot create."""
    if error := sandbox_error(sync):
        text = tr("The container runtime cannot create the Pod's sandbox: {reason}", reason=quoted(error))
        return answer(symptom, _with_setting(view, pod, fails(text, pod.address, "spec", message=error)))
    pending = waits_of(sync)
    refused = next((wait for wait in pending if wait.reason), None)
    if refused is not None:
        return not_created(view, pod, sync, refused, symptom)
    if sync.sandbox is None and (unmounted := latest_warning(view, pod, symptom, "FailedMount")):
        return unmounted
    names = {"node": sync.node, "object": pod.it}
    if not pending:
        return answer(symptom, waits(tr("The kubelet on {node} is starting {object}", **names), pod.address, tr(PLAN)))
    text = tr("The kubelet on {node} is starting {object}: {what}", what=translate_noted(pending[0].why), **names)
    later = after_wait(sync, pending[0], tr("the kubelet continues with the next step"))
    return answer(symptom, waits(text, pod.address, tr(PLAN)), then=later)


def not_created(view: View, pod: Subject, sync: SyncContext, refused: Wait, symptom: Symptom) -> Answer:
    """Explain why the kubelet cannot create a container."""
    message = refused.message.partition(" (pod: ")[0]
    message = view.secrets.masked_output(pod.obj, message) if "SubPath" in message else message
    reason = quoted(message) if message else translate_noted(refused.why)
    text = tr("Container {name} cannot be created: {reason}", name=refused.container, reason=reason)
    again = tuple(after_wait(sync, refused, tr("the kubelet retries")))
    failure = fails(text, pod.address, "status.containerStatuses", message=message)
    failure = _with_setting(view, pod, failure, refused.container)
    return answer(symptom, failure, *_other_missing(view, pod, failure), then=again)
