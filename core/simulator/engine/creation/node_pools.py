"""Creates the first node pools of a cluster. Their machines need no start-up time."""

from collections.abc import Iterable
from itertools import count

from core.kubernetes.apiserver.server import ApiServer
from core.kubernetes.cloud.machines import Launch
from core.lib.kube.cluster_options import BadCluster, ClusterOptions
from core.lib.kube.errors import ApiError
from core.lib.kube.node_addresses import ordinal
from core.lib.kube.node_pools import API_VERSION, FIRST_MACHINES, KIND, NODE_POOLS, is_pool
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.requests import APISERVER, Request
from core.models import Cluster, Component
from core.models.limits import GUEST

REPLICAS_MAX = 5000  # the largest `maxSize` that a NodePool can have


def first_pools(options: ClusterOptions, workers: int, manifests: Iterable[Obj]) -> list[Request]:
    """Return the requests that create the pool `worker` and the other pools in `manifests`. Raises BadCluster."""
    given = {str(obj.get("metadata", {}).get("name")): obj for obj in manifests if is_pool(obj)}
    if options.autoscale:
        first = given.pop("worker", {"apiVersion": API_VERSION, "kind": KIND, "metadata": {"name": "worker"}})
        size = {"replicas": workers, "minSize": options.autoscale[0], "maxSize": options.autoscale[1]}
        spec = first.get("spec", {})
        given = {"worker": first | {"spec": size | spec if isinstance(spec, dict) else spec}, **given}
    elif given:
        raise BadCluster("a NodePool needs the setting autoscale")
    pools, strict = given.values(), {"fieldValidation": "Strict"}
    return [Request("create", NODE_POOLS, body=pool, user=APISERVER, version="v1", options=strict) for pool in pools]


def first_machines(pools: Iterable[Obj]) -> list[tuple[Obj, str]]:
    """Return the pool and the name of each machine with which a cluster starts. The pools need not be valid."""
    machines = [(pool, name) for pool in pools for name in _given_names(pool)]
    used = {ordinal(name) for _, name in machines if name}
    free = (number for number in count(1) if number not in used)
    return [(pool, name or f"{pool['metadata']['name']}-{next(free)}") for pool, name in machines]


def _given_names(pool: Obj) -> list[str]:
    """Return a name for each machine, or an empty string where the pool leaves it open."""
    match pool:
        case {"metadata": {"name": str(), "annotations": dict(given)}} if str(given.get(FIRST_MACHINES, "")).strip():
            return str(given[FIRST_MACHINES]).split()
        case {"metadata": {"name": str()}, "spec": {"replicas": int(replicas)}}:
            return [""] * max(0, min(replicas, REPLICAS_MAX))
    return []


def create_pools(cluster: Cluster, requests: list[Request]) -> None:
    """Store the pools and their machines, before a worker drives the cluster. Raises BadCluster."""
    pools: list[Obj] = []
    for pool in ApiServer(cluster.pk, lambda row: row.started).execute(requests) if requests else ():
        if isinstance(pool, ApiError):
            raise BadCluster(pool.message)
        pools.append(pool)
        room = GUEST.nodes - cluster.components.filter(kind="node").count()  # a student may get this cluster later
        if len(first_machines(pools)) > (most := max([room, *(cluster.options.autoscale or ())])):
            raise BadCluster(f"the node pools can start with at most {most} machines")
    machines = first_machines(pools)
    used = [ordinal(name) for _, name in machines]
    for pool, name in machines:
        launch = Launch(key_of(pool).name, pool["spec"]["template"], cluster.started)
        if name != f"{launch.pool}-{ordinal(name) or 1}" or used.count(ordinal(name)) > 1:
            raise BadCluster(f"{FIRST_MACHINES}: {name:.80} must be {launch.pool}-NUMBER, with an unused number")
        Component.objects.bulk_create(Component.on_node(cluster, name, cluster.started, launch=launch._asdict()))
