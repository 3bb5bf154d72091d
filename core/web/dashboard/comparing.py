"""What differs between two clusters, or between two states of one: objects and fields, and what runs. Pure.

Heartbeats are left out, because they always differ.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from core.lib.kube.objects import Obj
from core.lib.kube.resources import CHATTER
from core.lib.kube.timerecord import without_record
from core.terminal.kubectl.field_diff import Difference, differences

HEARTBEATS = ("lastHeartbeatTime", "renewTime", "lastProbeTime")
Objects = Mapping[str, Mapping[str, Obj]]
"""Resource → key → object."""


@dataclass(frozen=True, slots=True)
class Odd:
    """A thing that is not the same on both sides. `only`: the side that alone has it, 0 or 1; None: both do."""

    kind: str
    name: str
    only: int | None = None
    fields: tuple[Difference, ...] = ()


def odd_parts(one: Mapping[str, str], other: Mapping[str, str]) -> Iterator[Odd]:
    """Members and components by their states. Those of which one side has none left."""
    for name in sorted(one.keys() | other.keys()):
        if name not in one or name not in other:
            yield Odd("", name, int(name not in one))
        elif one[name] != other[name]:
            yield Odd("", name, fields=(Difference("state", one[name], other[name]),))


def odd_objects(one: Objects, other: Objects) -> Iterator[Odd]:
    """By resource and name."""
    for resource in sorted((one.keys() | other.keys()) - CHATTER):
        ours, theirs = one.get(resource, {}), other.get(resource, {})
        for key in sorted(ours.keys() | theirs.keys()):
            if key not in ours or key not in theirs:
                yield Odd(resource, key, int(key not in ours))
            elif fields := tuple(fields_of(ours[key], theirs[key])):
                yield Odd(resource, key, fields=fields)


def fields_of(one: Obj, other: Obj) -> Iterator[Difference]:
    """Those that tell a difference."""
    if one != other:
        found = differences(in_order(without_record(one)), in_order(without_record(other)))
        yield from (each for each in found if not each.path.endswith(HEARTBEATS))


def in_order(obj: Obj) -> Obj:
    """With its conditions by their types: each comes when it is first so, on either side at another time."""
    status = obj.get("status") or {}
    conditions = sorted(status.get("conditions") or (), key=lambda condition: str(condition.get("type")))
    return obj | {"status": status | {"conditions": conditions}} if conditions else obj
