"""Compares a healed `GeneratedCluster` with its specs. Only the gaps use code of a controller."""

from collections import Counter
from collections.abc import Iterator

from core.analysis.gaps import gaps_of
from core.lib.kube.events import about, happened_at
from core.lib.kube.objects import Obj, controller_of, is_deleting, key_of, labels_of
from core.lib.kube.pods import is_finished, is_ready
from core.lib.kube.taints import taints_of
from core.lib.kube.wellknown import SERVICE_NAME
from tests.support.analysis.gaps import line_of
from tests.support.analysis.generated_cluster import WORKERS, GeneratedCluster
from tests.support.kubernetes.controllers.changes import SLICES
from tests.support.traffic.clusters import view_of
from tests.support.world import World


def differences(cluster: GeneratedCluster) -> Iterator[str]:
    """Yield a line for each gap, unready Pod, wrong count, wrong list of endpoints and taint."""
    world = cluster.world
    yield from map(line_of, gaps_of(view_of(world)))
    pods = [pod for pod in world.all("pods", "default") if not is_finished(pod)]
    yield from (_last_event(world, pod) for pod in pods if is_deleting(pod) or not is_ready(pod))
    counts = Counter(labels_of(pod)["app"] for pod in pods if controller_of(pod))
    for name, resource in cluster.workloads.items():
        if counts[name] != world.get(resource, "default", name)["spec"]["replicas"]:
            yield f"{name} has {counts[name]} Pods"
        app = world.get("services", "default", name)["spec"]["selector"]["app"]
        selected = (pod for pod in pods if labels_of(pod)["app"] == app)
        expected = sorted((pod["status"].get("podIP", ""), True) for pod in selected)
        if (listed := sorted(_endpoints(world, name))) != expected:
            yield f"{name} has the endpoints {listed}, not {expected}"
    yield from (f"{name} is tainted" for name in WORKERS if taints_of(world.get("nodes", "", name)))


def _last_event(world: World, pod: Obj) -> str:
    uid = pod["metadata"]["uid"]
    events = (each for each in world.all("events") if about(each).get("uid") == uid)
    last = max(events, key=happened_at, default={})
    return f"{key_of(pod)} is not ready: {last.get('message')}"


def _endpoints(world: World, service: str) -> Iterator[tuple[str, bool]]:
    for entry in world.all(SLICES, "default"):
        if labels_of(entry)[SERVICE_NAME] == service:
            for endpoint in entry.get("endpoints") or ():
                yield endpoint["addresses"][0], endpoint["conditions"]["ready"]
