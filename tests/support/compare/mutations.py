"""Valid and invalid variants of a sample object, each with one field set from the OpenAPI schema."""

from collections.abc import Iterator, Mapping
from copy import deepcopy
from typing import Any, NamedTuple

from core.lib.kube.definitions import definitions
from core.lib.kube.objects import Obj

Path = tuple[str | int, ...]

TIME = "2026-01-01T00:00:00Z"
VALUES: dict[str, tuple[Any, ...]] = {
    # type, format or definition → a plausible value, and then others
    "string": ("a", "", "Not valid!", "a" * 300),
    "byte": ("YQ==", "not base64"),
    "integer": (1, 0, -1, 100_000),
    "number": (1.5, -1),
    "boolean": (True, False),
    "IntOrString": (1, 0, -1, "50%", "200%", "Not valid!"),
    "Quantity": ("1", "0", "-1", "1500m", "lots"),
    "Time": (TIME, "yesterday"),
    "MicroTime": ("2026-01-01T00:00:00.000000Z", TIME),
    "RawExtension": ({"a": 1},),
}
KEYS = ("cpu", "example.com/a", "Not valid!")
SERVER_FIELDS = ("managedFields", "resourceVersion", "selfLink", "creationTimestamp")


class Mutation(NamedTuple):
    """Sets `value` at `path`. `parents` holds the value of each ancestor that the sample lacks."""

    path: Path
    value: Any
    parents: tuple[Any, ...]

    def __str__(self) -> str:
        field = "".join(f"[{step}]" if isinstance(step, int) else f".{step}" for step in self.path)
        return f"{field[1:]}={self.value!r:.60}"

    def apply(self, sample: Obj) -> Obj:
        result = deepcopy(sample)
        node: Any = result
        for step, parent in zip(self.path, (*self.parents, None), strict=True):
            if isinstance(node, list) and not node:
                node.append(None)
            if parent is None:
                node[step] = deepcopy(self.value)
            elif not (node[step] if isinstance(node, list) else node.get(step)):
                node[step] = deepcopy(parent)
            node = node[step]
        return result


class Schemas:
    """The peer's OpenAPI v3 schemas, limited to the fields that this project's version of Kubernetes also has."""

    def __init__(self, schemas: Mapping[str, Obj]) -> None:
        self.schemas = schemas

    def mutations(self, name: str) -> Iterator[Mutation]:
        """Yield the mutations of a kind's fields. A Pod template gets only those of the Pod spec's own fields."""
        for field, schema in self._fields(name).items():
            if field not in ("apiVersion", "kind"):
                yield from self._below(schema, (field,), ())

    def _fields(self, name: str) -> Obj:
        ours = definitions()[name].get("properties", {}) if name in definitions() else {}
        return {key: value for key, value in self.schemas[name].get("properties", {}).items() if key in ours}

    def _resolve(self, schema: Obj) -> tuple[str, Obj]:
        name = schema.get("allOf", [schema])[0].get("$ref", "").rpartition("/")[2]
        return name, self.schemas[name] if name else schema

    def _scalars(self, schema: Obj) -> tuple[Any, ...]:
        name, schema = self._resolve(schema)
        if "enum" in schema:
            return (*schema["enum"], "", "Other")
        keys = (name.rpartition(".")[2], schema.get("format"), schema.get("type"))
        return next((VALUES[key] for key in keys if key in VALUES), ())

    def _plausible(self, schema: Obj) -> Any:
        """Return a value with only the required fields."""
        if scalars := self._scalars(schema):
            return scalars[0]
        _, schema = self._resolve(schema)
        if "items" in schema:
            return [self._plausible(schema["items"])]
        return {key: self._plausible(schema["properties"][key]) for key in schema.get("required", ())}

    def _below(self, outer: Obj, path: Path, parents: tuple[Any, ...]) -> Iterator[Mutation]:
        name, schema = self._resolve(outer)
        if len(path) <= 2:
            yield Mutation(path, 7 if schema.get("type") == "string" else "wrong type", parents)
        if scalars := self._scalars(outer):
            yield from (Mutation(path, value, parents) for value in scalars)
        elif "items" in schema:
            yield Mutation(path, [], parents)
            yield Mutation(path, self._plausible(outer) * 2, parents)
            yield from self._below(schema["items"], (*path, 0), (*parents, []))
        elif isinstance(values := schema.get("additionalProperties"), dict):
            yield Mutation(path, {}, parents)
            yield from (Mutation(path, {key: self._plausible(values)}, parents) for key in KEYS)
            yield from (Mutation(path, {KEYS[0]: value}, parents) for value in self._scalars(values)[1:])
        elif name:
            yield Mutation(path, {}, parents)
            if "template" in path[:-2]:
                return
            for field, child in self._fields(name).items():
                if not (name.endswith(".ObjectMeta") and field in SERVER_FIELDS):
                    yield from self._below(child, (*path, field), (*parents, self._plausible(outer)))
