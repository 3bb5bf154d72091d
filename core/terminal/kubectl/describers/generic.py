"""The describer for kinds that have none of their own. It prints every field, with its name in words."""

import re

from core.lib.apimachinery.templates.govalues import go_text
from core.lib.kube.objects import Obj, key_of
from core.terminal.kubectl.describers.common import Context, Lines, indented, metadata

WORD = re.compile(r"[A-Z]+(?![a-z])|[A-Z]?[a-z]+|[0-9]+")
ACRONYMS = ("API", "URL", "UID", "OSB", "GUID")
PRINTED_ABOVE = ("name", "namespace", "labels", "annotations", "managedFields")


def describe_generic(context: Context, obj: Obj) -> Lines:
    """Describe any object."""
    yield f"Name:\t{key_of(obj).name}"
    yield f"Namespace:\t{key_of(obj).namespace}"
    yield from metadata(obj)
    rest = {name: value for name, value in obj["metadata"].items() if name not in PRINTED_ABOVE}
    yield from fields(obj | {"metadata": rest})
    yield from context.events(obj)


def fields(value: Obj) -> Lines:
    """Yield the fields of a map in alphabetical order."""
    for name, part in sorted(value.items()):
        if not isinstance(part, dict | list):
            yield f"{field_label(name)}:\t{go_text(part)}"
            continue
        yield f"{field_label(name)}:"
        for item in part if isinstance(part, list) else [part]:
            yield from indented(fields(item) if isinstance(item, dict) else [go_text(item)])


def field_label(name: str) -> str:
    """Return `Pod IP` for podIP. A key with other characters is returned unchanged."""
    if not (name.isascii() and name.isalpha()):
        return name
    words = WORD.findall(name)
    return " ".join(word.upper() if word.upper() in ACRONYMS else word[0].upper() + word[1:] for word in words)
