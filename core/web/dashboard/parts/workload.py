"""An open workload: its Services, its replicas against their bounds, its autoscaler, and its Pods by revision."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import islice

from core.analysis.readmodel.cluster_view import ClusterView, NothingThere
from core.analysis.readmodel.secrecy import CAUSES
from core.analysis.references.model import Field
from core.analysis.why.saturation import Server
from core.journal.traffic import is_troubled, sum_of_edges
from core.journal.traffic_text import latency_text
from core.kubernetes.controllers.workloads.autoscaler.controller import AUTOSCALERS
from core.lib.kube.grouping import group_by
from core.lib.kube.objects import Obj, condition, key_of
from core.lib.kube.pods import is_finished, is_ready
from core.lib.language import tr, trn
from core.web.dashboard.application.status import Statuses
from core.web.dashboard.inspect.autoscaler import facts as autoscalers
from core.web.dashboard.inspect.autoscaler.words import is_met, reckoned
from core.web.dashboard.inspect.pod.brief import Brief, brief
from core.web.dashboard.inspect.silence import unreachable_nodes
from core.web.dashboard.marks import timers
from core.web.dashboard.marks.pods import name_of, pods_of, replica_of, revisions_of
from core.web.dashboard.marks.table import marks_of
from core.web.dashboard.parts.load import PERIOD, charts_of, load_cells
from core.web.dashboard.parts.model import Card, Cell, Detail, Group
from core.web.dashboard.parts.names import KINDS
from core.web.dashboard.parts.subjects import workload_part

ROWS = 4  # with more Pods, those in the same state share a row
SERVICES_MAX = 2


def workload(view: ClusterView, path: str) -> Detail:
    """`path` is NAMESPACE/NAME or NAMESPACE/KIND/NAME. Raises NothingThere."""
    resource, obj = _find(view, path)
    entries = view.usage(view.now - PERIOD, "")
    newest = {entry.event.node: entry.event for entry in entries}
    servers = {row.pod: Server(row, sample) for sample in newest.values() for row in sample.pods}
    charts = charts_of(entries, f"{obj['kind']}/{key_of(obj)}", view.now, view.cluster.started)
    revisions = _revisions(view, obj)
    pods = [pod for each in revisions.values() for pod in each]
    groups = []
    for title, members in revisions.items():
        cards = _pod_cards(view, members, servers, has_queue=bool(charts))
        groups.append(Group(title, _folded(cards) if len(pods) > ROWS else cards))
    summary = [
        *_services(view, resource, obj),
        _replicas(view, resource, obj),
        *_autoscalers(view, resource, obj),
    ]
    return Detail(summary, groups, charts, "" if pods else tr("no Pods"))


def _find(view: ClusterView, path: str) -> tuple[str, Obj]:
    namespace, *kinds, name = path.split("/")
    found = [KINDS[kind] for kind in kinds or KINDS if view.objects.get(KINDS[kind], namespace, name)]
    if not found:
        raise NothingThere(tr("workload {name} was not found", name=path))
    if len(found) > 1:
        parts = ", ".join(workload_part(view, resource, path) for resource in found)
        raise NothingThere(tr("several workloads have this name; expand one of {parts}", parts=parts))
    return found[0], view.find(found[0], namespace, name)


def pod_card(view: ClusterView, pod: Obj, row: Brief, lines: Sequence[str], cells: Sequence[Cell] = ()) -> Card:
    """Return a card with the name, shape and status that a Pod has in every view."""
    word, _ = Statuses(view).of("pods", pod)
    status = row.status_text if word == row.word else word  # it can be only the last one that was reported
    is_waiting = not row.is_heard or not (is_ready(pod) or is_finished(pod))
    tone = "bad" if row.tone == "bad" else "wait" if is_waiting or any(each.mark.tone for each in cells) else ""
    name, suffix = name_of(pod)
    return Card(name, f"pod/{row.key}", [status, *lines], cells, tone, pod=replica_of(view, pod), suffix=suffix)


def _revisions(view: ClusterView, obj: Obj) -> dict[str, list[Obj]]:
    """Return the Pods by the heading of their revision, oldest first."""
    found: dict[str, list[Obj]] = {}
    for pod in sorted(pods_of(view, obj), key=lambda each: each["metadata"]["creationTimestamp"]):
        revision, _ = revisions_of(view, pod)
        images = ", ".join(each.get("image", "").rpartition("/")[2] for each in pod["spec"]["containers"])
        title = tr("Revision {revision} · {images}", revision=revision, images=images) if revision else images
        found.setdefault(title, []).append(pod)
    return found


def _pod_cards(view: ClusterView, pods: Sequence[Obj], servers: Mapping[str, Server], *, has_queue: bool) -> list[Card]:
    unheard, cards = unreachable_nodes(view), []
    for pod in pods:
        row = brief(pod, unheard)
        server = servers.get(row.key)
        cells = list(load_cells(view, pod, server, has_queue=has_queue)) if server else []
        lines = []
        if server and server.usage.arrivals:
            lines.append(tr("gets {rate}/s, can serve {most}", rate=server.usage.arrivals, most=server.usage.capacity))
        cards.append(pod_card(view, pod, row, lines, cells))
    return cards


def _folded(cards: Sequence[Card]) -> list[Card]:
    """Keep the first Pod of each state, and count the others."""
    alike = group_by(cards, lambda card: (card.tone, card.lines[0]))
    return [
        first._replace(suffix=tr("{pod} and {count} more", pod=first.suffix, count=len(rest))) if rest else first
        for first, *rest in alike.values()
    ]


def _services(view: ClusterView, resource: str, obj: Obj) -> Iterator[Card]:
    for key, _ in islice(autoscalers.services(view, Field.of(resource, obj)), SERVICES_MAX):
        edges = [edge for edge in view.recent_traffic.edges if edge.target == f"Service/{key}" and edge.requests]
        line = tr("no recent requests")
        if edges:
            total = sum_of_edges(edges)
            line = tr("{percent} % of requests fail", percent=view.recent_traffic.failed_percent(str(key)))
            if is_troubled(total) and not total.failed:
                line = tr("requests take {time}", time=latency_text(total.millis))
        yield Card(f"Service {key.name}", f"service/{key}", [line], kind="Service")


def _replicas(view: ClusterView, resource: str, obj: Obj) -> Card:
    kind, key = obj["kind"], key_of(obj)
    lines = [obj["spec"]["schedule"]] if kind == "CronJob" else []
    cells = [Cell(mark, now=view.now) for mark in marks_of(view, resource, obj)]
    return Card(f"{kind} {key.name}", f"object/{resource}/{key}", lines, cells, kind=kind)


def _is_delayed(facts: autoscalers.Autoscaler) -> bool:
    """Return whether the autoscaler asks for another number than its calculation and its range give."""
    known = [metric for metric in facts.metrics if metric.ratio is not None]
    counts = [facts.current if is_met(metric) else metric.proposes(facts.current) or 0 for metric in known]
    return bool(counts) and min(max(*counts, facts.least), facts.most) != facts.desired


def _autoscalers(view: ClusterView, resource: str, obj: Obj) -> Iterator[Card]:
    for key in autoscalers.scalers_of(view, resource, obj):
        facts = autoscalers.read(view, key)
        scaler = view.find(AUTOSCALERS, *facts.key)
        limited = condition(scaler, "ScalingLimited") or {}
        lines = [f"{metric.name}: {reckoned(metric, facts.current)}" for metric in facts.metrics]
        if CAUSES in view.hidden:
            yield Card(tr("Autoscaler"), f"autoscaler/{key}", lines, kind=scaler["kind"])
            continue
        lines.append(
            trn(
                "scales to {count} Pod (range {least} to {most})",
                "scales to {count} Pods (range {least} to {most})",
                facts.desired or facts.current,
                least=facts.least,
                most=facts.most,
            )
        )
        waits = [Cell(timer, now=view.now) for timer in timers.stabilization(view, scaler)]
        if not waits and _is_delayed(facts):
            lines.append(tr("New Pods and the scaling behavior can delay a change."))
        tone = "wait" if limited.get("reason") == "TooManyReplicas" else ""
        yield Card(tr("Autoscaler"), f"autoscaler/{key}", lines, waits, tone, scaler["kind"])
