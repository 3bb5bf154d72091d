"""What the names of a course stand for. A cluster keeps them in the ConfigMap of its kit, so forks and exports have them.

A client's change to them has no effect, because an alias could make a wrong manifest pass a check.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import asdict, dataclass, field
from typing import Any

import orjson

from core.lib.kube.objects import Obj
from core.lib.kube.overwritten import before_overwrite
from core.lib.kube.remembering import remembered

NAMESPACE, CONFIGMAP, KEY = "kube-public", "images.kit", "aliases"
INGRESS, GATEWAY = CONTROLLERS = ("ingress", "gateway")
SERVED = (
    'cluster-viz: the simulated controller serves this {kind} in place of "{name}", '
    "and ignores that controller's own annotations and resources"
)
PORTS = range(1, 65536)

Get = Callable[[str, str, str], Obj | None]
"""(resource, namespace, name) → the object."""


@dataclass(frozen=True, slots=True)
class Aliases:
    """Each key is the course's name, and each value is the simulator's.

    images     a repository → an image of the catalog, or one of CONTROLLERS
    described  a repository → the name under which the kit has its description
    ingress, gateway  the controllers and classes that each simulated controller also serves
    """

    images: Mapping[str, str] = field(default_factory=dict)
    described: Mapping[str, str] = field(default_factory=dict)
    ingress: Sequence[str] = ()
    gateway: Sequence[str] = ()
    nodes: Mapping[str, str] = field(default_factory=dict)
    ports: Mapping[str, int] = field(default_factory=dict)

    def encode(self) -> str:
        """Return JSON, or an empty string if there is no alias."""
        tables = {name: table for name, table in asdict(self).items() if table}
        return orjson.dumps(tables).decode() if tables else ""


NO_ALIASES = Aliases()


def aliases_of(get: Get) -> Aliases:
    """Return the aliases of a cluster."""
    return aliases_in(get("configmaps", NAMESPACE, CONFIGMAP))


def aliases_in(configmap: Obj | None) -> Aliases:
    """Return the aliases that the ConfigMap of a kit had before any client changed it."""
    if configmap is None:
        return NO_ALIASES
    data = before_overwrite(configmap).get("data") or {}
    return decode_aliases(data.get(KEY, ""))


@remembered(32, 64 << 10)
def decode_aliases(text: str) -> Aliases:
    """Return no aliases for a malformed text, which an imported cluster can have."""
    try:
        tables = orjson.loads(text)
        is_valid = all(_is_valid(name, table) for name, table in tables.items())
        return Aliases(**tables) if is_valid else NO_ALIASES
    except ValueError, TypeError, AttributeError:
        return NO_ALIASES


def _is_valid(name: str, table: Any) -> bool:
    if name in CONTROLLERS:
        return isinstance(table, list)
    if name == "ports":
        return all(type(port) is int and port in PORTS for port in table.values())
    return all(isinstance(value, str) for value in table.values())
