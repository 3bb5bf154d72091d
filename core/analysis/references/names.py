"""The objects that a Pod or an Ingress names, for readers that have one object and no view, such as the feed."""

from core.kubernetes.controllers.cluster.rootca import NAME as ROOT_CA
from core.lib.kube.ingresses import service_backends
from core.lib.kube.objects import Obj
from core.lib.kube.secret_uses import config_sources
from core.lib.kube.storage import CLAIMS, claims_of

CONFIGMAPS, SECRETS = "configmaps", "secrets"
FIELDS = {
    **dict.fromkeys(("configMap", "configMapRef", "configMapKeyRef"), CONFIGMAPS),
    **dict.fromkeys(("secret", "secretRef", "secretKeyRef"), SECRETS),
}
"""The fields of a volume, a projection or a variable that name an object, and that object's resource."""


def used_by(pod: Obj) -> list[str]:
    """Return `resource/name` of each claim, ConfigMap and Secret of a Pod. `?` follows if the Pod starts without it.

    The cluster's CA certificate is left out, because every Pod mounts it.
    """
    required = {f"{CLAIMS}/{name}": True for name in claims_of(pod).values()}
    for source in config_sources(pod["spec"]):
        for field in source:
            if field in FIELDS and (reference := source[field]):
                name = f"{FIELDS[field]}/{reference.get('name') or reference.get('secretName', '')}"
                required[name] = required.get(name, False) or not reference.get("optional")
    for reference in pod["spec"].get("imagePullSecrets") or ():
        required.setdefault(f"{SECRETS}/{reference.get('name', '')}", False)
    required.pop(f"{CONFIGMAPS}/{ROOT_CA}", None)
    return [name if is_required else f"{name}?" for name, is_required in required.items()]


def routes_of(ingress: Obj) -> list[list[str]]:
    """Return `[host and path, name of the Service]` for each route of an Ingress. `*` is the default backend."""
    return [[route, service.get("name", "")] for route, service in service_backends(ingress)]
