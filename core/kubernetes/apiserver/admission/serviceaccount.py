"""ServiceAccount: gives every Pod a ServiceAccount and a volume with its token, the cluster's CA certificate and its
namespace.

The volume `kube-api-access-…` is projected: the kubelet asks for the token itself and renews it.
Reference: plugin/pkg/admission/serviceaccount/admission.go.
"""

from random import Random
from typing import Any

from core.kubernetes.apiserver.admission.base import PODS, Attempt, Plugin
from core.kubernetes.apiserver.processing.batch import Batch
from core.lib.kube.names import suffix
from core.lib.kube.objects import Obj
from core.lib.kube.wellknown import MIRROR
from core.lib.language import noted

DEFAULT = "default"
MOUNT_PATH = "/var/run/secrets/kubernetes.io/serviceaccount"
VOLUME_PREFIX = "kube-api-access-"
TOKEN_SECONDS = 3607  # an hour and a bit: odd on purpose, so that it can be told from what a person asked for
NOT_FOUND = 'error looking up service account {namespace}/{name}: serviceaccount "{name}" not found'


class ServiceAccount(Plugin):
    """Assigns a ServiceAccount to each Pod: `default`, unless the Pod names another."""

    name = "ServiceAccount"
    resources = PODS

    def mutate(self, attempt: Attempt, batch: Batch) -> str | None:
        """Mount the account's token, and take over its pull secrets."""
        pod = attempt.obj
        assert pod is not None
        if MIRROR in (pod["metadata"].get("annotations") or {}):
            return None
        spec = pod["spec"]
        name = spec.get("serviceAccountName") or spec.get("serviceAccount") or DEFAULT
        account = batch.find("serviceaccounts", attempt.namespace, name)
        if account is None:
            refusal = attempt.forbidden(NOT_FOUND.format(namespace=attempt.namespace, name=name))
            refusal.premature = name == DEFAULT  # of a namespace just created the controller makes it right now
            raise refusal
        spec["serviceAccountName"] = spec["serviceAccount"] = name
        if account.get("imagePullSecrets") and not spec.get("imagePullSecrets"):
            spec["imagePullSecrets"] = [dict(secret) for secret in account["imagePullSecrets"]]
        if spec.get("automountServiceAccountToken", account.get("automountServiceAccountToken", True)):
            self._mount(spec, batch)
        return noted("runs as ServiceAccount {name}", name=name)

    def _mount(self, spec: dict[str, Any], batch: Batch) -> None:
        """Add the projected token volume to a Pod, and mount it in each container that has nothing at that path."""
        containers = [
            container
            for container in (*(spec.get("initContainers") or ()), *(spec.get("containers") or ()))
            if all(mount.get("mountPath") != MOUNT_PATH for mount in container.get("volumeMounts") or ())
        ]
        if not containers:
            return
        volume = VOLUME_PREFIX + suffix(batch.random)
        for container in containers:
            mounts = container.get("volumeMounts") or []
            container["volumeMounts"] = [*mounts, {"name": volume, "readOnly": True, "mountPath": MOUNT_PATH}]
        spec["volumes"] = [*(spec.get("volumes") or ()), {"name": volume, "projected": _projection()}]


def with_new_volume_name(spec: Obj, random: Random) -> Obj:
    """Return an admitted spec as the plugin makes it for another Pod. The result shares the unchanged parts."""
    volumes = spec.get("volumes")
    if not volumes or not (old := volumes[-1]["name"]).startswith(VOLUME_PREFIX):
        return spec
    renamed = {"name": VOLUME_PREFIX + suffix(random)}
    spec = spec | {"volumes": [*volumes[:-1], volumes[-1] | renamed]}
    for kind in ("initContainers", "containers"):
        if kind in spec:
            spec[kind] = containers = list(spec[kind])
            for index, container in enumerate(containers):
                *others, last = container["volumeMounts"]
                if last["name"] == old:
                    containers[index] = container | {"volumeMounts": [*others, last | renamed]}
    return spec


def _projection() -> dict[str, Any]:
    namespace = {"path": "namespace", "fieldRef": {"apiVersion": "v1", "fieldPath": "metadata.namespace"}}
    return {
        "sources": [
            {"serviceAccountToken": {"expirationSeconds": TOKEN_SECONDS, "path": "token"}},
            {"configMap": {"name": "kube-root-ca.crt", "items": [{"key": "ca.crt", "path": "ca.crt"}]}},
            {"downwardAPI": {"items": [namespace]}},
        ],
        "defaultMode": 420,
    }
