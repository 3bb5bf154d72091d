"""An open node: the age of its Lease, its capacity, and the kubelet's steps, probes and timers for each Pod."""

from collections.abc import Iterator
from dataclasses import replace
from functools import cache

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.kubelets import sync_context_of
from core.analysis.why.node import seconds_to_eviction
from core.kubernetes.controllers.nodes.nodelifecycle import GRACE
from core.lib.kube.objects import Obj, is_true
from core.lib.kube.pods import is_finished, is_ready
from core.lib.kube.taints import no_execute_taints
from core.lib.language import retold, tr, trn
from core.web.dashboard.application.status import pod_name
from core.web.dashboard.inspect.node import facts as nodes
from core.web.dashboard.inspect.pod.brief import Brief
from core.web.dashboard.inspect.pod.facts import STEPS, upcoming
from core.web.dashboard.inspect.pod.probes import probes
from core.web.dashboard.parts.model import Card, Detail, Gauge, Group, Timer, cells, stacked
from core.web.dashboard.parts.scheduler import requests_gauge
from core.web.dashboard.parts.workload import pod_status
from core.web.dashboard.templatetags.formatting import lasting

ROWS = 12
CHECKS = 14  # of a probe


def node(view: ClusterView, name: str) -> Detail:
    """Raises NothingThere."""
    view = replace(view, disk=cache(view.disk))
    facts = nodes.read(view, name)
    evicting = no_execute_taints(view.objects.get("nodes", "", name) or {})
    pods = [(row, view.find("pods", *row.key.split("/"))) for row in facts.pods]
    pods.sort(key=lambda each: (is_ready(each[1]) or is_finished(each[1]), each[0].key.startswith("kube-system/")))
    cards = [_pod(view, row, pod, evicting) for row, pod in pods[:ROWS]]
    title = trn("{count} Pod", "{count} Pods", len(pods))
    if len(pods) > ROWS:
        title = tr("{count} of {total}", count=ROWS, total=title)
    note = tr("Probe results and back-off timers are not recorded for the past.") if view.is_past else ""
    steps = tr("Steps: scheduled › sandbox › init containers › containers ready › Pod ready")
    return Detail([_machine(facts), _lease(facts, view.now)], [Group(f"{title} · {steps}", cards)], note=note)


def _machine(facts: nodes.Node) -> Card:
    parts = [facts.machine] if facts.machine and not facts.machine.runs else facts.parts
    problems = [f"{part.target}: {part.word}" for part in parts if not part.runs]
    problems += [tr("cut off from {peer}", peer=peer) for peer in facts.cuts]
    gauges = [
        requests_gauge(each.name, each.asked, each.room)._replace(note=_use(each))
        for each in facts.capacities
        if each.asked is not None
    ]
    tone = "wait" if problems or facts.ready != "True" else ""
    return Card(facts.name, f"node/{facts.name}", [f"API: {facts.status}", *problems], gauges, tone)


def _use(capacity: nodes.Capacity) -> str:
    if capacity.used is None:
        return ""
    used = int(100 * capacity.used / capacity.room) if capacity.room else 0  # rounded down, as in kubectl top
    return tr("{percent} % in use", percent=used)


def _lease(facts: nodes.Node, now: float) -> Card:
    subject = f"object/leases.coordination.k8s.io/kube-node-lease/{facts.name}"
    if facts.beat is None:
        return Card("Lease", subject, [tr("never renewed")], tone="wait")
    tone = "bad" if facts.beat >= GRACE else "wait" if facts.silence else ""
    text = tr("heartbeat {time} ago", time=lasting(facts.beat))
    note = tr("After {grace:g} s without one, the node becomes NotReady.", grace=GRACE)
    timer = Timer(tr("heartbeat {time} ago", time="{time}"), since=now - facts.beat) if facts.silence else None
    gauge = Gauge(text, stacked(GRACE, (facts.beat, "used")), [100], tone, note, timer)
    return Card("Lease", subject, gauges=[gauge], tone=tone)


def _pod(view: ClusterView, row: Brief, pod: Obj, taints: list[Obj]) -> Card:
    lines = [pod_status(view, pod, row)]
    if row.restarts:
        lines.append(trn("restarted {count}×", "restarted {count}×", row.restarts))
    if is_finished(pod):
        return Card(pod_name(pod), f"pod/{row.key}", lines, tone="bad" if row.tone == "bad" else "")
    tone = "bad" if row.tone == "bad" else "" if is_ready(pod) and row.is_heard else "wait"
    gauges = [_steps(pod), *_probes(view, pod), *_timers(view, pod, taints)]
    return Card(pod_name(pod), f"pod/{row.key}", lines, gauges, tone)


def _steps(pod: Obj) -> Gauge:
    missing = next((step for step in STEPS if not is_true(pod, step)), "")
    done = STEPS.index(missing) if missing else len(STEPS)
    text = tr("{count} of {total} steps done", count=done, total=len(STEPS))
    if missing:
        text = tr("waits for {condition}", condition=missing)
    return Gauge(text, cells(["used"] * done + ["pending"], len(STEPS)))


def _probes(view: ClusterView, pod: Obj) -> Iterator[Gauge]:
    for strip in probes(sync_context_of(view, pod)):
        checks = strip.stretches[-CHECKS:]
        styles = ["used" if check.tone == "ok" else "failed" for check in checks]
        yield Gauge(strip.name, cells(styles, CHECKS), note=checks[-1].say if checks else strip.said)


def _timers(view: ClusterView, pod: Obj, taints: list[Obj]) -> Iterator[Gauge]:
    if (seconds := seconds_to_eviction([pod], taints, view.now)) is not None:
        yield _countdown(tr("toleration ends in {time}", time="{time}"), seconds, view.now)
    if is_ready(pod) or (step := upcoming(view, pod)) is None:
        return
    gauge = Gauge(retold(step.what) or tr("waiting"), tone="wait")
    if step.seconds is not None:
        gauge = _countdown(tr("next step in {time}", time="{time}"), step.seconds, view.now)
    yield gauge._replace(note=retold(step.why))


def _countdown(text: str, seconds: float, now: float) -> Gauge:
    return Gauge(text.format(time=lasting(max(seconds, 0))), tone="wait", timer=Timer(text, now + seconds))
