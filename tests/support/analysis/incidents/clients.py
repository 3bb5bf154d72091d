"""What the clients of an application get. Nothing here reads problems or incidents."""

from core.journal.traffic import counted_between, edges_in
from core.lib.kube.objects import key_of
from tests.support.traffic.clusters import kubectl
from tests.support.world import World

SECONDS, FAILED_SHARE, SLOW_MILLIS = 12, 0.05, 250


def are_served(world: World) -> bool | None:
    """Judge by the log of the Deployment `client`, or else by the users outside the cluster. None means no clients."""
    if any(key_of(each).name == "client" for each in world.all("deployments.apps", "default")):
        lines = kubectl(world, f"logs deployment/client --since={SECONDS}s").splitlines()
        return "served" in lines and "failed" not in lines
    edges = [
        each for each in edges_in(counted_between(world.cluster.pk, world.now - SECONDS, world.now)) if not each.source
    ]
    if not edges:
        return None
    return all(each.failed <= FAILED_SHARE * each.requests and each.millis < SLOW_MILLIS for each in edges)
