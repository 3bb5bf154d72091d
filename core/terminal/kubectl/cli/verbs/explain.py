"""`kubectl explain deployment.spec.replicas`: prints the OpenAPI description of a kind or a field."""

import textwrap
from collections.abc import Iterator
from typing import Any

from core.lib.kube.registry import Registry
from core.lib.kube.resources import Resource
from core.terminal.kubectl.cli.invocation import Failed, Invocation, Output, kind_of
from core.terminal.kubectl.schema import root_of, schemas_of

NO_TYPE = (
    'error: You must specify the type of resource to explain. Use "kubectl api-resources" for a complete list of '
    "supported resources."
)
NO_FIELD = 'error: field "{name}" does not exist'
WIDTH = 76
ENUM_MAX = 4  # values shown in a list of fields

Schema = dict[str, Any]


class Schemas:
    """The OpenAPI v3 schemas of one API group."""

    def __init__(self, row: Resource, registry: Registry) -> None:
        self.by_name = schemas_of(row, registry)

    def chain(self, schema: Schema) -> list[Schema]:
        """Return a schema and those that it leads to through references, list items and map values."""
        references = (part for part in schema.get("allOf", ()) if "$ref" in part)
        inner = schema.get("items") or schema.get("additionalProperties") or next(references, None)
        if "$ref" in schema:
            inner = self.by_name[schema["$ref"].rpartition("/")[2]]
        return [schema, *(self.chain(inner) if isinstance(inner, dict) else ())]

    def type_name(self, schema: Schema) -> str:
        """Return `integer`, `PodSpec`, `[]Container` or `map[string]string`."""
        name = ""
        for link in self.chain(schema):
            if "$ref" in link and self.chain(link)[1].get("type", "object") == "object":
                return name + str(link["$ref"].rpartition(".")[2])
            name += "[]" if "items" in link else "map[string]" if link.get("additionalProperties") else ""
        kind = self.chain(schema)[-1].get("type", "object")
        return name + ("Object" if kind == "object" else str(kind))

    def fields(self, parents: list[Schema], *, is_recursive: bool) -> Iterator[str]:
        """Yield the fields of the last of `parents`. A type that contains itself is not expanded again."""
        indent, schema = "  " * len(parents), parents[-1]
        for name, field in sorted(schema.get("properties", {}).items()):
            yield f"{indent}{name}\t<{self.type_name(field)}>{' -required-' * (name in schema.get('required', ()))}"
            if values := [str(value) or '""' for value in field.get("enum", ())]:
                yield f"{indent}enum: {', '.join(values[:ENUM_MAX])}{', ....' * (len(values) > ENUM_MAX)}"
            if not is_recursive:
                yield from (*wrapped(field.get("description") or "<no description>"), "")
            elif all((below := self.chain(field)[-1]) is not parent for parent in parents):
                yield from self.fields([*parents, below], is_recursive=True)


def explain(call: Invocation) -> Output:
    """Print the description of a field, and the fields below it."""
    if len(call.command.names) != 1:
        raise Failed(NO_TYPE)
    registry = call.client.registry
    row, path = split_path(call.command.names[0], registry)
    schemas = Schemas(row, registry)
    schema = schemas.by_name[root_of(row)]
    yield f"GROUP:      {row.group}\n" * bool(row.group) + f"KIND:       {row.kind}\nVERSION:    {row.version}\n\n"
    for name in path:
        schema = schemas.chain(schema)[-1].get("properties", {}).get(name)
        if schema is None:
            raise Failed(NO_FIELD.format(name=name))
    lines = []
    if path:
        values = [f"    {value or chr(34) * 2}" for value in schema.get("enum", ())]
        lines += [f"FIELD: {path[-1]} <{schemas.type_name(schema)}>", *(["ENUM:", *values] if values else [""]), ""]
    descriptions = [link["description"] for link in schemas.chain(schema) if link.get("description")]
    lines += ["DESCRIPTION:", *wrapped("".join(f"{text}\n" for text in descriptions) or "<empty>")]
    if fields := list(schemas.fields(schemas.chain(schema)[-1:], is_recursive=call.command.has("recursive"))):
        lines += ["FIELDS:", *fields]
    yield "\n".join([*lines, "", ""])


def split_path(word: str, registry: Registry) -> tuple[Resource, list[str]]:
    """Split `deploy.spec` or `deployments.apps.spec` into the kind and the fields. Raises Failed."""
    name, *path = word.split(".")
    for length in range(len(path), 0, -1):
        if row := registry.find(".".join((name, *path[:length]))):
            return kind_of(row.name, registry), path[length:]
    return kind_of(name, registry), path


def wrapped(text: str) -> list[str]:
    """Wrap and indent each line of a description."""
    wrapper = textwrap.TextWrapper(WIDTH, expand_tabs=False, break_long_words=False, break_on_hyphens=False)
    return [f"    {line}" for paragraph in text.split("\n") for line in wrapper.wrap(paragraph) or [""]]
