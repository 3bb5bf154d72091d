"""The writes of a kubelet whose containers start and stop at once. The containers of a Job succeed."""

from collections.abc import Iterable, Iterator
from zlib import crc32

from core.lib.kube.objects import Obj, is_deleting, labels_of
from core.lib.kube.times import timestamp
from tests.support.compare.servers import Call

STRATEGIC = "application/strategic-merge-patch+json"
CAPACITY = {"cpu": "1000", "memory": "1000Gi", "pods": "1000"}


def node_names(run: str) -> list[str]:
    return [f"{run}-node-{number}" for number in (1, 2)]


def heartbeat(node: str, now: float) -> Call:
    ready = {"type": "Ready", "status": "True", "lastHeartbeatTime": timestamp(now)}
    status = {"capacity": CAPACITY, "allocatable": CAPACITY, "conditions": [ready]}
    return Call("heartbeat", "PATCH", f"/api/v1/nodes/{node}/status", {"status": status}, STRATEGIC)


def sync(pods: Iterable[Obj], now: float) -> Iterator[Call]:
    """Yield a request for each Pod that waits for its kubelet."""
    for pod in pods:
        if not pod["spec"].get("nodeName"):
            continue
        meta = pod["metadata"]
        path = f"/api/v1/namespaces/{meta['namespace']}/pods/{meta['name']}"
        if meta.get("deletionGracePeriodSeconds"):
            yield Call("stop", "DELETE", path, {"gracePeriodSeconds": 0, "preconditions": {"uid": meta["uid"]}})
        elif pod["status"]["phase"] == "Pending" and not is_deleting(pod):
            yield Call("start", "PATCH", f"{path}/status", {"status": _started(pod, now)}, STRATEGIC)


def _started(pod: Obj, now: float) -> Obj:
    is_running = "job-name" not in labels_of(pod)
    address = "10.244.{}.{}".format(*crc32(pod["metadata"]["uid"].encode()).to_bytes(4))
    return {
        "phase": "Running" if is_running else "Succeeded",
        "conditions": [{"type": "Ready", "status": str(is_running), "lastTransitionTime": timestamp(now)}],
        "podIP": address,
        "podIPs": [{"ip": address}],
    }
