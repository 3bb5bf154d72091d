"""Converts the timestamps of objects between cluster time, which is stored, and client time, which the API serves.

Client time is cluster time plus an offset in whole seconds, and the offset can change between any two requests. Three rules
keep reads and writes consistent (decision 10):

1. A timestamp that the cluster wrote is served with the current offset, so a client computes the right age.
2. A timestamp that a client wrote is stored in cluster time and served as it was written (`core.lib.kube.timerecord`).
3. A timestamp that a client sends back as it was served leaves the stored value unchanged.
"""

from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from functools import partial
from typing import Any

from core.lib.apimachinery.patches import json
from core.lib.apimachinery.timefields import (
    EVERY_KEY,
    TimeField,
    TimeFields,
    field_path,
    item_path,
    time_fields,
    timestamps_in,
)
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj, clone
from core.lib.kube.timerecord import FIELD, ClientTimes, record_of, without_record
from core.lib.kube.times import is_timestamp, parse_timestamp, shift_timestamp

CREATED = "metadata.creationTimestamp"
SYSTEM_TIMES = (CREATED, "metadata.deletionTimestamp")
"""Only the server sets these, whatever a request contains."""


def to_client_time(obj: Obj, offset: int) -> Obj:
    """Return a stored object as a client sees it. The result shares its unchanged parts with `obj`."""
    return all_to_client_time([obj], offset)[0] if offset or FIELD in obj["metadata"] else obj


def all_to_client_time(objects: Sequence[Obj], offset: int) -> list[Obj]:
    """Return `to_client_time` of each of `objects`, which are all of one kind."""
    if not offset or not objects:
        return [_with_client_times(obj, obj) if FIELD in obj["metadata"] else obj for obj in objects]
    fields, times = _fields_of(objects[0]), _ShiftedTimes(offset)
    return [
        _with_client_times(obj, _shifted(obj, fields, times))
        if FIELD in obj["metadata"]
        else _shifted(obj, fields, times)
        for obj in objects
    ]


def _fields_of(obj: Obj) -> TimeFields:
    return time_fields(obj["apiVersion"], obj["kind"])


class _ShiftedTimes(dict[str, str]):
    """Cluster time → client time. A long list has few distinct timestamps, and each is converted once."""

    def __init__(self, offset: int) -> None:
        self.offset = offset

    def __missing__(self, text: str) -> str:
        # A NodePool's schema also accepts times that are not RFC 3339. Like `timestamps_in`, leave those as they are.
        shifted = self[text] = shift_timestamp(text, self.offset) if is_timestamp(text) else text
        return shifted


def _shifted(value: Obj, fields: TimeFields, times: _ShiftedTimes) -> Obj:
    copy = value.copy()
    for name in fields:
        child = value.get(name)
        if not child:
            continue
        inner = fields[name]
        if not inner:
            copy[name] = times[child]
        elif type(child) is list:
            copy[name] = [_shifted(item, inner, times) for item in child]
        elif EVERY_KEY in inner:
            copy[name] = _shifted(child, dict.fromkeys(child, inner[EVERY_KEY]), times)
        else:
            copy[name] = _shifted(child, inner, times)
    return copy


def _with_client_times(stored: Obj, shifted: Obj) -> Obj:
    """Return `shifted` without the time record, and with the timestamps that clients wrote as they wrote them."""
    fields, client_times = _fields_of(stored), record_of(stored).client_times
    served = clone(without_record(shifted))
    for before, after in zip(timestamps_in(stored, fields), timestamps_in(served, fields), strict=True):
        value, written = client_times.get(before.path, ("", ""))
        if value == before.value:
            after.holder[after.name] = written
    return served


