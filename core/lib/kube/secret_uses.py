"""Finds the Secrets and ConfigMaps that a Pod uses."""

from collections.abc import Iterator

from core.lib.kube.objects import Obj
from core.lib.kube.pods import containers_of


def secret_names(pod: Obj) -> set[str]:
    """Return the Secrets that a Pod's volumes and variables name. Its containers cannot read a pull Secret."""
    entries = (each.get(key) for each in config_sources(pod["spec"]) for key in ("secret", "secretRef", "secretKeyRef"))
    return {entry.get("name") or entry.get("secretName", "") for entry in entries if entry}


def all_containers(spec: Obj) -> list[Obj]:
    """Return a Pod's init, regular and ephemeral containers."""
    return [*containers_of(spec), *(spec.get("ephemeralContainers") or ())]


def config_sources(spec: Obj) -> Iterator[Obj]:
    """Yield the volumes, projections and sources of variables, which can name a ConfigMap or Secret."""
    for volume in spec.get("volumes") or ():
        yield volume
        yield from (volume.get("projected") or {}).get("sources") or ()
    for container in all_containers(spec):
        yield from container.get("envFrom") or ()
        yield from (variable.get("valueFrom") or {} for variable in container.get("env") or ())
