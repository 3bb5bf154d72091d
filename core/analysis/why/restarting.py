"""Container restarting: a container exited, was killed or could not start, and whether the kubelet restarts it."""

import re
from collections.abc import Iterator
from dataclasses import replace
from itertools import islice

from core.analysis.gaps.workloads import LOOPS
from core.analysis.why import exits, floods, probes, slow_start
from core.analysis.why.answer import Answer, Clause, Next, Verdict, answer, fails, holds
from core.analysis.why.containers import ContainerReport, reported
from core.analysis.why.corrections.commands import with_action
from core.analysis.why.exit_status import ended, last_record, with_full_node
from core.analysis.why.formatting import capitalized, quoted
from core.analysis.why.held_work import controller_unavailability
from core.analysis.why.kubelets import after_wait, sync_context_of, wait_for
from core.analysis.why.log_lines import EXEC_WRAPPING, last_line
from core.analysis.why.manual_writes import binding_clauses
from core.analysis.why.mismatches import CORRECT_COMMAND, with_field
from core.analysis.why.saturation import probe_clauses
from core.analysis.why.subjects import Subject
from core.analysis.why.symptoms import Symptom, in_status
from core.analysis.why.unknown_image import assumptions
from core.analysis.why.view import View
from core.journal.events import Intervened
from core.journal.sentences import sentence
from core.kubernetes.kubelet import prober
from core.kubernetes.kubelet.backoff import MAX_BACKOFF, RESET_AFTER
from core.kubernetes.kubelet.pod.context import SyncContext, restart_policy
from core.kubernetes.kubelet.pod.rules.probes import PROBE_KILLED
from core.kubernetes.kubelet.pod.rules.restart import should_restart
from core.kubernetes.kubelet.pod.rules.stop import KILLING
from core.kubernetes.runtime.records import Container
from core.lib.kube.events import COMBINED, about, happened_at, newest_about
from core.lib.kube.objects import Obj, controller_of
from core.lib.kube.pods import is_finished, is_mirror, is_ready, serving_containers
from core.lib.kube.podsummary import RUNNING, summary
from core.lib.language import marked, tr, trc
from core.lib.language.durations import span
from core.linux.kernel.errors import Signal
from core.linux.kernel.processes import OOM_KILLED

RESTARTED = Symptom(marked("Why was it restarted?"), marked("{subject} was restarted"))
PROBED = re.compile(PROBE_KILLED.format(name=r"(\S+)", kind=r"(\w+)", restarted=""), re.IGNORECASE)
UNHEALTHY = re.compile(r"(Liveness|Startup) probe failed")
HOOK_ACTION = re.compile(r"""(?<=^command ').*(?='\sexited\swith\s)|(?<=^Get ")[^"]*""")
REPEATED_OUTPUT = ', message: "'  # after this, the kubelet's Event has a hook's output a second time
SAME_TIME = 2.0  # seconds between a fault and the exit that it causes
LOOP_RESTARTS = 2  # after which a container that runs again counts as being in a crash loop
RECOVERY_SECONDS = 30  # by which a container must outlast its previous run to count as recovered
SIGNALED = 128  # higher exit codes come from a signal


def why(view: View, pod: Subject) -> Answer | None:
    """Explain a failed Pod, or else the first container that is failing or was restarted recently."""
    if is_finished(pod.obj) and (failed := _failure(view, pod)):
        later = tr("this Pod will not run again; its controller, if it has one, creates a replacement")
        loop = LOOPS.get((controller_of(pod.obj) or {}).get("kind", ""))
        if loop and controller_unavailability(view, loop):
            later = tr("this Pod will not run again, and its controller cannot replace it now")
        return answer(
            in_status(summary(pod.obj).word),
            _with_eviction_limit(view, pod, failed),
            *binding_clauses(view, pod.obj),
            then=Next(later, None, pod.address),
        )
    containers = [each for each in reported(pod.obj) if _has_exit(view, pod.obj, each)]
    failing = [each for each in containers if is_failing(view, pod.obj, each)]
    recent = [each for each in containers if is_ready(pod.obj) or not _has_recovered(view, each)]
    found = next((explain(view, pod, each) for each in failing or recent), None)
    if found and floods.has_filled_memory(view, pod):
        return replace(found, clauses=(), because=floods.DNS)
    return found


def is_failing(view: View, pod: Obj, container: ContainerReport) -> bool:
    """Return whether a container is down after an exit, or only runs between two exits."""
    is_down = bool(container.ended or container.waiting)
    return _has_exit(view, pod, container) and (is_down or is_in_crash_loop(view, container))


