"""Fields of objects, and the checks in which a component compares them."""

from collections.abc import Collection, Iterable
from typing import NamedTuple

from core.lib.kube.objects import Obj, labels_of

FOUND_MAX = 20  # nodes or Pods that one check lists
LABELS = "metadata", "labels"
Path = tuple[str | int, ...]
Address = tuple[str, str, str]
"""An object's resource, such as `deployments.apps`, its namespace and its name."""


class Field(NamedTuple):
    """A place in an object, and its value as text. An empty `path` stands for the whole object."""

    resource: str
    namespace: str
    name: str
    path: Path = ()
    value: str = ""

    @classmethod
    def of(cls, resource: str, obj: Obj, path: Path = (), value: str = "") -> Field:
        """Return a field of an existing object."""
        return cls(resource, obj["metadata"].get("namespace", ""), obj["metadata"]["name"], path, value)

    @property
    def address(self) -> Address:
        """The object that has the field."""
        return self[:3]


class Check(NamedTuple):
    """A component's comparison of the field at `path` with what it has `found` in other objects.

    key      the resource, label or taint concerned
    fields   the fields of other objects that decided, if they differ from `found`
    """

    rule: str
    path: Path
    desired: str
    found: tuple[Field, ...]
    is_met: bool = False
    key: str = ""
    fields: tuple[Field, ...] = ()


def labels_field(resource: str, obj: Obj, keys: Collection[str]) -> Field:
    """Return those of an object's labels that have one of these keys."""
    text = ",".join(f"{key}={value}" for key, value in sorted(labels_of(obj).items()) if key in keys)
    return Field.of(resource, obj, LABELS, text)


def pod_labels(pods: Iterable[Obj], selector: Obj) -> tuple[Field, ...]:
    """Return the labels of each Pod that a selector asks about."""
    keys = {*(selector.get("matchLabels") or ()), *(each.get("key") for each in selector.get("matchExpressions") or ())}
    return tuple(labels_field("pods", pod, keys) for pod in pods)
