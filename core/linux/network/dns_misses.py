"""Why the cluster's DNS has no address for a name, and which name comes closest."""

import re
from difflib import get_close_matches
from enum import Enum, auto
from typing import NamedTuple

from core.lib.kube.objects import Key, Obj, key_of
from core.lib.kube.services import selects
from core.linux.network.dns import DOMAIN, answer, search_domains
from core.linux.network.objects import ListedObjects

WITH_EXTRAS = re.compile(r"""[\s"']*(?:\w+://)?([\w.-]+)(?::\d+)?/?[\s"']*""")


class Reason(Enum):
    """What a name lacks. With `SEARCH`, it resolves in one of the search domains."""

    SEARCH = auto()
    SERVICE = auto()
    DOMAIN = auto()
    ALIAS = auto()
    ENDPOINTS = auto()
    SUBDOMAIN = auto()
    HOSTNAME = auto()
    SYNTAX = auto()


class Miss(NamedTuple):
    """`service` and `pod` are what the name stands for. `found` is the nearest name, or the value that rules it out.

    `rivals` are other names that are as near.
    """

    reason: Reason
    service: Key
    found: str = ""
    pod: Obj | None = None
    rivals: tuple[str, ...] = ()


def service_key(host: str, namespace: str) -> Key:
    """Return the Service that a host name stands for in a Pod of this namespace."""
    name, home, *_ = *host.split("."), namespace
    return Key(namespace if home == "svc" else home, name)


def is_internal(objects: ListedObjects, host: str) -> bool:
    """Return whether a name is meant for the cluster, although it can end in a public domain such as `dev`."""
    name, *rest = host.split(".")
    if not rest or "svc" in rest or host.endswith(f".{DOMAIN}"):
        return True
    homes = [key_of(each).namespace for each in objects.list_all("services") if key_of(each).name == name]
    names = {key_of(each).name for kind in ("namespaces", "services") for each in objects.list_all(kind)}
    return len(rest) == 1 and (rest[0] in names or bool(get_close_matches(rest[0], homes)))


def why_unresolved(objects: ListedObjects, caller: Obj, host: str) -> Miss:
    """Examine a name as a Pod with the cluster's DNS settings looks it up."""
    namespace, (label, _, rest) = key_of(caller).namespace, host.partition(".")
    key, parent = service_key(host, namespace), service_key(rest, namespace)
    names = [host, *(f"{host}.{domain}" for domain in search_domains(namespace))]
    if full := next((name for name in names if answer(objects, "A", name).data("A")), ""):
        return Miss(Reason.SEARCH, key, full)
    if (bare := WITH_EXTRAS.fullmatch(host)) and bare[1] != host:
        meant = why_unresolved(objects, caller, bare[1])
        if meant.reason == Reason.SEARCH:
            return Miss(Reason.SYNTAX, meant.service, bare[1])
    pod = objects.get("pods", parent.namespace, label)
    subdomain = pod["spec"].get("subdomain", "") if pod else ""
    has_namesake = any(key_of(each).name == label for each in objects.list_all("services"))
    is_for_pod = rest and not has_namesake and (objects.get("services", *parent) or subdomain == parent.name)
    key, prefix = (parent, f"{label}.") if is_for_pod else (key, "")
    if (service := objects.get("services", *key)) is None:
        nearest, *rivals = ([] if is_for_pod else _nearest(objects, caller, key)) or [""]
        return Miss(Reason.SERVICE, key, nearest, rivals=tuple(rivals))
    if (full := f"{prefix}{key.name}.{key.namespace}.svc.{DOMAIN}") not in names:
        return Miss(Reason.DOMAIN, key, full)
    if alias := service["spec"].get("externalName"):
        return Miss(Reason.ALIAS, key, alias.removesuffix("."))
    if is_for_pod and pod and subdomain != key.name:
        return Miss(Reason.SUBDOMAIN, key, subdomain, pod)
    has_endpoints = answer(objects, "A", full.removeprefix(prefix)).data("A")
    return Miss(Reason.HOSTNAME, key, label, pod) if has_endpoints else Miss(Reason.ENDPOINTS, key)


def _nearest(objects: ListedObjects, caller: Obj, desired: Key) -> list[str]:
    """Return the host names of the Services that have this name in other namespaces, or else of similar ones."""
    others = (key_of(each) for each in objects.list_all("services") if not selects(each, caller))
    keys = [key for key in others if key != ("default", "kubernetes")]
    elsewhere = [f"{key.name}.{key.namespace}" for key in keys if key.name == desired.name]
    names = [key.name for key in keys if key.namespace == desired.namespace]
    extended = [name for name in names if name.startswith(desired.name) or desired.name.startswith(name)]
    stems = {name.removesuffix("service").removesuffix("svc"): name for name in names}
    similar = get_close_matches(desired.name.removesuffix("service").removesuffix("svc"), stems, cutoff=0.65)
    return elsewhere or extended or [stems[each] for each in similar[:1]]
