"""Quantities against their limits. CPU, memory and queues come from the recorded usage samples."""

from collections import Counter
from collections.abc import Iterator

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.model import Kind
from core.analysis.why.kubelets import sync_context_of
from core.analysis.why.saturation import BUSY, LONG_WAIT, THROTTLED, Server
from core.journal.traffic_text import latency_text
from core.kubernetes.kubelet.stats import MIB, node_stats
from core.kubernetes.runtime import Disk
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import address_count, address_holders, held_by, node_of, pod_cidr
from core.lib.kube.quantities import counts, milli, whole, write_size
from core.lib.kube.storage import DISK_DRIVER, VOLUMES, driver_of
from core.lib.kube.unknown_images import unknown_containers
from core.lib.language import tr, trc
from core.web.dashboard.inspect.autoscaler.facts import metrics
from core.web.dashboard.inspect.autoscaler.words import is_met
from core.web.dashboard.inspect.disclosure import disclosed_references
from core.web.dashboard.inspect.node_pools import pools_in
from core.web.dashboard.marks.model import Bound, Gauge, Segment
from core.web.dashboard.marks.pods import is_off, name_of

QUEUE_CELLS = 14  # each stands for LONG_WAIT, and only a full queue fills the last


def requests(resource: str, view: ClusterView, node: Obj, without: Obj | None = None) -> Iterator[Gauge]:
    """Yield what each workload requests of a node's `cpu` or `memory`, beside the node's usage."""
    name, held = key_of(node).name, Counter[str]()
    for pod in view.objects.all("pods"):
        if node_of(pod) == name and pod != without:
            held[name_of(pod)[0]] += counts(held_by(pod)).get(resource, 0)
    if limit := counts(node.get("status", {}).get("allocatable")).get(resource):
        text, used = tr("{percent} % requested", percent=100 * held.total() // limit), None
        if (sample := view.newest_usage(name)) and sample.cpu:
            used = sample.cpu if resource == "cpu" else sample.memory * MIB
            text += ", " + tr("{percent} % in use", percent=100 * used // limit)
        segments = [Segment(value, workload) for workload, value in sorted(held.items()) if value]
        tone, row = _tone(max(held.total(), used or 0), limit), f"status.allocatable.{resource}"
        yield Gauge(segments, limit, used=used, label=_label(resource), text=text, tone=tone, row=row)


def usage(resource: str, view: ClusterView, pod: Obj) -> Iterator[Gauge]:
    """Yield the `cpu` or `memory` of a Pod's containers. Without a limit, the bar ends at the node's capacity."""
    for server in _servers(view, pod):
        unit = 1 if resource == "cpu" else MIB
        used, request, limit = (unit * getattr(server.usage, resource + end) for end in ("", "_request", "_limit"))
        named = {trc("in a chart", "request"): request, trc("in a chart", "limit"): limit}
        bounds = [Bound(at, f"{word} {_amount(resource, at)}") for word, at in named.items() if at]
        limit = limit or view.capacity(node_of(pod))[resource]
        text, tone = _amount(resource, used), _tone(used, limit)
        is_throttled = server.usage.throttled >= THROTTLED and (server.lacks_cpu or not server.is_throttled_below_limit)
        if unknown_containers(pod) and not server.is_overloaded:  # the usage of an unknown image is invented
            text, tone = _amount(resource, used) + ", " + tr("stand-in"), ""
        elif resource == "cpu" and is_throttled:
            text, tone = tr("{usage}, throttled", usage=text), "bad" if server.is_overloaded else "wait"
        yield Gauge([Segment(used)], limit, bounds, label=_label(resource), text=text, tone=tone)


def queue(view: ClusterView, pod: Obj) -> Iterator[Gauge]:
    """Yield the queue of a Pod that gets requests."""
    for server in _servers(view, pod):
        text, tone = tr("{time} wait", time=latency_text(server.usage.wait)), "wait" if server.is_overloaded else ""
        filled = min(QUEUE_CELLS - 1, server.usage.wait / LONG_WAIT)
        if server.usage.refused:
            text, tone, filled = tr("full, {wait}", wait=text), "bad", QUEUE_CELLS
        if server.usage.arrivals or tone:
            yield Gauge([Segment(filled)], QUEUE_CELLS, label=tr("Queue"), text=text, tone=tone)


def quota(view: ClusterView, obj: Obj) -> Iterator[Gauge]:
    """Yield each resource that the quota controller has counted. A Pod that the quota refuses extends the bar."""
    problems = (each for each in disclosed_references(view, Kind.QUOTA) if each.is_problem)
    own = (each for each in problems if each.found[0].address[1:] == key_of(obj))
    refused = dict(each.desired.split("=", 1) for each in own if "=" in each.desired)
    for name, hard in (obj["spec"].get("hard") or {}).items():
        if used := obj.get("status", {}).get("used", {}).get(name):
            amounts, limit = [milli(each) for each in (used, refused.get(name)) if each], milli(hard)
            bounds = [Bound(limit, tr("quota exceeded"))] if sum(amounts) > limit else []
            text, tone = tr("{count} of {total}", count=used, total=hard), "bad" if bounds else _tone(amounts[0], limit)
            segments, row = [Segment(each) for each in amounts], f"spec.hard.{name}"
            yield Gauge(segments, max(limit, sum(amounts)), bounds, label=name, text=text, tone=tone, row=row)


def target(view: ClusterView, autoscaler: Obj) -> Iterator[Gauge]:
    """Yield each known metric, as a multiple of its target."""
    for metric in metrics(autoscaler):
        if (ratio := metric.ratio) is not None:
            bounds = [Bound(1, tr("target {value}", value=metric.target))]
            tone = "wait" if ratio > 1 and not is_met(metric) else ""
            yield Gauge([Segment(ratio)], max(2, ratio), bounds, label=_label(metric.name), text=metric.now, tone=tone)


def pool_size(view: ClusterView, pool: Obj) -> Iterator[Gauge]:
    """Yield the desired size of a node pool."""
    if pool in pools_in(view):
        size, least, most = (pool["spec"][name] for name in ("replicas", "minSize", "maxSize"))
        bounds = [Bound(least, tr("min. {count}", count=least)), Bound(most, tr("max. {count}", count=most))]
        yield Gauge([Segment(size)], most, bounds, label=tr("Machines"), text=str(size))


def addresses(view: ClusterView, node: Obj) -> Iterator[Gauge]:
    """Yield the used part of a node's Pod range, if the cluster limits addresses."""
    if view.cluster.options.limits_addresses:
        used = len(address_holders(pod for pod in view.objects.all("pods") if node_of(pod) == key_of(node).name))
        limit = address_count(pod_cidr(node))
        text = tr("{count} of {total}", count=used, total=limit) if limit else tr("no Pod range")
        yield Gauge([Segment(used)], limit, label="IPs", text=text, tone=_tone(used, limit) if limit else "bad")


def node_disk(view: ClusterView, node: Obj) -> Iterator[Gauge]:
    """Yield the file system of a running node."""
    name = key_of(node).name
    if not view.is_past and f"node/{name}" in view.parts and not is_off(view, name):
        disk = view.disk(name)
        space = node_stats(disk, view.volumes(disk), view.now).disk
        yield _space(space.used, space.capacity)


def claim_disk(view: ClusterView, claim: Obj) -> Iterator[Gauge]:
    """Only a volume of the disk driver enforces its capacity."""
    volume = view.objects.get(VOLUMES, "", claim["spec"].get("volumeName", ""))
    if volume and not view.is_past and driver_of(volume) == DISK_DRIVER:
        used = view.volumes(Disk("")).size(volume["spec"]["csi"]["volumeHandle"])
        yield _space(used, whole(volume["spec"]["capacity"]["storage"]))


def empty_dirs(view: ClusterView, pod: Obj) -> Iterator[Gauge]:
    """Yield each mounted emptyDir that has a `sizeLimit`."""
    for volume in pod["spec"].get("volumes") or ():
        if (limit := whole((volume.get("emptyDir") or {}).get("sizeLimit") or 0)) and sync_context_of(view, pod):
            sizes = view.volumes(view.disk(node_of(pod))).own_sizes(node_of(pod))
            own = (size for key, size in sizes.items() if key.endswith(f"/{pod['metadata']['uid']}/{volume['name']}"))
            yield from (_space(size, limit, f"emptyDir {volume['name']}") for size in own)


def _space(used: int, limit: int, label: str = "") -> Gauge:
    text = tr("{percent} % in use", percent=100 * used // limit)
    return Gauge([Segment(used)], limit, label=label or tr("Disk"), text=text, tone=_tone(used, limit))


def _servers(view: ClusterView, pod: Obj) -> list[Server]:
    sample, key = node_of(pod) and view.newest_usage(node_of(pod)), str(key_of(pod))
    return [Server(row, sample) for row in sample.pods if row.pod == key] if sample else []


def _tone(used: float, limit: float) -> str:
    return "wait" if used > BUSY * limit else ""


def _label(resource: str) -> str:
    return {"cpu": "CPU", "memory": tr("Memory")}.get(resource, resource)


def _amount(resource: str, amount: int) -> str:
    return f"{amount}m" if resource == "cpu" else write_size(amount)
