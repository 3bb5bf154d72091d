"""The managedFields of an object's outline equal those of the object."""

from random import Random

import pytest

from core.lib.apimachinery.fields import Author, update
from core.lib.apimachinery.fields.created import first_entries
from core.lib.apimachinery.structs import completed
from core.lib.kube.definitions import definition_of, resolve, type_of
from core.lib.kube.objects import clone
from core.lib.kube.resources import REGISTRY

pytestmark = pytest.mark.quick

NOW = "2026-01-01T00:00:00Z"
SCALARS = {"integer": [0, 1, 2], "boolean": [True, False]}


def some_value(random, schema, depth):
    """Return a random value with the structure of a schema."""
    known = resolve(schema)
    if "properties" in known:
        names = [name for name in known["properties"] if depth and name != "managedFields" and random.random() < 0.4]
        return {name: some_value(random, known["properties"][name], depth - 1) for name in names}
    if isinstance(known.get("additionalProperties"), dict):
        return {random.choice("abc"): some_value(random, known["additionalProperties"], depth) for _ in range(2)}
    if "items" in known:
        return [some_value(random, known["items"], depth) for _ in range(random.randrange(3))]
    return random.choice(SCALARS.get(type_of(known), ["", "0", "a", "b"]))


@pytest.mark.parametrize("resource", ["configmaps", "events", "services", "deployments.apps", "pods"])
def test_the_outline_gives_the_entries_of_the_whole_object(resource):
    random, row = Random(resource), REGISTRY[resource]
    for _ in range(100):
        obj = {"metadata": {}} | some_value(random, definition_of(row), 4) | {"apiVersion": row.api_version}
        whole = completed(row, clone(obj))
        update(completed(row, {"metadata": {}}), whole, definition_of(row), Author("m", "Update", row.api_version), NOW)
        assert first_entries(row, obj, "m", NOW) == whole["metadata"].get("managedFields", [])
