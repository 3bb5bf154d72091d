"""The `keep` of a repair: fields that must have the values from the drill's manifests. Pure."""

from collections.abc import Callable, Iterator, Sequence
from typing import Any

from core.lib.kube.customresources import CustomResource
from core.lib.kube.definitions import definition_of, resolve
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.resources import Resource
from core.lib.language import noted
from core.teaching.drills.guard_rails import PROBES, reference
from core.terminal.kubectl.manifest.resources import row_of

CHANGED = noted("The {kind} {name} must keep the original value of the field {field}.")


def changed_fields(keep: Sequence[str], originals: Sequence[Obj], find: Callable[[Obj], Obj | None]) -> Iterator[str]:
    """Yield a sentence for each changed field. An entry names an object and its fields: `deployment/web command`."""
    for target, *fields in map(str.split, keep):
        for original in (obj for obj in originals if reference(obj) == target):
            current = find(original) or {}
            for field in fields:
                before, now = (values_of(_content(obj), field) for obj in (original, current))
                if field == "command" and not before:
                    now = _except_probes(now, current)
                is_kept = all(value in now for value in before) if before else not now
                if not is_kept:
                    yield CHANGED.format(kind=original["kind"], name=key_of(original).name, field=field)


def unknown_names(keep: Sequence[str], originals: Sequence[Obj]) -> Iterator[str]:
    """Yield an error for each object or field that does not exist, because such an entry would protect nothing."""
    for target, *fields in map(str.split, keep):
        objects = [obj for obj in originals if reference(obj) == target]
        if not objects:
            yield f"'keep' names {target}, which is not in the manifests"
            continue
        row, contents = row_of(objects[0], originals), list(map(_content, objects))
        for field in fields:
            if not (values_of(contents, field) or is_in_schema(row, field)):
                yield f"'keep' names the unknown field {field!r} of {target}; use a name without a path, such as `args`"


def is_in_schema(row: Resource, field: str) -> bool:
    """Search the schema of a built-in kind, at any depth."""
    if isinstance(row, CustomResource):
        return False
    pending, seen = [_content(definition_of(row)["properties"])], set[str]()
    while pending:
        if field in (properties := pending.pop()):
            return True
        references = {each for each in values_of(list(properties.values()), "$ref") if each not in seen}
        seen |= references
        pending += [resolve({"$ref": each}).get("properties", {}) for each in references]
    return False


def values_of(tree: Any, field: str) -> list[Any]:
    """Return the values of all fields with this name, at any depth."""
    if isinstance(tree, list):
        return [value for item in tree for value in values_of(item, field)]
    if isinstance(tree, dict):
        return [tree[field]] if tree.get(field) is not None else values_of(list(tree.values()), field)
    return []


def _except_probes(commands: list[Any], obj: Obj) -> list[Any]:
    """A new probe does not change what a container runs."""
    of_probes = values_of([values_of(_content(obj), probe) for probe in PROBES], "command")
    return [command for command in commands if not any(command is each for each in of_probes)]


def _content(obj: Obj) -> Obj:
    return {key: value for key, value in obj.items() if key not in ("metadata", "status")}