def explain(view: View, pod: Subject, container: ContainerReport) -> Answer:
    """Explain the last exit of a container."""
    word = summary(pod.obj).word
    is_down = container.ended or container.waiting
    symptom = in_status(word) if is_down and word != RUNNING else RESTARTED
    clauses = list(exit_clauses(view, pod, container))
    if not is_failing(view, pod.obj, container):
        clauses = [each._replace(verdict=Verdict.HOLDS) for each in clauses]
    elif container.exits_repeatedly and not is_finished(pod.obj):
        symptom = symptom._replace(statement=marked("{subject} keeps restarting"))
    elif container.has_completed_once and _always_restarts(pod.obj, container):
        clauses = [each._replace(verdict=Verdict.WAITS) if each.verdict == Verdict.FAILS else each for each in clauses]
    later = upcoming(sync_context_of(view, pod.obj), pod, container)
    return answer(symptom, *clauses, *assumptions(pod.obj), then=later)


def was_killed(view: View, pod: Subject, container: ContainerReport) -> bool:
    """Return whether the kubelet ended a container's last run because of a probe."""
    end = view.now - (view.age(container.last_end.get("finishedAt")) or 0.0)
    return any(_failed_probes(view, pod, container, last_record(view, pod, container), end))


def is_in_crash_loop(view: View, container: ContainerReport) -> bool:
    """Return whether a running container has exited repeatedly, and has not outlasted its previous run yet."""
    is_repeated = container.restarts >= LOOP_RESTARTS and not container.was_ended_by_reboot
    return bool(container.started_at) and is_repeated and not _has_recovered(view, container)


def _has_recovered(view: View, container: ContainerReport) -> bool:
    started, finished = (view.age(container.last_end.get(key)) or 0.0 for key in ("startedAt", "finishedAt"))
    previous = started - finished if 0 < started - finished < RESET_AFTER else 0.0
    return (view.age(container.started_at) or 0.0) > previous + RECOVERY_SECONDS


def _has_exit(view: View, pod: Obj, container: ContainerReport) -> bool:
    """Return whether a container's last exit needs an explanation."""
    if not container.last_end or container.waiting.get("reason", "").startswith("CreateContainer"):
        return False
    if container.ended:
        return bool(container.ended.get("exitCode")) or _always_restarts(pod, container)
    return bool(container.waiting) or (view.age(container.last_end.get("finishedAt")) or 0.0) <= RESET_AFTER


def _always_restarts(pod: Obj, container: ContainerReport) -> bool:
    policy = container.spec.get("restartPolicy") or pod["spec"].get("restartPolicy", "Always")
    return policy == "Always" and not is_finished(pod) and container.spec in serving_containers(pod["spec"])


def exit_clauses(view: View, pod: Subject, container: ContainerReport) -> Iterator[Clause]:
    """Explain a container's last exit. If the kubelet has stopped it, its exit code and log only show the shutdown."""
    record, code = last_record(view, pod, container), container.last_end.get("exitCode", 0)
    end = view.now - (view.age(container.last_end.get("finishedAt")) or 0.0)
    if container.last_end.get("reason") != OOM_KILLED and (killed := list(_killed(view, pod, container, record, end))):
        yield from killed
        return
    failure = ended(view, pod, container, Verdict.FAILS)
    yield failure._replace(fields=(*failure.fields, pod.field_at(*container.path)))
    is_error, node = 0 < code < SIGNALED, pod.obj["spec"]["nodeName"]
    lines = list(last_line(view, view.disk(node), record, finds_error=is_error)) if record else []
    yield from lines
    for past in view.journal(Intervened, most=1, target=f"pod/{pod.key}"):
        if abs((at := view.now - past.age) - end) < SAME_TIME:
            yield holds(capitalized(sentence(past.event)), pod.address, trc("a proof", "the event log"), at)
            return
    if is_mirror(pod.obj) or (record and record.grace is not None):
        return
    if record and record.task and record.task.stop_signal and (code == 0 or code == SIGNALED + record.task.stop_signal):
        text = tr(
            "A command that was typed in the container sent {signal} to its main process",
            signal=f"SIG{Signal(record.task.stop_signal).name}",
        )
        yield holds(text, f"container/{pod.key}/{container.name}", trc("a proof", "its process"))
        return
    if is_error:
        yield from islice(exits.causes(view, pod, container, record, " ".join(each.message for each in lines)), 1)
    elif code == 0 and container.exits > 1 and _always_restarts(pod.obj, container):
        yield exits.completed(view, pod, container, record)


def _killed(
    view: View, pod: Subject, container: ContainerReport, record: Container | None, end: float
) -> Iterator[Clause]:
    """Yield the hook or probe for which the kubelet stopped a container."""
    if record and (error := prober.hook_result(record, prober.POST_START)):
        error = error.rpartition(" - error: ")[2].partition(REPEATED_OUTPUT)[0]
        error = EXEC_WRAPPING.sub("", " ".join(error.split()))
        if not view.shows_commands:
            error = HOOK_ACTION.sub("…", error)
        error = view.secrets.masked_output(pod.obj, error)
        text = tr(
            "The kubelet killed container {name} because its postStart hook failed: {message}",
            name=container.name,
            message=quoted(error),
        )
        failure = fails(text, pod.address, tr("the Event {reason}", reason="FailedPostStartHook"), message=error)
        field = pod.field_at(*container.path, "lifecycle", prober.POST_START)
        failure = with_field(view, failure, field, "", error, tr(CORRECT_COMMAND))
        yield with_action(view, failure, pod, container, (*field.path, "exec", "command"))
        return
    for kind, message, at in islice(_failed_probes(view, pod, container, record, end), 1):
        first, *others = probes.clauses(view, pod, container, record, kind, message, probes.KILLED)
        others += probe_clauses(view, pod.obj, view.now - end)
        others += slow_start.clauses(pod, record, at, Verdict.FAILS)
        if not (others or first.mismatch):
            advice = tr("Find out why the server does not respond. If it is only slow, give the probe more time.")
            first = with_field(view, first, pod.field_at(*container.path, f"{kind}Probe"), "", first.message, advice)
        yield from (first, *others)


