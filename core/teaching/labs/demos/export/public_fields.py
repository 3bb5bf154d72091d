"""Finds the fields of built-in objects that anyone can read and that cannot hold a placeholder, such as `port: 5432`.

A Secret often has such settings beside a password. Masking them elsewhere breaks a manifest, and gives the value away.
"""

import re
from collections.abc import Collection, Iterator
from typing import Any

import orjson
from django.db.models import Q

from core.journal.actors import SENT_BY_PERSON
from core.lib.kube.resources import CHATTER, REGISTRY
from core.models import Cluster, Revision
from core.models.paging import paged

Field = tuple[str, str]  # its name and its value

ENUMERATION = re.compile(r"type|protocol|scheme|effect|operator|\w+Policy|\w+Mode")
NUMBER_MAX = 65535


def public_fields(cluster: Cluster, names: Collection[str]) -> set[Field]:
    """Return the small numbers, Booleans and keywords in the specs of the history, and the references to `names`."""
    rows = Revision.objects.filter(Q(version=1) | SENT_BY_PERSON, cluster=cluster, value__isnull=False)
    rows = rows.filter(resource__in=REGISTRY.keys() - CHATTER - {"secrets"})
    fields: set[Field] = set()
    for (value,) in paged(rows, "pk", ["value"], 100):
        obj = orjson.loads(value)
        metadata = {name: obj["metadata"].get(name) for name in ("name", "namespace", "labels")}
        fields.update(_fields("", [metadata, obj.get("spec")], names))
    return fields


def _fields(name: str, value: Any, names: Collection[str], has_keywords: bool = True) -> Iterator[Field]:
    """Below labels and selectors, any text can have the name of an enumeration."""
    match value:
        case dict() if name != "annotations":
            has_keywords &= not name.lower().endswith(("labels", "selector", "attributes"))
            for key, part in value.items():
                yield from _fields(key, part, names, has_keywords)
        case list():
            for item in value:
                yield from _fields(name, item, names, has_keywords)
        case int() if value <= NUMBER_MAX:
            yield name, str(value).lower()
        case str() if value in names or (has_keywords and ENUMERATION.fullmatch(name)):
            yield name, value
