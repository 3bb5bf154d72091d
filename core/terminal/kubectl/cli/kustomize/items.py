"""The objects of a kustomization while it is built, and paths into them."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

from core.lib.kube.objects import Obj
from core.lib.kube.resources import find_by_kind
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.cli.kustomize.loading import parse_yaml
from core.terminal.kubectl.manifest.documents import pieces

NO_IDENTITY = "error: {path}: missing kind or metadata.name in object"


@dataclass(slots=True)
class Item:
    """One object. Patches and references also find it by the names and namespaces that it had before."""

    obj: Obj
    needs_hash: bool = False
    earlier_names: set[str] = field(default_factory=set)
    earlier_namespaces: set[str] = field(default_factory=set)

    @property
    def kind(self) -> str:
        """Its kind."""
        return str(self.obj["kind"])

    @property
    def api_version(self) -> str:
        """Its group and version."""
        return str(self.obj.get("apiVersion", ""))

    @property
    def name(self) -> str:
        """Its current name."""
        return str(self.obj["metadata"]["name"])

    @property
    def namespace(self) -> str:
        """Its current namespace. Kustomize takes none for `default`."""
        return str(self.obj["metadata"].get("namespace") or "default")

    @property
    def names(self) -> set[str]:
        """Its current and earlier names."""
        return {self.name, *self.earlier_names}

    @property
    def namespaces(self) -> set[str]:
        """Its current and earlier namespaces."""
        return {self.namespace, *self.earlier_namespaces}

    @property
    def is_namespaced(self) -> bool:
        """Whether it belongs in a namespace, which Kustomize assumes of an unknown kind."""
        row = find_by_kind(self.api_version, self.kind)
        return row.namespaced if row else self.kind not in ("CustomResourceDefinition", "APIService")

    def __str__(self) -> str:
        group, _, version = self.api_version.rpartition("/")
        return (
            f"{self.kind}.{version}.{group or '[noGrp]'}/{self.name}.{self.obj['metadata'].get('namespace', '[noNs]')}"
        )

    def rename(self, name: str) -> None:
        """Change its name, and remember the old one."""
        self.earlier_names.add(self.name)
        self.obj["metadata"]["name"] = name

    def is_same(self, other: Item) -> bool:
        """Report whether `other` names this object, as it is or as it was."""
        return self.kind == other.kind and other.name in self.names and other.namespace in self.namespaces


def item_of(path: str, obj: Any) -> Item:
    """Raises Failed for a value that is not an object with a kind and a name."""
    meta = obj.get("metadata") if isinstance(obj, dict) else None
    if not isinstance(meta, dict) or not meta.get("name") or not obj.get("kind"):
        raise Failed(NO_IDENTITY.format(path=path))
    return Item(obj)


def documents_of(path: str, text: str) -> Iterator[Any]:
    """Yield the documents of a file, and the items of a List. Raises Failed."""
    last_line = text.count("\n")
    for lines_before, piece in pieces(text):
        end = "\n" if lines_before + piece.count("\n") < last_line else ""  # a block scalar includes it
        value = parse_yaml(path, "\n" * lines_before + piece + end)
        is_list = isinstance(value, dict) and str(value.get("kind")).endswith("List")
        yield from value["items"] if is_list and isinstance(value.get("items"), list) else [value]


def maps_at(value: Any, path: str, *, create: bool = False) -> Iterator[Obj]:
    """Yield the maps at a dotted path, through any lists. `create` adds missing maps, but no list that ends in `[]`."""
    if isinstance(value, list):
        for item in value:
            yield from maps_at(item, path, create=create)
    elif isinstance(value, dict) and not path:
        yield value
    elif isinstance(value, dict):
        name, _, rest = path.partition(".")
        if create and value.get(name) is None and not name.endswith("[]"):
            value[name] = {}
        yield from maps_at(value.get(name.removesuffix("[]")), rest, create=create)


def all_maps(value: Any) -> Iterator[Obj]:
    """Yield every map in a value."""
    if isinstance(value, dict):
        yield value
    for inner in value.values() if isinstance(value, dict) else value if isinstance(value, list) else ():
        yield from all_maps(inner)
