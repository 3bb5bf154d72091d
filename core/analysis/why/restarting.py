"""Container restarting: a container exited, was killed or could not start, and whether the kubelet restarts it."""

import re
from collections.abc import Iterator

from core.analysis.why import slow_start
from core.analysis.why.answer import Answer, Clause, Next, Verdict, answer, clause, fails, holds
from core.analysis.why.containers import Reported, reported
from core.analysis.why.kubelets import look_of, then, wait_for
from core.analysis.why.log_lines import last_line
from core.analysis.why.saturation import probe_clauses
from core.analysis.why.spoken import ago, capitalized, quoted
from core.analysis.why.subjects import Thing
from core.analysis.why.symptoms import Symptom, in_status
from core.analysis.why.unknown_image import assumptions
from core.analysis.why.view import View
from core.journal.events import Intervened
from core.journal.sentences import sentence
from core.kubernetes.kubelet.backoff import MAX_BACKOFF, RESET_AFTER
from core.kubernetes.kubelet.pod.context import SyncContext, restart_policy
from core.kubernetes.kubelet.pod.rules.probes import PROBE_KILLED
from core.kubernetes.kubelet.pod.rules.restart import should_restart
from core.kubernetes.kubelet.pod.rules.stop import KILLING
from core.kubernetes.runtime.records import Container
from core.kubernetes.runtime.tasks import START_ERROR
from core.lib.kube.events import COMBINED, about, happened_at, newest_about
from core.lib.kube.objects import Obj
from core.lib.kube.pods import is_finished
from core.lib.kube.podsummary import summary
from core.lib.kube.times import parse_timestamp
from core.lib.language import marked, tr, trc
from core.lib.language.durations import span
from core.linux.kernel.processes import OOM_KILLED

RESTARTED = Symptom(marked("Why was it restarted?"), marked("{subject} was restarted"))
CODES = {
    # exit code → what it says besides having failed
    0: marked("completed successfully"),
    126: marked("command not executable"),
    127: marked("command not found"),
    137: "SIGKILL",
    143: "SIGTERM",
}
PROBED = re.compile(PROBE_KILLED.format(name=r"(\S+)", kind=r"(\w+)", restarted=""), re.IGNORECASE)
UNHEALTHY = re.compile(r"(Liveness|Startup) probe failed")
SAME_TIME = 2.0  # seconds between what somebody did and the end that came of it


def why(view: View, pod: Thing) -> Answer | None:
    """The pod as a whole, if that failed; else the first container that does not run, or runs again only for a while."""
    if is_finished(pod.obj) and (failed := _failure(view, pod)):
        later = tr("this Pod will not run again; its controller, if it has one, creates a replacement")
        return answer(in_status(summary(pod.obj).word), failed, then=Next(later, None, pod.address))
    for container in reported(pod.obj):
        end = container.last_end
        if not end or (container.ended and not end.get("exitCode")):
            continue  # it never ended, or did what it was made for
        sync, verdict = look_of(view, pod.obj), Verdict.FAILS
        symptom = in_status(summary(pod.obj).word)
        if not container.ended and not container.waiting:
            symptom, verdict = RESTARTED, Verdict.HOLDS
            if (view.age(end.get("finishedAt")) or 0.0) > RESET_AFTER:
                continue  # so does its kubelet begin anew
        clauses = (ended(view, pod, container, verdict), *last_words(view, pod, container), *who(view, pod, container))
        return answer(symptom, *clauses, *assumptions(pod.obj), then=upcoming(sync, pod, container))
    return None


