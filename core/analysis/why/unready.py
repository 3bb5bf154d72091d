"""Pod not ready: the Pod is scheduled, but its containers have not all started or passed their probes."""

from core.analysis.why import impairments, saturation, slow_start
from core.analysis.why.answer import Answer, Clause, Next, Verdict, answer, fails, waits
from core.analysis.why.kubelets import look_of, then, waits_of
from core.analysis.why.spoken import quoted, some
from core.analysis.why.subjects import Thing, address_of
from core.analysis.why.symptoms import NOT_READY, Symptom, in_status
from core.analysis.why.unknown_image import port_assumption
from core.analysis.why.view import View
from core.kubernetes.kubelet import prober
from core.kubernetes.kubelet.pod.context import ContainerInfo, SyncContext
from core.kubernetes.kubelet.pod.rules.attachment import wait_for_attach
from core.kubernetes.kubelet.pod.rules.probes import health
from core.kubernetes.kubelet.pod.rules.sandbox import sandbox_error
from core.kubernetes.kubelet.pod.rules.volumes import missing_volume
from core.kubernetes.kubelet.prober import READINESS, STARTUP
from core.lib.kube.events import newest_about
from core.lib.kube.objects import Key, is_deleting, is_true
from core.lib.kube.pods import is_finished, is_ready, node_of
from core.lib.kube.podsummary import RUNNING, summary
from core.lib.kube.secret_values import SecretValues
from core.lib.kube.storage import CLAIMS, claims_of, is_bound
from core.lib.language import marked, retold, tr, trc
from core.lib.language.durations import span
from core.linux.kernel.errors import Errno
from core.linux.kernel.interfaces import TCP

PLAN = marked("its kubelet’s plan")
SHORT = {
    # what a failed look of a probe says at its end → the same in a few words
    "connection refused": marked("connection refused"),
    "awaiting headers)": marked("timed out"),
    "i/o timeout": marked("timed out"),
    "deadline exceeded": marked("timed out"),
}


def why(view: View, pod: Thing) -> Answer | None:
    """A probe that fails, a gate that is closed, or what its kubelet has come to."""
    if not node_of(pod.obj) or is_finished(pod.obj) or is_deleting(pod.obj) or is_ready(pod.obj):
        return None
    word, sync = summary(pod.obj).word, look_of(view, pod.obj)
    symptom = NOT_READY if word == RUNNING else in_status(word)
    if found := partly_finished(pod, symptom):
        return found
    if sync is None:
        return remembered(view, pod, symptom)
    return (
        probed(view, pod, sync, symptom)
        or stored(pod, sync, symptom)
        or gated(pod, symptom)
        or made(pod, sync, symptom)
    )


def partly_finished(pod: Thing, symptom: Symptom) -> Answer | None:
    """Explain a Pod in which one container has succeeded and will not restart, while others still run."""
    policy = pod.obj["spec"].get("restartPolicy", "Always")
    statuses = (pod.obj.get("status") or {}).get("containerStatuses") or ()
    states = {each["name"]: each.get("state") or {} for each in statuses}
    finished = [name for name, state in states.items() if (state.get("terminated") or {}).get("exitCode") == 0]
    running = [name for name, state in states.items() if "running" in state]
    if policy == "Always" or not finished or not running:
        return None
    text = tr(
        "Container {name} has exited, but the Pod keeps running because of {others}",
        name=finished[0],
        others=some(running),
    )
    return answer(symptom, waits(text, pod.address, "status.containerStatuses"))


def remembered(view: View, pod: Thing, symptom: Symptom) -> Answer | None:
    """Of the past there is no plan of its kubelet, but what it complained of then."""
    events = newest_about(view.objects.all("events", pod.key.namespace), "Pod", pod.key.name)
    last = next((event for event in events if event.get("type") == "Warning" and event.get("message")), None)
    if last is None:
        return None
    text = tr("The kubelet's latest warning: {message}", message=last["message"].rstrip("."))
    return answer(symptom, fails(text, pod.address, tr("the Event {reason}", reason=last.get("reason", ""))))


def probed(view: View, pod: Thing, sync: SyncContext, symptom: Symptom) -> Answer | None:
    """A container runs, and its startup or readiness probe has not been content yet."""
    for info in sync.containers:
        for kind, verdict in health(sync, info).verdicts:
            if kind not in (STARTUP, READINESS) or verdict.success:
                continue
            again = tr("the {kind} probe runs again", kind=kind)
            step = Next(again, verdict.next_at(sync.now) - sync.now, f"component/kubelet/{sync.node}")
            if verdict.failed_at is None:
                text = tr("The {kind} probe of container {name} has not run yet", kind=kind, name=info.name)
                return answer(symptom, waits(text, pod.address, tr(PLAN)), then=(step,))
            found = verdict.message
            short = next((tr(words) for end, words in SHORT.items() if end in found), quoted(found))
            text = tr(
                "The {kind} probe of container {name} is failing: {reason}", kind=kind, name=info.name, reason=short
            )
            clauses = (
                fails(text, pod.address, tr("the Event {reason}", reason="Unhealthy")),
                *unanswered(view, pod, sync, info, kind),
                *impairments.of_pod(view, str(pod.key)),
                *(saturation.probe_clauses(view, pod.obj) if any(end in found for end in SHORT) else ()),
            )
            return answer(symptom, *clauses, then=(step,))
    return None