def _failed_probes(
    view: View, pod: Subject, container: ContainerReport, record: Container | None, end: float
) -> Iterator[tuple[str, str, float]]:
    """Yield the kind, message and time of a fatal probe failure. Without the node's record, Events have them."""
    if record and record.task:
        for kind in (prober.STARTUP, prober.LIVENESS):
            if (state := prober.state_of(record, kind, {})) and state.success is False and state.failed_at:
                yield kind, state.message, state.failed_at
        return
    events = _events(view, pod)
    for event in events:
        if (kind := _killing_probe(event, events, container.name)) and end - happened_at(event) < RESET_AFTER:
            messages = (each.get("message", "").partition(f"{kind.title()} probe failed: ")[2] for each in events)
            yield kind, next(filter(None, messages), ""), min(happened_at(event), end)


def _events(view: View, pod: Subject) -> list[Obj]:
    return newest_about(view.objects.all("events", pod.key.namespace), "Pod", pod.key.name)


def _killing_probe(event: Obj, events: list[Obj], name: str) -> str:
    """Return the kind of probe that caused a Killing Event. The message omits it if the whole Pod ends."""
    message = event.get("message", "").removeprefix(COMBINED)
    if found := PROBED.match(message.removeprefix("Init ")):
        return found[2] if found[1] == name else ""
    for other in events if message == KILLING.format(name=name) else ():
        failed = UNHEALTHY.match(other.get("message", "").removeprefix(COMBINED))
        is_same_container = about(other).get("fieldPath") == about(event).get("fieldPath")
        if failed and is_same_container and happened_at(other) == happened_at(event):
            return failed[1].lower()
    return ""


def _failure(view: View, pod: Subject) -> Clause | None:
    """Return why the kubelet ended a Pod. If its containers exited with 0, only an Event shows an eviction."""
    status = pod.obj["status"]
    if reason := status.get("reason"):
        message = (status.get("message") or reason).rstrip(". ")
        key = "activeDeadlineSeconds" if reason == "DeadlineExceeded" else "containers"
        return fails(quoted(message), pod.address, "status.reason", message=message, fields=[pod.field_at("spec", key)])
    for event in _events(view, pod):
        if event.get("reason") == "Evicted" and about(event).get("uid") == pod.obj["metadata"]["uid"]:
            message = event.get("message", "").rstrip(". ")
            return fails(quoted(message), pod.address, tr("the Event {reason}", reason="Evicted"), message=message)
    return None


def _with_eviction_limit(view: View, pod: Subject, failure: Clause) -> Clause:
    """Add the limit for which the kubelet has evicted a Pod."""
    advice = tr("The kubelet evicted the Pod. Raise this limit, write less, or write to a PersistentVolume.")
    for index, volume in enumerate(pod.obj["spec"].get("volumes") or ()):
        if f'EmptyDir volume "{volume["name"]}"' in failure.message:
            field = pod.field_at("spec", "volumes", index, "emptyDir", "sizeLimit")
            return with_field(view, failure, field, "", failure.message, advice)
    for container in reported(pod.obj):
        if "resource: memory" in failure.message and f"Container {container.name} was using" in failure.message:
            return with_full_node(view, pod, container, failure)
        limit = ((container.spec.get("resources") or {}).get("limits") or {}).get("ephemeral-storage")
        if limit and failure.message.startswith(("Pod ephemeral", f"Container {container.name} exceeded")):
            field = pod.field_at(*container.path, "resources", "limits", "ephemeral-storage")
            return with_field(view, failure, field, limit, failure.message, advice)
    return failure


def upcoming(sync: SyncContext | None, pod: Subject, container: ContainerReport) -> Iterator[Next]:
    """Yield the next restart, or why there is none."""
    if sync is None or not (container.waiting or container.ended):
        return
    info = sync.container(container.name)
    if not should_restart(sync, info):
        text = marked("the container is not restarted because its restartPolicy is {policy}")
        yield Next(tr(text, policy=restart_policy(sync, info)), None, pod.address)
        return
    again = tr(
        "the kubelet restarts container {name}; the back-off doubles each time, up to {span}",
        name=container.name,
        span=span(MAX_BACKOFF),
    )
    yield from after_wait(sync, wait_for(sync, container.name), again)