def ended(view: View, pod: Thing, container: Reported, verdict: Verdict) -> Clause:
    """How its process ended, and when."""
    end, name = container.last_end, container.name
    code, reason = end.get("exitCode", 0), end.get("reason", "")
    shown = f"container/{pod.key}/{name}", trc("a proof", "its process")
    when = ago(view.age(end.get("finishedAt")))
    if reason == OOM_KILLED:
        limits = (container.spec.get("resources") or {}).get("limits", {})
        limit = limits.get("memory", trc("a limit", "not set"))
        text = tr(
            "Container {name} was OOM-killed {ago}: it used too much memory (limit: {limit})",
            name=name,
            ago=when,
            limit=limit,
        )
        return clause(verdict, text, *shown)
    if reason == START_ERROR:
        return clause(
            verdict,
            tr("Container {name} could not be started: {message}", name=name, message=cause(end.get("message", ""))),
            *shown,
        )
    meaning = f" ({tr(CODES[code])})" if code in CODES else ""
    return clause(
        verdict,
        tr(
            "Container {name} exited {ago} with code {code}{meaning}",
            name=name,
            code=code,
            meaning=meaning,
            ago=when,
        ),
        *shown,
    )


def cause(message: str) -> str:
    """Of runc's long sentence the part that says something."""
    return message.removesuffix(": unknown").rpartition("container init: ")[2]


def last_words(view: View, pod: Thing, container: Reported) -> Iterator[Clause]:
    """The last line of its log, which is not kept for long."""
    if (record := _last_record(view, pod, container)) is not None:
        yield from last_line(view, view.disk(pod.obj["spec"]["nodeName"]), record)


def _last_record(view: View, pod: Thing, container: Reported) -> Container | None:
    if view.is_past:
        return None
    id = container.last_end.get("containerID", "").rpartition("/")[2]
    return view.disk(pod.obj["spec"]["nodeName"]).containers.get(id)


def who(view: View, pod: Thing, container: Reported) -> Iterator[Clause]:
    """Who ended it, if it did not end by itself: its kubelet, by a probe; or somebody who wanted to see what happens."""
    end = parse_timestamp(container.last_end["finishedAt"]) if container.last_end.get("finishedAt") else view.now
    events = _events(view, pod)
    for event in events:
        kind = _killing_probe(event, events, container.name)
        if kind and end - happened_at(event) < RESET_AFTER:
            yield holds(
                tr("The kubelet killed it because its {kind} probe failed", kind=kind),
                pod.address,
                tr("the Event {reason}", reason="Killing"),
            )
            yield from probe_clauses(view, pod.obj, view.now - end)
            record = _last_record(view, pod, container)
            yield from slow_start.clauses(pod, record, min(happened_at(event), end), Verdict.FAILS)
            break
    for past in view.journal(Intervened, most=1, target=f"pod/{pod.key}"):
        if abs(view.now - past.age - end) < SAME_TIME:
            yield holds(
                capitalized(sentence(past.event)), pod.address, trc("a proof", "the event log"), view.now - past.age
            )


def _events(view: View, pod: Thing) -> list[Obj]:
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


def _failure(view: View, pod: Thing) -> Clause | None:
    """Return why the kubelet ended a Pod. If its containers exited with 0, only an Event shows an eviction."""
    status = pod.obj["status"]
    if reason := status.get("reason"):
        return fails(quoted((status.get("message") or reason).rstrip(".")), pod.address, "status.reason")
    for event in _events(view, pod):
        if event.get("reason") == "Evicted" and about(event).get("uid") == pod.obj["metadata"]["uid"]:
            text = quoted(event.get("message", "").rstrip(". "))
            return fails(text, pod.address, tr("the Event {reason}", reason="Evicted"))
    return None


def upcoming(sync: SyncContext | None, pod: Thing, container: Reported) -> Iterator[Next]:
    """The next start, or that there is none."""
    if sync is None or not (container.waiting or container.ended):
        return
    info = sync.container(container.name)
    if not should_restart(sync, info):
        yield Next(
            tr(
                "the container is not restarted because its restartPolicy is {policy}",
                policy=restart_policy(sync, info),
            ),
            None,
            pod.address,
        )
        return
    again = tr(
        "the kubelet restarts container {name}; the back-off doubles each time, up to {span}",
        name=container.name,
        span=span(MAX_BACKOFF),
    )
    yield from then(sync, wait_for(sync, container.name), again)
