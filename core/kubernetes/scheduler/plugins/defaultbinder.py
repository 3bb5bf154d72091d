"""DefaultBinder: posts the Binding to the API server, which writes `spec.nodeName` if the pod has none yet."""

from core.kubernetes.client import Client
from core.kubernetes.scheduler.framework import Bind
from core.kubernetes.scheduler.handle import Handle
from core.kubernetes.scheduler.podinfo import PodInfo


class DefaultBinder(Bind):
    """The only plugin that binds."""

    name = "DefaultBinder"

    def __init__(self, handle: Handle) -> None:
        """Needs nothing of the handle."""

    async def bind(self, client: Client, pod: PodInfo, node: str) -> None:
        """With the pod's uid, so that one made anew under the same name is not bound by mistake."""
        name = pod.pod["metadata"]["name"]
        binding = {
            "apiVersion": "v1",
            "kind": "Binding",
            "metadata": {"name": name, "namespace": pod.namespace, "uid": pod.uid},
            "target": {"kind": "Node", "name": node},
        }
        await client.create("pods", binding, name=name, subresource="binding")
