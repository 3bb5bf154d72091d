"""Finds the kind that a goal names, by any name that kubectl accepts."""

from collections.abc import Iterable, Iterator, Sequence
from functools import cache
from typing import NamedTuple

from core.lib.kube import node_pools
from core.lib.kube.declarations import declared_kinds, is_definition
from core.lib.kube.definitions import REFERENCE, Definition, definition_name
from core.lib.kube.objects import Obj
from core.lib.kube.resources import REGISTRY, Resource
from core.teaching.expressions.compiling import CUSTOM
from core.teaching.parsing.suggestions import suggestion
from core.terminal.workstation.addons import addon_objects

ADDONS = ("gateway-api.yaml", "chaos-mesh.yaml")
METADATA = {"$ref": f"{REFERENCE}io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta"}
UNDECLARED = (
    "for a custom resource that lab.yaml does not define, write its plural and group, as in widgets.example.com"
)


class UnknownKind(LookupError):
    """No kind has this name. `str()` is a message for the author."""


class ObjectKind(NamedTuple):
    """`resource` includes the group. `is_namespaced` is None, and the schema is empty, if its definition is unknown."""

    resource: str
    name: str
    is_namespaced: bool | None
    custom_schema: Definition | None = None

    @property
    def schema(self) -> Definition:
        """The schema of its objects."""
        if self.custom_schema is not None:
            return self.custom_schema
        return {"$ref": REFERENCE + definition_name(REGISTRY[self.resource])}


def find_kind(word: str, manifests: Sequence[Obj] = ()) -> ObjectKind:
    """Return a built-in kind, or one that `manifests` or an add-on defines. Raises UnknownKind."""
    name = word.lower()
    if name in _built_in():
        return _built_in()[name]
    known = _addons() | dict(_custom(manifests))
    if name in known:
        return known[name]
    known |= _built_in()
    groups = {kind.resource.partition(".")[2] for kind in known.values()}
    if CUSTOM.fullmatch(name) and name.partition(".")[2] not in groups:
        return ObjectKind(name, name, None, {})
    closest = suggestion(name, known)
    raise UnknownKind(f"unknown kind {word!r}{closest if closest.endswith('?') else f'; {UNDECLARED}'}")


@cache
def _built_in() -> dict[str, ObjectKind]:
    found: dict[str, ObjectKind] = {}
    for row in REGISTRY.values():
        if row.is_stored:
            stored = REGISTRY[row.stored_as or row.name]
            for name in _names(row, (row.singular, *row.short_names)):
                found.setdefault(name, ObjectKind(stored.name, stored.kind, stored.namespaced))
    return found


@cache
def _addons() -> dict[str, ObjectKind]:
    objects = [obj for name in ADDONS for obj in addon_objects(name)]
    return dict(_custom([*objects, *node_pools.addon_objects()]))


def _custom(manifests: Iterable[Obj]) -> Iterator[tuple[str, ObjectKind]]:
    for definition in filter(is_definition, manifests):
        for row in declared_kinds([definition]).values():
            names = definition["spec"]["names"]
            aliases = (row.singular, names.get("singular") or row.singular, *(names.get("shortNames") or ()))
            kind = ObjectKind(row.title, row.kind, row.namespaced, _stored_schema(definition))
            yield from ((name, kind) for name in _names(row, aliases))


def _stored_schema(definition: Obj) -> Definition:
    """Return the schema of the storage version. The API server adds the fields that every object has."""
    stored = (each for each in definition["spec"]["versions"] if isinstance(each, dict) and each.get("storage"))
    schema: Definition = (next(stored, {}).get("schema") or {}).get("openAPIV3Schema") or {}
    common = {"apiVersion": {"type": "string"}, "kind": {"type": "string"}, "metadata": METADATA}
    return schema | {"properties": (schema.get("properties") or {}) | common} if schema else {}


def _names(row: Resource, aliases: Iterable[str]) -> list[str]:
    endings = ("", f".{row.group}", f".{row.version}.{row.group}") if row.group else ("",)
    return [f"{name}{ending}" for name in (row.plural, *aliases) for ending in endings]
