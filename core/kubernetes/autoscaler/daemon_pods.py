"""The DaemonSet Pods that the autoscaler expects on a new node.

A Pod can request more than its template: the API server copies limits to missing requests, and admission adds defaults,
sidecars and overhead. So an existing Pod stands for its DaemonSet, and its requests are remembered for an empty pool.

Upstream: `simulator/node_info_utils.go` copies the Pods of one of the pool's nodes, and caches them.
"""

from collections.abc import Iterable

from core.lib.kube import unreadable
from core.lib.kube.objects import Obj, controller_of, key_of
from core.lib.kube.pods import as_written, resources_of

Requests = dict[str, str]


class DaemonPods:
    """`requests` has, for each version of a DaemonSet, what its Pods request if that differs from its template."""

    def __init__(self, daemon_sets: Iterable[Obj], pods: Iterable[Obj], remembered: dict[str, Requests]) -> None:
        self._newest = _newest_by_owner(pods)
        self.requests: dict[str, Requests] = {}
        for owner in daemon_sets:
            version = _version_of(owner)
            pod = self._newest.get(owner["metadata"]["uid"])
            try:
                requests = remembered.get(version) if pod is None else _changed_requests(owner, pod)
            except Exception as error:
                unreadable.report(error, owner)
                continue
            if requests:
                self.requests[version] = requests

    def pod_for(self, owner: Obj, node: str) -> Obj:
        """Return the Pod that a DaemonSet would run on a new node."""
        template = owner["spec"]["template"]
        spec = template["spec"]
        if pod := self._newest.get(owner["metadata"]["uid"]):
            spec = pod["spec"] | {"nodeName": node}
        elif requests := self.requests.get(_version_of(owner)):
            spec = spec | {"resources": {"requests": requests}}
        identity = key_of(owner)._asdict() | {"uid": f"{key_of(owner)}/{node}"}
        return {"metadata": template["metadata"] | identity, "spec": spec}


def _version_of(owner: Obj) -> str:
    return f"{owner['metadata']['uid']}/{owner['metadata'].get('generation', 1)}"


def _newest_by_owner(pods: Iterable[Obj]) -> dict[str, Obj]:
    newest: dict[str, Obj] = {}
    for pod in pods:
        owner = controller_of(pod)
        if owner is not None and owner["kind"] == "DaemonSet":
            newest[owner["uid"]] = max(newest.get(owner["uid"], pod), pod, key=_creation_order)
    return newest


def _creation_order(pod: Obj) -> tuple[str, str]:
    return pod["metadata"]["creationTimestamp"], pod["metadata"]["name"]


def _changed_requests(owner: Obj, pod: Obj) -> Requests | None:
    actual = resources_of(pod["spec"])
    is_as_declared = actual == resources_of(owner["spec"]["template"]["spec"])
    return None if is_as_declared else as_written(actual, pod["spec"])
