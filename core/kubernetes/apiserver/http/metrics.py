"""The pages below `/metrics`: the API server's own metrics, and those of etcd and kube-state-metrics.

A real cluster serves the last two from Pods. A client outside cannot reach a simulated Pod's address, so they are below
`/metrics/cluster-viz` here. RBAC authorizes all of them as non-resource URLs.
"""

from collections.abc import Iterator, Mapping

from core.kubernetes.apiserver.http import health
from core.kubernetes.apiserver.http.directory import Entry
from core.kubernetes.apiserver.http.request_metrics import request_families
from core.kubernetes.apiserver.server import ApiServer
from core.kubernetes.etcd import space
from core.kubernetes.etcd.metrics import member_metrics
from core.lib.kube.errors import Forbidden
from core.lib.metrics import kube_state
from core.lib.metrics.exposition import Family, render, single
from core.models import Cluster
from core.models.labs import INTERNALS, LabRun

OWN_NOTICE = "the duration of a request is the virtual time for which it waited for etcd and webhooks"
STATE_NOTICE = "the API server computes these series; in a real cluster, a Deployment of kube-state-metrics serves them"
HIDDEN = "cluster-viz: this page shows the state of an etcd member, so it is hidden until the diagnosis of this drill"
BUILD_LABELS = {
    "build_date": "buildDate",
    "compiler": "compiler",
    "git_commit": "gitCommit",
    "git_tree_state": "gitTreeState",
    "git_version": "gitVersion",
    "go_version": "goVersion",
    "major": "major",
    "minor": "minor",
    "platform": "platform",
}


def page(entry: Entry, path: tuple[str, ...], version: Mapping[str, str]) -> str | None:
    """Return the page at the `path` below `/metrics`, or None. `version` is that of `/version`. Raises ApiError."""
    server = entry.server
    server.cache.catch_up()
    match path:
        case ():
            return render(_own(server, version), OWN_NOTICE)
        case ("slis",):
            return render([_health_checks(entry)])
        case ("cluster-viz", "kube-state-metrics"):
            return render(kube_state.families(server.cache.all, server.offset(entry.cluster)), STATE_NOTICE)
        case ("cluster-viz", "etcd", member):
            return _etcd(server.cluster_id, member)
        case _:
            return None


def _etcd(cluster_id: int, member: str) -> str:
    """Return the metrics page of an etcd member. Raises Forbidden while a drill hides the members."""
    if any(INTERNALS in run.fog for run in LabRun.objects.filter(cluster_id=cluster_id)):
        raise Forbidden(HIDDEN)
    return member_metrics(Cluster.read(cluster_id), member)


def _own(server: ApiServer, version: Mapping[str, str]) -> Iterator[Family]:
    yield from request_families(server)
    stored = [row for row in server.cache.registry.by_name.values() if row.is_stored and not row.stored_as]
    counts = [(row, server.cache.count(row.name)) for row in sorted(stored, key=lambda row: row.name)]
    by_group = [({"group": row.group, "resource": row.plural}, number) for row, number in counts]
    yield Family("apiserver_resource_objects", "The number of stored objects.", by_group)
    by_name = [({"resource": row.name}, number) for row, number in counts]
    yield Family("apiserver_storage_objects", "The number of stored objects. Use apiserver_resource_objects.", by_name)
    size = max(each.total for each in space.sizes(Cluster.read(server.cluster_id)).values())
    sizes = [({"storage_cluster_id": "etcd-0"}, size)]  # the number is that of the etcd cluster, not of a member
    yield Family("apiserver_storage_size_bytes", "The size of etcd's database file.", sizes)
    yield single("etcd_revision", "The newest revision. Only cluster-viz has this metric.", server.cache.revision)
    build = {label: version[name] for label, name in BUILD_LABELS.items()}
    yield Family("kubernetes_build_info", "The server's version, in the labels.", [(build, 1)])


def _health_checks(entry: Entry) -> Family:
    """The current result of each check. The results are not counted."""
    passes = {name: not check(entry) for name, check in health.CHECKS.items()}
    samples = [
        ({"name": name, "type": endpoint}, passes[name])
        for endpoint, names in health.ENDPOINTS.items()
        for name in names
    ]
    return Family("kubernetes_healthcheck", "[STABLE] This metric records the result of a single healthcheck.", samples)