@dataclass(slots=True)
class BodyConverter:
    """Converts the body of one write request to cluster time.

    current        the object that the request changes, in the request's API version; None if there is none
    was_served     whether a timestamp of `current` (first argument) was recently served with an offset (second argument)
    client_times   filled during the conversion: the timestamps in the body that the time record has to keep
    """

    fields: TimeFields
    current: Obj | None
    offset: int
    was_served: Callable[[float, float], bool]
    client_times: ClientTimes = field(default_factory=dict)
    _stored: dict[str, str] = field(init=False)
    _recorded: ClientTimes = field(init=False)

    def __post_init__(self) -> None:
        self._stored = {found.path: found.value for found in timestamps_in(self.current, self.fields)}
        self._recorded = record_of(self.current).client_times if self.current else {}

    def convert(self, body: Obj) -> Obj:
        """Return a converted copy of an object, an apply configuration, or a merge patch of either type."""
        converted = clone(body)
        times = list(timestamps_in(converted, self.fields))
        # The creationTimestamp never changes, so its distance from the stored one is the offset of the client's read.
        read_offsets = [
            parse_timestamp(found.value) - parse_timestamp(self._stored[CREATED])
            for found in times
            if found.path == CREATED and CREATED in self._stored
        ]
        for found in times:
            found.holder[found.name] = self._to_cluster_time(found.path, found.value, read_offsets)
        return converted

    def convert_json_patch(self, patch: list[Any]) -> list[Any]:
        """Return a converted copy of a JSON patch. It is applied once for this, because an operation can move list items."""
        converted: list[Any] = []
        if self.current is not None:
            with suppress(ApiError):  # The request pipeline fails at the same operation, and reports it.
                json.apply(without_record(self.current), patch, partial(self._convert_operation, converted))
        return converted + patch[len(converted) :]

    def _convert_operation(self, converted: list[Any], document: Any, operation: Obj) -> Obj:
        operation = clone(operation)
        converted.append(operation)
        for found in _timestamps_in_operation(operation, document, self.fields):
            found.holder[found.name] = self._to_cluster_time(found.path, found.value, ())
        return operation

    def _to_cluster_time(self, path: str, text: str, read_offsets: Sequence[float]) -> str:
        stored = self._stored.get(path)
        if stored is not None and self._is_unchanged(path, stored, text, read_offsets):
            return stored
        converted = shift_timestamp(text, -self.offset)
        if converted == stored:
            # In a paused cluster, two client times can mean the same cluster time. A second spelling of that time keeps
            # the change visible to field ownership, validation and `test` operations.
            converted = _respelled(converted)
        if path not in SYSTEM_TIMES:
            self.client_times[path] = (converted, text)
        return converted

    def _is_unchanged(self, path: str, stored: str, text: str, read_offsets: Sequence[float]) -> bool:
        """Return whether `text` is how the stored value was, or would now be, served."""
        value, written = self._recorded.get(path, ("", ""))
        if value == stored:
            return parse_timestamp(written) == parse_timestamp(text)
        seconds = parse_timestamp(stored)
        distance = round(parse_timestamp(text) - seconds, 6)
        if distance == self.offset or distance in read_offsets:
            return True
        # A deletionTimestamp is the only timestamp that is served before its time has come.
        return not read_offsets and self.was_served(float("-inf") if path in SYSTEM_TIMES else seconds, distance)


def _respelled(text: str) -> str:
    """Return the same time with one more decimal place."""
    zone = len("Z" if text.endswith("Z") else "+00:00")
    return text[:-zone] + ("0" if len(text) - zone > len("0000-00-00T00:00:00") else ".0") + text[-zone:]


def _timestamps_in_operation(operation: Obj, document: Any, fields: TimeFields) -> Iterator[TimeField]:
    """Yield the timestamps in the value of a JSON patch operation, with the paths that they have in `document`."""
    path, value, parts = "", operation.get("value"), json.pointer(operation)
    for remaining, part in zip(reversed(range(len(parts))), parts, strict=True):
        if isinstance(document, list):
            if not remaining:  # The value is a whole item, which its own keys identify.
                yield from timestamps_in([value], fields, path)
                return
            document = document[json.position(document, part, adding=False)]
            path = item_path(path, document) if isinstance(document, dict) else path
        elif isinstance(document, dict) and (part in fields or EVERY_KEY in fields):
            fields, path = fields.get(EVERY_KEY, fields.get(part, {})), field_path(path, part)
            document = document.get(part)
        else:
            return
    if fields:
        yield from timestamps_in(value, fields, path)
    elif isinstance(value, str) and is_timestamp(value):
        yield TimeField(path, operation, "value")
