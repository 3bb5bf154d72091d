"""An open node: the age of its Lease, its capacity, and the kubelet's steps, probes and timers for each Pod."""

from collections.abc import Iterator
from dataclasses import replace
from functools import cache

from core.analysis.readmodel.cluster_view import ClusterView
from core.kubernetes.controllers.nodes.nodelifecycle import GRACE
from core.lib.kube.objects import Obj, is_true
from core.lib.kube.pods import is_finished, is_ready
from core.lib.language import retold, tr, trn
from core.web.dashboard.inspect.node import facts as nodes
from core.web.dashboard.inspect.pod.brief import Brief
from core.web.dashboard.inspect.pod.facts import STEPS, upcoming
from core.web.dashboard.marks import gauges, timers
from core.web.dashboard.marks.model import Caption, Gauge, Segment, Timer
from core.web.dashboard.marks.pods import name_of
from core.web.dashboard.marks.table import TABLE
from core.web.dashboard.parts.model import Card, Cell, Detail, Group
from core.web.dashboard.parts.scheduler import with_amounts
from core.web.dashboard.parts.workload import pod_card
from core.web.dashboard.templatetags.formatting import lasting

ROWS = 12


def node(view: ClusterView, name: str) -> Detail:
    """Raises NothingThere."""
    view = replace(view, disk=cache(view.disk))
    facts = nodes.read(view, name)
    obj = view.objects.get("nodes", "", name) or {}
    pods = [(row, view.find("pods", *row.key.split("/"))) for row in facts.pods]
    pods.sort(key=lambda each: (is_ready(each[1]) or is_finished(each[1]), each[0].key.startswith("kube-system/")))
    cards = [_pod(view, row, pod) for row, pod in pods[:ROWS]]
    title = trn("{count} Pod", "{count} Pods", len(pods))
    if len(pods) > ROWS:
        title = tr("{count} of {total}", count=ROWS, total=title)
    note = tr("Probe results and back-off timers are not recorded for the past.") if view.is_past else ""
    steps = tr("Steps: scheduled › sandbox › init containers › containers ready › Pod ready")
    summary = [_machine(view, facts, obj), _lease(view, facts, obj)]
    return Detail(summary, [Group(f"{title} · {steps}", cards)], note=note)


def _machine(view: ClusterView, facts: nodes.Node, obj: Obj) -> Card:
    parts = [facts.machine] if facts.machine and not facts.machine.runs else facts.parts
    problems = [f"{part.target}: {part.word}" for part in parts if not part.runs]
    problems += [tr("cut off from {peer}", peer=peer) for peer in facts.cuts]
    requests = (cell for name in ("cpu", "memory") for cell in _requests(view, obj, name)) if obj else ()
    tone = "wait" if problems or facts.ready != "True" else ""
    return Card(facts.name, f"node/{facts.name}", [f"API: {facts.status}", *problems], list(requests), tone, "Node")


def _requests(view: ClusterView, obj: Obj, resource: str) -> Iterator[Cell]:
    for gauge in gauges.requests(resource, view, obj):
        use = "" if gauge.used is None else tr("{percent} % in use", percent=int(100 * gauge.used / gauge.limit))
        yield Cell(with_amounts(resource, gauge), use)


def _lease(view: ClusterView, facts: nodes.Node, obj: Obj) -> Card:
    subject = f"object/leases.coordination.k8s.io/kube-node-lease/{facts.name}"
    if facts.beat is None:
        return Card("Lease", subject, [tr("never renewed")], tone="wait", kind="kubelet")
    tone = "bad" if facts.beat >= GRACE else "wait" if facts.silence else ""
    age = Caption(text=tr("heartbeat {time} ago", time=lasting(facts.beat)), tone=tone)
    note = tr("After {grace:g} s without a heartbeat, the node becomes NotReady.", grace=GRACE)
    mark = next(timers.heartbeat(view, obj), age) if obj else age
    return Card("Lease", subject, [], [Cell(mark, note, view.now)], tone, "kubelet")


def _pod(view: ClusterView, row: Brief, pod: Obj) -> Card:
    lines = [trn("restarted {count}×", "restarted {count}×", row.restarts)] if row.restarts else []
    return pod_card(view, pod, row, lines, [] if is_finished(pod) else [Cell(_steps(pod)), *_progress(view, pod)])


def _steps(pod: Obj) -> Gauge:
    missing = next((step for step in STEPS if not is_true(pod, step)), "")
    done = STEPS.index(missing) if missing else len(STEPS)
    text = tr("{count} of {total} steps done", count=done, total=len(STEPS))
    if missing:
        text = tr("waits for {condition}", condition=missing)
    return Gauge([Segment(1, name_of(pod)[0])] * done, len(STEPS), text=text)


def _progress(view: ClusterView, pod: Obj) -> Iterator[Cell]:
    """Yield the probes and timers. A Pod that waits without a timer shows the kubelet's next step."""
    uses = (use for use in TABLE if use.resource == "pods")  # also if causes are hidden, because these are symptoms
    marks = [mark for use in uses for mark in use.read(view, pod) if not isinstance(mark, Gauge)]
    yield from (Cell(mark, now=view.now) for mark in marks)
    if is_ready(pod) or any(isinstance(mark, Timer) for mark in marks) or (step := upcoming(view, pod)) is None:
        return
    wait = Caption(text=retold(step.what) or tr("waiting"), tone="wait")
    if step.seconds is not None:
        due = view.now + step.seconds  # the start is not recorded, so the ring stays empty
        wait = Timer(due, due, text=tr("next step in {time}", time="{time}"), tone="wait")
    yield Cell(wait, retold(step.why), view.now)