def unanswered(view: View, pod: Thing, sync: SyncContext, info: ContainerInfo, kind: str) -> tuple[Clause, ...]:
    """What the process does instead of answering the probe."""
    record, probe = info.record, info.spec[f"{kind}Probe"]
    if record is None or record.started_at is None or record.task is None or "exec" in probe:
        return ()
    shown = f"container/{pod.key}/{info.name}", trc("a proof", "its process")
    action = next(probe[way] for way in prober.HANDLER_TYPES if way in probe)
    if action.get("host"):
        return ()
    tasks = (each.record.task for each in sync.containers if each.record is not None and each.record.task is not None)
    listeners = [each for task in tasks for each in task.listeners if each.protocol == TCP]
    number = prober.port_of(info.spec, action)
    if not isinstance(number, int) or not any(each.accepts(number) for each in listeners):
        if ports := some([str(one) for one in sorted({each.port for each in listeners if each.port})]):
            ports = SecretValues(view.versions).masked(pod.obj, ports)
            text = tr("Nothing is listening on port {port}; the container listens on {ports}", port=number, ports=ports)
        else:
            text = tr("Nothing is listening on port {port}; the container has no open ports", port=number)
        return (
            fails(text, *shown),
            *slow_start.clauses(pod, record, sync.now, Verdict.WAITS),
            *port_assumption(pod.obj),
        )
    if record.task.refusal == Errno.ECONNREFUSED:
        age = span(sync.now - record.started_at)
        return (waits(tr("Its process has been running for {span} and is still starting up", span=age), *shown),)
    return (fails(tr("Its process is running but has stopped responding"), *shown),) if record.task.refusal else ()


def stored(pod: Thing, sync: SyncContext, symptom: Symptom) -> Answer | None:
    """Its volumes come first."""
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
        return answer(symptom, waits(text, address, "status"), because=address)
    if missing := missing_volume(pod.obj, sync.find):
        text = tr(
            "{subject} cannot start because a volume cannot be mounted: {message}",
            subject=pod.first,
            message=missing.rpartition(" : ")[2],
        )
        due = next((wait.until for wait in waits_of(sync) if wait.until), sync.now)
        again = Next(tr("the kubelet retries the mount"), max(0.0, due - sync.now), f"component/kubelet/{sync.node}")
        return answer(symptom, fails(text, pod.address, "spec.volumes"), then=again)
    return None


def gated(pod: Thing, symptom: Symptom) -> Answer | None:
    """Somebody outside has a say in whether it is ready."""
    gates = [gate["conditionType"] for gate in pod.obj["spec"].get("readinessGates") or ()]
    closed = [gate for gate in gates if not is_true(pod.obj, gate)]
    if not closed or not is_true(pod.obj, "ContainersReady"):
        return None
    text = tr("Its containers are ready, but these readiness gates are not True yet: {gates}", gates=some(closed))
    return answer(symptom, waits(text, pod.address, "spec.readinessGates"))


def made(pod: Thing, sync: SyncContext, symptom: Symptom) -> Answer:
    """Its kubelet is at it: what it waits for, or that something cannot be made."""
    if error := sandbox_error(sync):
        text = tr("The container runtime cannot create the Pod's sandbox: {reason}", reason=quoted(error))
        return answer(symptom, fails(text, pod.address, "spec"))
    pending = waits_of(sync)
    refused = next((wait for wait in pending if wait.reason), None)
    if refused is not None:
        reason = quoted(refused.message) if refused.message else retold(refused.why)
        text = tr("Container {name} cannot be created: {reason}", name=refused.container, reason=reason)
        again = tuple(then(sync, refused, tr("the kubelet retries")))
        return answer(symptom, fails(text, pod.address, "status.containerStatuses"), then=again)
    if not pending:
        return answer(
            symptom,
            waits(
                tr("The kubelet on {node} is starting {object}", node=sync.node, object=pod.it), pod.address, tr(PLAN)
            ),
        )
    text = tr(
        "The kubelet on {node} is starting {object}: {what}",
        node=sync.node,
        object=pod.it,
        what=retold(pending[0].why),
    )
    return answer(
        symptom,
        waits(text, pod.address, tr(PLAN)),
        then=then(sync, pending[0], tr("the kubelet continues with the next step")),
    )
