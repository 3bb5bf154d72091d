"""Hides what a container's stored configuration got from Secrets.

A Secret may have changed or been deleted since the container started. So the Pod's references, which are immutable,
decide what is hidden. After `envFrom` with a Secret, that is every variable with its prefix and no other known source.
"""

from collections.abc import Collection
from dataclasses import replace

from core.kubernetes.kubelet.environment import REFERENCE, Find, default_variables, expand
from core.kubernetes.runtime.records import Config
from core.lib.kube.objects import Obj

STAR = "*"


def redacted(config: Config, container: Obj, find: Find) -> Config:
    """Return the configuration with stars for secret values. `container` is its entry in the Pod's spec."""
    hidden = secret_variables(config, container, find)
    env = {name: STAR * len(value.encode()) if name in hidden else value for name, value in config.env.items()}
    variables = {**default_variables(config.hostname, config.services), **env}

    def words(field: str) -> tuple[str, ...]:
        templates = container.get(field) or ()
        if any(_refers_to(hidden, template) for template in templates):
            return tuple(expand(template, variables) for template in templates)
        return tuple(getattr(config, field))

    mounts = container.get("volumeMounts") or ()
    volumes = {mount["name"] for mount in mounts if _refers_to(hidden, mount.get("subPathExpr", ""))}
    volume_mounts = tuple(
        replace(mount, folder=f"/{STAR}") if mount.name in volumes else mount for mount in config.volume_mounts
    )
    return replace(config, env=env, command=words("command"), args=words("args"), volume_mounts=volume_mounts)


def secret_variables(config: Config, container: Obj, find: Find) -> set[str]:
    """Return the names of the variables whose values can have come from a Secret."""
    sources = container.get("envFrom") or ()
    prefixes = tuple(source.get("prefix", "") for source in sources if "secretRef" in source)
    hidden = {name for name in config.env if name.startswith(prefixes)}
    for variable in container.get("env") or ():
        source = variable.get("valueFrom") or {}
        if "secretKeyRef" in source or _refers_to(hidden, variable.get("value", "")):
            hidden.add(variable["name"])
        elif not source.get("configMapKeyRef", {}).get("optional"):  # a missing key leaves the earlier value
            hidden.discard(variable["name"])
    for source in sources:
        if "configMapRef" in source:
            data = (find("configmaps", source["configMapRef"].get("name", "")) or {}).get("data") or {}
            public = {source.get("prefix", "") + key: value for key, value in data.items()}
            hidden -= {name for name, value in public.items() if config.env.get(name) == value}
    return hidden


def _refers_to(names: Collection[str], template: str) -> bool:
    return any(name in names for name in REFERENCE.findall(template))
