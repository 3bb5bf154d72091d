"""Fills in placeholders such as `${NAMESPACE}`, which a script replaces before it applies a manifest.

Only names, labels, images and replicas get a value, because a `$` is invalid there. The same placeholder gets the same
value everywhere, so references still match. Commands and files keep theirs, which a program in the container may read.
"""

import re
from collections.abc import Iterator
from typing import Any

from core.analysis.resilience.manifests.model import Document
from core.analysis.resilience.results import Assumption
from core.kubernetes.runtime.references import BadReference, parse_reference
from core.lib.language import noted

PLACEHOLDER = re.compile(r"\$\{(\w++)(?::?[-=]([^{}]*+))?\}|\$([A-Z][A-Z\d_]++)")
IN_BRACES = re.compile(r"\$\{\w++\}")
IN_IMAGE = re.compile(r"[$<{%]|^ko://|[A-Z_]{3}")
TAG = re.compile(r"[a-z0-9][a-z0-9.-]*")
REGISTRY = "registry.local"
NAMES = frozenset(
    {"name", "namespace", "image", "replicas", "host", "hosts", "labels", "matchLabels", "selector"}
    | {"claimName", "secretName", "serviceName", "serviceAccountName", "storageClassName", "ingressClassName"}
)
LABELS = ("labels", "matchLabels", "selector")
TEXTS = ("command", "args", "annotations", "data", "stringData")

FILLED = noted("{field} has a placeholder, so it is read as {verbatim}. To use your own value, replace it in the file.")
KEPT = noted("{object} has a placeholder as a value. Kubernetes does not replace it, so it stays as it is written.")


def fill_in(document: Document) -> list[Assumption]:
    """Change the object in place, and return a note for each field with a placeholder.

    A note quotes its field, so a Secret gets values only in its metadata. Any other field could be a misspelled `data`.
    """
    is_secret = document.kind.lower().startswith("secret")
    fields = {"metadata": document.obj["metadata"]} if is_secret else document.obj
    return [*_in_fields(document, fields, "", ""), *_in_data(document)]


def _in_fields(document: Document, parent: Any, path: str, field: str) -> Iterator[Assumption]:
    """`field` is the name of `parent`. It also stands for the items of a list and the values of labels."""
    is_list = isinstance(parent, list)
    for key, value in list(enumerate(parent) if is_list else parent.items()):
        name = field if is_list or (field in LABELS and isinstance(value, str)) else str(key)
        place = f"{path}[{key}]" if is_list or "." in str(key) else f"{path}.{key}".removeprefix(".")
        if name in TEXTS:
            continue
        if isinstance(value, dict | list):
            yield from _in_fields(document, value, place, name)
        elif isinstance(value, str) and _needs_value(name, value):
            parent[key] = _filled(name, value)
            yield document.note(FILLED.format(field=name, verbatim=parent[key]), place)
        elif isinstance(value, str) and IN_BRACES.search(value):
            yield document.note(KEPT.format(object=document.title), place)


def _needs_value(field: str, value: str) -> bool:
    return (field in NAMES and bool(PLACEHOLDER.search(value))) or (field == "image" and _is_unfinished_image(value))


def _is_unfinished_image(value: str) -> bool:
    """Return whether an image's name is invalid because of a part such as `<your-account>` or `IMAGE_NAME`."""
    try:
        parse_reference(value)
    except BadReference:
        return IN_IMAGE.search(value) is not None
    return False


def _finished_image(value: str) -> str:
    """Keep the last part of the name, so that a description can apply to it."""
    name, _, tag = value.rpartition("/")[2].partition(":")
    words = re.findall(r"[a-z0-9]+", name.lower()) or ["image"]
    return f"{REGISTRY}/{'-'.join(words)}:{tag if TAG.fullmatch(tag) else 'latest'}"


def _filled(field: str, value: str) -> str | int:
    def replacement(found: re.Match[str]) -> str:
        is_tag = field == "image" and value[: found.start()].endswith(":") and found.end() == len(value)
        name = (found[1] or found[3]).lower().replace("_", "-").strip("-")
        return found[2] or ("latest" if is_tag else name)

    text = PLACEHOLDER.sub(replacement, value)
    if field == "image" and _is_unfinished_image(text):
        return _finished_image(text)
    if field != "replicas":
        return text
    return int(text) if re.fullmatch(r"[0-9]{1,9}", text) else 1


def _in_data(document: Document) -> Iterator[Assumption]:
    """A placeholder is no Base64, so a Secret gets it as text."""
    obj = document.obj
    for section in ("data", "stringData"):
        values = obj[section] if isinstance(obj.get(section), dict) else {}
        keys = [key for key, value in values.items() if isinstance(value, str) and IN_BRACES.fullmatch(value)]
        if not keys:
            continue
        yield document.note(KEPT.format(object=document.title), section)
        texts = obj.get("stringData") or {}
        if document.kind == "Secret" and section == "data" and isinstance(texts, dict):
            obj["stringData"] = {key: values.pop(key) for key in keys} | texts
