"""Tells whether an open node has changed, at a fraction of the cost of rendering it.

The cluster's revision cannot: leader elections raise it all the time, and disks and rules change without it.
"""

from collections.abc import Iterator
from hashlib import blake2b

from django.utils.translation import get_language

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.node import heartbeat
from core.kubernetes.runtime import Disk
from core.kubernetes.runtime.records import Container, Portals, Rules
from core.kubernetes.runtime.stats import usage
from core.lib.kube.objects import Obj
from core.lib.kube.overwritten import ENDPOINT_SLICES
from core.lib.kube.resources import LEASES
from core.lib.kube.wellknown import NODE_LEASES
from core.web.dashboard.marks.ticks import CELLS_MAX
from core.web.dashboard.parts.node_model import Selection

RESOURCES = ("pods", "services", ENDPOINT_SLICES)
AGE_MAX = (
    12.0  # cluster seconds after which figures that drift, such as usage, are read again; above the Lease's period
)
GAUGE_STEPS = 20


def version_of(view: ClusterView, name: str, selection: Selection) -> str:
    """Return a text that changes whenever the part of the node `name` does. `view` must be of the present."""
    lease_age = heartbeat(view, name)
    inputs = (
        get_language(),
        view.is_shared,
        sorted(view.hidden),
        selection,
        view.status["components"],
        view.status["faults"],
        view.status["etcd"]["quorum"],
        (view.now if lease_age is None else lease_age) // AGE_MAX,
        [obj["metadata"].get("resourceVersion") for obj in _objects(view, name)],
        list(_on_disk(view.disk(name), view.now)),
    )
    return blake2b(repr(inputs).encode(), digest_size=8).hexdigest()


def _objects(view: ClusterView, name: str) -> Iterator[Obj]:
    objects = (view.unfiltered or view).objects
    yield from filter(None, (objects.get("nodes", "", name), objects.get(LEASES, NODE_LEASES, name)))
    for resource in RESOURCES:
        yield from objects.all(resource)


def _on_disk(disk: Disk, now: float) -> Iterator[object]:
    """Yield states instead of records: the clock alone changes a state, and each line of a log changes a record."""
    rules = disk.note(Rules)
    yield rules and (rules.boot, rules.text), disk.note(Portals)
    yield from ((each.name, each.id, each.done_at <= now) for each in disk.images)
    for sandbox in disk.sandboxes:
        pulls = [(pull, pull.done_at <= now) for pull in sandbox.pulls.values()]
        yield sandbox.id, sandbox.is_ready(now), sandbox.stopped_at, sandbox.is_removed, pulls
    for container in disk.containers:
        yield container.id, container.state(now), container.is_removed, _gauges(container, now)
        if task := container.task:
            yield len(task.files), [_probe(report) for report in task.reports.values() if isinstance(report, dict)]


def _gauges(container: Container, now: float) -> list[tuple[int, int]]:
    config = container.config
    if not config.cpu_limit and not config.memory_limit:
        return []
    used = usage(container, now)
    pairs = (used.cpu_millis, config.cpu_limit), (used.memory_bytes, config.memory_limit)
    return [(limit, round(GAUGE_STEPS * amount / limit)) for amount, limit in pairs if limit]


def _probe(report: Obj) -> tuple[object, int]:
    """A failure changes the ticks until they are full of failures."""
    return report.get("success"), max(-CELLS_MAX, report.get("streak", 0))
