"""The fields of a custom object that its scale subresource reads and writes.

A definition names them by paths such as `.spec.replicas`. Reference: apiextensions-apiserver `pkg/registry/customresource`.
"""

from collections.abc import Iterator
from typing import Any

from core.lib.apimachinery.causes import Cause, invalid_value
from core.lib.apimachinery.templates.govalues import go_text, go_type
from core.lib.kube.customresources import CustomResource
from core.lib.kube.objects import Obj

REPLICAS_MAX = 2**31 - 1
SPEC_REPLICAS, STATUS_REPLICAS, SELECTOR = "specReplicasPath", "statusReplicasPath", "labelSelectorPath"
WRONG_TYPE = "{path} accessor error: {value} is of the type {found}, expected {wanted}"


class WrongType(ValueError):
    """The value at a path, or on the way to it, has another type."""


def read(row: CustomResource, obj: Obj, field: str) -> Any:
    """Return the value at the path that `field` names, or None. Raises WrongType."""
    path = row.scale.get(field)
    if not path:
        return None
    value: Any = obj
    for name in path.removeprefix(".").split("."):
        _check_type(path, value, {})
        value = value.get(name)
        if value is None:
            return None
    _check_type(path, value, "" if field == SELECTOR else 0)
    return value


def set_replicas(row: CustomResource, obj: Obj, replicas: int) -> None:
    """Set the desired replicas, in place. `read` has to succeed for them first."""
    *parents, last = row.scale[SPEC_REPLICAS].removeprefix(".").split(".")
    for name in parents:
        obj[name] = obj.get(name) or {}
        obj = obj[name]
    obj[last] = replicas


def validate(row: CustomResource, obj: Obj, subresource: str = "") -> Iterator[Cause]:
    """Yield the errors in the scale fields. An update of the status is not checked for the desired replicas."""
    for field in (STATUS_REPLICAS, SELECTOR) if subresource == "status" else (SPEC_REPLICAS, STATUS_REPLICAS, SELECTOR):
        try:
            value = read(row, obj, field)
        except WrongType as error:
            yield invalid_value(row.scale[field], "" if field == SELECTOR else 0, str(error))
            continue
        if isinstance(value, int) and value < 0:
            yield invalid_value(row.scale[field], value, "should be a non-negative integer")
        elif isinstance(value, int) and value > REPLICAS_MAX:
            yield invalid_value(row.scale[field], value, f"should be less than or equal to {REPLICAS_MAX}")


def _check_type(path: str, value: Any, example: Any) -> None:
    if type(value) is not type(example):
        raise WrongType(
            WRONG_TYPE.format(path=path, value=go_text(value), found=go_type(value), wanted=go_type(example))
        )
