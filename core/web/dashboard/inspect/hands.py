"""What a person can do to an object from its panel, beside breaking it: the buttons that stand for kubectl's
commands."""

from dataclasses import dataclass

from core.lib.apimachinery import customscale
from core.lib.kube.customresources import CustomResource
from core.lib.kube.objects import Obj, annotations_of
from core.lib.kube.resources import Resource, find_by_kind
from core.lib.kube.wellknown import REVISION
from core.terminal.kubectl.object_actions import DEPLOYMENTS, ROLLED_OUT
from core.terminal.kubectl.target import Target

NODES = "nodes"


@dataclass(frozen=True, slots=True)
class Hands:
    """
    subject         the object, as commands and addresses name it
    replicas        how many are wanted, of what can be scaled
    is_rolled_out   its pods follow its template, and can be replaced
    has_past        there was another template before
    takes_pods      of a node: whether new pods may come
    """

    subject: str
    replicas: int | None = None
    is_rolled_out: bool = False
    has_past: bool = False
    takes_pods: bool | None = None


def hands(obj: Obj, row: Resource | None = None) -> Hands | None:
    """Return the actions on an object, or None if its kind is unknown. A custom object needs its `row`."""
    row = row or find_by_kind(obj["apiVersion"], obj["kind"])
    if row is None:
        return None
    if isinstance(row, CustomResource):
        return Hands(Target.of(row, obj).subject, custom_replicas(row, obj))
    name, spec = row.name, obj.get("spec") or {}
    return Hands(
        subject=Target.of(row, obj).subject,
        replicas=spec.get("replicas", 0) if "scale" in row.subresources else None,
        is_rolled_out=name in ROLLED_OUT,
        has_past=name in ROLLED_OUT and (name != DEPLOYMENTS or annotations_of(obj).get(REVISION, "1") != "1"),
        takes_pods=not spec.get("unschedulable") if name == NODES else None,
    )


def custom_replicas(row: CustomResource, obj: Obj) -> int | None:
    """Return the desired replicas of a custom object, or None if it cannot be scaled."""
    try:
        replicas: int | None = customscale.read(row, obj, customscale.SPEC_REPLICAS)
    except customscale.WrongType:
        return None
    return replicas
