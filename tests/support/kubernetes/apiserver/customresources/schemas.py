"""Builders of schemas, for tests."""

from typing import Any

from core.lib.kube.objects import Obj

STRING, INTEGER, NUMBER = {"type": "string"}, {"type": "integer"}, {"type": "number"}
PRESERVE = {"x-kubernetes-preserve-unknown-fields": True}
EMBEDDED = {"x-kubernetes-embedded-resource": True}
INT_OR_STRING = {"x-kubernetes-int-or-string": True}
SET = {"x-kubernetes-list-type": "set"}


def fields(**properties: Obj) -> Obj:
    return {"type": "object", "properties": properties}


def array(items: Any, **more: Any) -> Obj:
    return {"type": "array", "items": items} | more


def map_list(items: Obj, *keys: str) -> Obj:
    return array(items) | {"x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": list(keys)}
