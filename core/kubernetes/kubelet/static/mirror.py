"""Mirror Pods: the read-only copies of static Pods in the API. Deleting one does not stop its containers.

Upstream: kubelet `pod/mirror_client.go`.
"""

from collections.abc import Callable
from contextlib import suppress

from core.kubernetes.client import Client, Result, again
from core.kubernetes.runtime.systemd.journal import UnitJournal, klog
from core.lib.kube.errors import ApiError, Conflict, NotFound, StoreTimeout, Unavailable
from core.lib.kube.objects import Obj, clone, is_deleting
from core.lib.kube.pods import is_mirror, runtime_uid
from core.lib.kube.times import parse_timestamp
from core.lib.kube.wellknown import MIRROR

RETRY = 2.0  # seconds until the next attempt while the API server does not respond
REFUSED_RETRY = 60.0  # and after it has refused a mirror Pod
CONFIRM_AFTER = 3.0
"""Seconds for which a deleted mirror Pod stays Terminating. `kubectl delete` waits forever if the Pod is replaced before
its watch has begun."""


class MirrorPods:
    """Writes the mirror Pods of one kubelet, and logs why it cannot."""

    def __init__(self, client: Client, journal: UnitJournal, now: Callable[[], float]) -> None:
        self.client, self.journal, self.now = client, journal, now

    async def sync(self, key: str, pod: Obj | None, bound: Obj | None, node: Obj | None) -> Result | None:
        """Make the API match the static Pod `pod`. `bound` is the API's Pod of that name on the node."""
        if bound is not None and not is_mirror(bound):
            return None
        if bound is not None and pod is not None and (wait := _confirmed_at(bound) - self.now()) > 0:
            return again(wait)
        try:
            await _write(self.client, pod, bound, node)
        except Conflict:
            raise  # the cache has the newer state by the time of the retry
        except (StoreTimeout, Unavailable) as error:
            return again(RETRY, error.message)
        except ApiError as error:
            self.log_refusal(key, error.message)
            return again(REFUSED_RETRY, error.message)
        self.log_refusal(key, "")
        return None

    def log_refusal(self, key: str, why: str) -> None:
        """Repeatedly log why a mirror Pod cannot be created. An empty `why` stops the message."""
        lines = [klog("E", "kubelet.go:3221", "Failed creating a mirror pod", err=why, pod=key)] if why else []
        self.journal.repeat(self.now(), f"mirror {key}", lines, REFUSED_RETRY)


def mirror_of(pod: Obj, node: Obj) -> Obj:
    """Return the mirror Pod to create for a static Pod. Its Node owns it."""
    meta, of_node = pod["metadata"], node["metadata"]
    owner = {"apiVersion": "v1", "kind": "Node", "name": of_node["name"], "uid": of_node["uid"], "controller": True}
    metadata = {name: meta[name] for name in ("name", "namespace", "labels") if name in meta}
    metadata |= {"annotations": meta["annotations"] | {MIRROR: meta["uid"]}, "ownerReferences": [owner]}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": pod["spec"]}


def _confirmed_at(mirror: Obj) -> float:
    meta = mirror["metadata"]
    if not is_deleting(mirror):
        return 0.0
    return parse_timestamp(meta["deletionTimestamp"]) - float(meta.get("deletionGracePeriodSeconds", 0)) + CONFIRM_AFTER


async def _write(client: Client, pod: Obj | None, mirror: Obj | None, node: Obj | None) -> None:
    """Delete an outdated mirror Pod, create a missing one, and give it the static Pod's status. Raises ApiError."""
    if mirror is not None and (pod is None or is_deleting(mirror) or runtime_uid(mirror) != runtime_uid(pod)):
        meta, mirror = mirror["metadata"], None
        with suppress(NotFound):
            precondition = {"uid": meta["uid"]}
            await client.delete(
                "pods", meta["namespace"], meta["name"], gracePeriodSeconds=0, preconditions=precondition
            )
    if pod is None:
        return
    if mirror is None:
        if node is None or is_deleting(pod):
            return
        mirror = await client.create("pods", clone(mirror_of(pod, node)))
    # Admission may have given the mirror Pod requests that the static Pod does not have.
    status = pod["status"] | {"qosClass": mirror["status"].get("qosClass")}
    if pod["status"] and status != mirror["status"]:
        await client.update_status("pods", {**mirror, "status": status})
