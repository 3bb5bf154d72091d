"""DefaultBinder: posts the Binding to the API server, which writes `spec.nodeName` if the Pod has none yet.

Upstream: `pkg/scheduler/framework/plugins/defaultbinder`. Ours yields the request to the engine, which writes many
Bindings in one transaction.
"""

from core.kubernetes.client import Client
from core.kubernetes.scheduler.framework import Bind
from core.kubernetes.scheduler.handle import Handle
from core.kubernetes.scheduler.podinfo import PodInfo


class DefaultBinder(Bind):
    """The Bind plugin that assigns a Pod to a node through the `binding` subresource."""

    name = "DefaultBinder"

    def __init__(self, handle: Handle) -> None:
        """Create the plugin, which does not use the framework handle."""

    async def bind(self, client: Client, pod: PodInfo, node: str) -> None:
        """Create the Pod's Binding. It includes the UID, so that a new Pod with the same name is not bound by mistake."""
        name = pod.pod["metadata"]["name"]
        binding = {
            "apiVersion": "v1",
            "kind": "Binding",
            "metadata": {"name": name, "namespace": pod.namespace, "uid": pod.uid},
            "target": {"kind": "Node", "name": node},
        }
        await client.create("pods", binding, name=name, subresource="binding")
