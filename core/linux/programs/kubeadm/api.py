"""kubeadm's client for the Kubernetes API."""

from dataclasses import dataclass
from functools import partial
from typing import Any, Self

from core.lib.kube.errors import is_status
from core.lib.kube.objects import Obj
from core.lib.kubeadm import kubeconfig
from core.lib.kubeadm.kubeconfig import Kubeconfig
from core.linux.kernel.calls import System
from core.linux.kernel.errors import HostCallError
from core.linux.programs.kubeadm import node
from core.linux.programs.kubeadm.node import KubeadmError

SYSTEM = "kube-system"
RBAC = "rbac.authorization.k8s.io"


class RequestError(KubeadmError):
    """The API server could not be reached, or refused. `reason` is that of its `Status`, such as `NotFound`."""

    def __init__(self, message: str, reason: str = "") -> None:
        super().__init__(message)
        self.reason = reason


@dataclass(frozen=True, slots=True)
class Api:
    """Sends requests with the credentials in `config`. An `insecure` client does not verify the server."""

    system: System
    config: Kubeconfig
    insecure: bool = False

    @classmethod
    def load(cls, system: System, path: str) -> Self:
        """Return the client that a kubeconfig file describes."""
        try:
            return cls(system, kubeconfig.load(path, partial(node.read, system)))
        except kubeconfig.KubeconfigError as error:
            raise KubeadmError(f"failed to load admin kubeconfig: {error}") from None

    def send(
        self, verb: str, resource: str, namespace: str = "", name: str = "", body: Obj | None = None, **options: str
    ) -> Obj:
        """Return the response to a request. A patch is a strategic merge patch. Raises RequestError."""
        request: dict[str, Any] = {
            "verb": verb,
            "resource": resource,
            "namespace": namespace,
            "name": name,
            "body": body,
        }
        try:
            answer: Obj = self.system.host_call(
                "kubeadm/request", config=list(self.config), insecure=self.insecure, options=options, **request
            )
        except HostCallError as error:
            raise RequestError(f"{_describe(verb, self.config.server, resource, namespace, name)}: {error}") from None
        if is_status(answer) and answer.get("status") == "Failure":
            raise RequestError(answer["message"], answer.get("reason", ""))
        return answer

    def find(self, resource: str, namespace: str, name: str) -> Obj | None:
        """Return an object, or None if there is none."""
        try:
            return self.send("get", resource, namespace, name)
        except RequestError as error:
            if error.reason != "NotFound":
                raise
        return None

    def put(self, resource: str, obj: Obj) -> Obj:
        """Create an object, or replace the one that has its name."""
        namespace, name = obj["metadata"].get("namespace", ""), obj["metadata"]["name"]
        if self.find(resource, namespace, name):
            return self.send("update", resource, namespace, name, obj)
        return self.send("create", resource, namespace, body=obj)

    def config_text(self, config_map: str, key: str) -> str:
        """Return a value of one of kubeadm's ConfigMaps."""
        text = (self.send("get", "configmaps", SYSTEM, config_map).get("data") or {}).get(key)
        if text is None:
            raise KubeadmError(f"unexpected error when reading {config_map} ConfigMap: {key} key value pair missing")
        return str(text)


def control_plane_pods(api: Api, component: str) -> list[Obj]:
    """Return the mirror Pods of a component."""
    pods: list[Obj] = api.send("list", "pods", SYSTEM, labelSelector=f"component={component},tier=control-plane")[
        "items"
    ]
    return pods


def _describe(verb: str, server: str, resource: str, namespace: str, name: str) -> str:
    """Return the method and the URL of a request, as the errors of Go's HTTP client start."""
    plural, _, group = resource.partition(".")
    parts = (server, f"apis/{group}/v1" if group else "api/v1", namespace and f"namespaces/{namespace}", plural, name)
    method = {"list": "Get", "create": "Post", "update": "Put"}.get(verb, verb.title())
    return f'{method} "{"/".join(filter(None, parts))}?timeout=10s"'
