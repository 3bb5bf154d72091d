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
from core.kubernetes.controllers.workloads.deployment.revisions import REVISION
from core.kubernetes.controllers.workloads.deployment.sizes import limits
from core.lib.kube.grouping import group_by
from core.lib.kube.objects import Obj, annotations_of, condition, controller_of, is_deleting, key_of, labels_of
from core.lib.kube.pods import is_finished, is_ready
from core.lib.language import tr, trn
from core.web.dashboard.application.status import Statuses, pod_name
from core.web.dashboard.inspect.autoscaler import facts as autoscalers
from core.web.dashboard.inspect.autoscaler.words import is_met, reckoned
from core.web.dashboard.inspect.pod.brief import Brief, brief
from core.web.dashboard.inspect.silence import unreachable_nodes
from core.web.dashboard.inspect.workload import facts as workloads
from core.web.dashboard.parts.load import PERIOD, charts_of, gauges_of
from core.web.dashboard.parts.model import Card, Detail, Gauge, Group, cells, percent, stacked
from core.web.dashboard.parts.names import KINDS
from core.web.dashboard.parts.subjects import workload_part

ROWS = 4  # with more Pods, those in the same state share a row
CELLS_MAX = 20
SERVICES_MAX = 2
OWNED = {"Deployment": "replicasets.apps", "CronJob": "jobs.batch"}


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
        _replicas(view, resource, obj, pods),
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


def pod_status(view: ClusterView, pod: Obj, row: Brief) -> str:
    """Return the status that the Pod has in every view, and say if it is only the last one that was reported."""
    word, _ = Statuses(view).of("pods", pod)
    return row.said if word == row.word else word


def _owner(obj: Obj) -> str:
    return str((controller_of(obj) or {}).get("uid", ""))


def _revisions(view: ClusterView, obj: Obj) -> dict[str, list[Obj]]:
    """Return the Pods by the heading of their revision, oldest first."""
    namespace, uid = key_of(obj).namespace, obj["metadata"]["uid"]
    children = view.objects.all(OWNED[obj["kind"]], namespace) if obj["kind"] in OWNED else []
    owners = {uid: obj} | {each["metadata"]["uid"]: each for each in children if _owner(each) == uid}
    pods = [pod for pod in view.objects.all("pods", namespace) if _owner(pod) in owners]
    found: dict[str, list[Obj]] = {}
    for pod in sorted(pods, key=lambda each: each["metadata"]["creationTimestamp"]):
        revision = annotations_of(owners[_owner(pod)]).get(REVISION) or labels_of(pod).get("controller-revision-hash")
        images = ", ".join(each.get("image", "").rpartition("/")[2] for each in pod["spec"]["containers"])
        title = tr("Revision {revision} · {images}", revision=revision, images=images) if revision else images
        found.setdefault(title, []).append(pod)
    return found


def _pod_cards(view: ClusterView, pods: Sequence[Obj], servers: Mapping[str, Server], *, has_queue: bool) -> list[Card]:
    unheard, cards = unreachable_nodes(view), []
    for pod in pods:
        row = brief(pod, unheard)
        server = servers.get(row.key)
        gauges = list(gauges_of(server, has_queue=has_queue)) if server else []
        lines = [pod_status(view, pod, row)]
        if server and server.usage.arrivals:
            lines.append(tr("gets {rate}/s, can serve {most}", rate=server.usage.arrivals, most=server.usage.capacity))
        is_waiting = not row.is_heard or not (is_ready(pod) or is_finished(pod))
        tone = "bad" if row.tone == "bad" else "wait" if is_waiting or any(each.tone for each in gauges) else ""
        cards.append(Card(pod_name(pod), f"pod/{row.key}", lines, gauges, tone))
    return cards


def _folded(cards: Sequence[Card]) -> list[Card]:
    """Keep the first Pod of each state, and count the others."""
    alike = group_by(cards, lambda card: (card.tone, card.lines[0]))
    return [
        first._replace(title=tr("{pod} and {count} more", pod=first.title, count=len(rest))) if rest else first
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
        yield Card(f"Service {key.name}", f"service/{key}", [line])


def _replicas(view: ClusterView, resource: str, obj: Obj, pods: Sequence[Obj]) -> Card:
    facts = workloads.read(view, resource, obj)
    title, subject = f"{facts.kind} {key_of(obj).name}", f"object/{resource}/{facts.key}"
    if facts.schedule or facts.is_job:
        line = facts.schedule or tr("{count} of {total} succeeded", count=facts.ready, total=facts.want)
        return Card(title, subject, [line])
    active = [pod for pod in pods if not is_deleting(pod) and not is_finished(pod)]
    ready = sum(map(is_ready, active))
    unready = len(active) - ready
    bounds, note = [], ""
    is_rolling_out = len(active) > obj.get("status", {}).get("updatedReplicas", 0)
    if facts.kind == "Deployment" and is_rolling_out and obj["spec"].get("strategy", {}).get("type") != "Recreate":
        replicas, surge, unavailable = limits(obj)
        bounds = [replicas - unavailable, replicas + surge]
        note = tr(
            "During this rollout, at least {least} must be available, and at most {most} can exist.",
            least=bounds[0],
            most=bounds[1],
        )
    total = max(1, facts.want, len(active), *bounds)
    if total > CELLS_MAX:
        bars = stacked(total, (ready, "used"), (unready, "pending"))
    else:
        bars = cells(["used"] * ready + ["pending"] * unready, total)
    text = tr("{ready} ready, {unready} not ready, {desired} desired", ready=ready, unready=unready, desired=facts.want)
    marks = [percent(bound - 0.11, total) for bound in bounds]
    return Card(title, subject, gauges=[Gauge(text, bars, marks, note=note)])


def _is_delayed(facts: autoscalers.Autoscaler) -> bool:
    """Return whether the autoscaler asks for another number than its calculation and its range give."""
    known = [metric for metric in facts.metrics if metric.ratio is not None]
    counts = [facts.current if is_met(metric) else metric.proposes(facts.current) or 0 for metric in known]
    return bool(counts) and min(max(*counts, facts.least), facts.most) != facts.desired


def _autoscalers(view: ClusterView, resource: str, obj: Obj) -> Iterator[Card]:
    for key in autoscalers.scalers_of(view, resource, obj):
        facts = autoscalers.read(view, key)
        limited = condition(view.find(AUTOSCALERS, *facts.key), "ScalingLimited") or {}
        lines = [f"{metric.name}: {reckoned(metric, facts.current)}" for metric in facts.metrics]
        if CAUSES in view.hidden:
            yield Card(tr("Autoscaler"), f"autoscaler/{key}", lines)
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
        if _is_delayed(facts):
            lines.append(tr("New Pods and the scaling behavior can delay a change."))
        tone = "wait" if limited.get("reason") == "TooManyReplicas" else ""
        yield Card(tr("Autoscaler"), f"autoscaler/{key}", lines, tone=tone)
