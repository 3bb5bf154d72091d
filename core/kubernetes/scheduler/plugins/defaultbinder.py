"""DefaultBinder: posts the Binding to the API server, which writes `spec.nodeName` if the Pod has none yet.

Upstream: `pkg/scheduler/framework/plugins/defaultbinder`. Ours yields the request to the engine, which writes many
Bindings in one transaction.
"""

from core.kubernetes.client import Client
from core.kubernetes.client.calls import create_request
from core.kubernetes.scheduler.framework import Bind
from core.kubernetes.scheduler.handle import Handle
from core.kubernetes.scheduler.podinfo import PodInfo
from core.lib.kube.objects import Obj
from core.lib.kube.requests import Request


class DefaultBinder(Bind):
    """The Bind plugin that assigns a Pod to a node through the `binding` subresource."""

    name = "DefaultBinder"

    def __init__(self, handle: Handle) -> None:
        """Create the plugin, which does not use the framework handle."""

    async def bind(self, client: Client, pod: PodInfo, node: str) -> None:
        """Create the Pod's Binding."""
        await client.request(binding_request(pod.pod, node))


def binding_request(pod: Obj, node: str) -> Request:
    """Build the request that binds a Pod. It has the UID, so that a new Pod with the same name is not bound by mistake."""
    meta = pod["metadata"]
    binding = {
        "apiVersion": "v1",
        "kind": "Binding",
        "metadata": {"name": meta["name"], "namespace": meta["namespace"], "uid": meta.get("uid", "")},
        "target": {"kind": "Node", "name": node},
    }
    return create_request("pods", binding, name=meta["name"], subresource="binding")
