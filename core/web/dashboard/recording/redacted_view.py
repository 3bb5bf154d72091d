"""A view whose messages are safe to share. An explanation that reads it cannot quote anything else."""

from dataclasses import replace
from typing import Any

import orjson

from core.analysis.readmodel.cluster_view import ClusterView, Objects, Past
from core.analysis.readmodel.history import Version
from core.journal.events import CallTyped, Decided, FailuresCounted, RequestAnswered, RequestSampled
from core.lib.kube.objects import Obj
from core.web.dashboard.history.diffs import HIDDEN
from core.web.dashboard.recording.messages import shareable


def redacted_view(view: ClusterView) -> ClusterView:
    """`view` must be of the past, which has no logs and no files."""

    def journal(*kinds: Any, most: int, **fields: Any) -> list[Past[Any]]:
        return [replace(past, event=_event(past.event)) for past in view.journal(*kinds, most=most, **fields)]

    def with_prefix(prefix: str, first: int, last: int, most: int) -> list[Version]:
        return [_version(each) for each in view.history.with_prefix(prefix, first, last, most)]

    history = replace(view.history, with_prefix=with_prefix)
    return replace(view, objects=_RedactedObjects(view.objects), journal=journal, history=history, is_shared=True)


class _RedactedObjects:
    def __init__(self, objects: Objects) -> None:
        self._objects = objects
        self._lists: dict[tuple[str, str], list[Obj]] = {}

    def get(self, resource: str, namespace: str, name: str) -> Obj | None:
        obj = self._objects.get(resource, namespace, name)
        return obj and _object(obj)

    def all(self, resource: str, namespace: str = "") -> list[Obj]:
        if (resource, namespace) not in self._lists:
            self._lists[resource, namespace] = [_object(obj) for obj in self._objects.all(resource, namespace)]
        return list(self._lists[resource, namespace])


def _version(version: Version) -> Version:
    obj = version.obj
    return replace(version, value=orjson.dumps(_object(obj)).decode()) if obj else version


def _object(obj: Obj) -> Obj:
    return obj | {field: _value(field, obj[field]) for field in ("status", "message") if field in obj}


def _value(field: str, value: Any) -> Any:
    if isinstance(value, dict):
        return {name: _value(name, part) for name, part in value.items()}
    if isinstance(value, list):
        return [_value(field, item) for item in value]
    return shareable(value) if field == "message" and isinstance(value, str) else value


def _event(event: Any) -> Any:
    if isinstance(event, Decided | RequestAnswered):
        return replace(event, message=shareable(event.message))
    if isinstance(event, RequestSampled):
        return replace(event, spans=tuple(span._replace(request=HIDDEN) for span in event.spans))
    if isinstance(event, CallTyped | FailuresCounted):
        return replace(event, failures=())
    return event
