"""The view for someone who cannot change the cluster. Each of its sources passes through a `SecretFilter`."""

from dataclasses import replace
from typing import Any

import orjson

from core.analysis.readmodel.cluster_view import ClusterView, Objects, Past, WatchState, Written
from core.analysis.readmodel.history import History, Version
from core.analysis.readmodel.secret_filter import SecretFilter
from core.lib.kube import unreadable
from core.lib.kube.objects import Obj
from core.web.dashboard.inspect.veil import is_secret, starred


def read_only_view(view: ClusterView) -> ClusterView:
    """Return the view with filtered objects, versions, journal events and disks."""
    rule = SecretFilter(view.cluster.pk)

    def stored(value: str | None) -> str | None:
        return value and orjson.dumps(_filtered(orjson.loads(value), rule)).decode()

    def versions(path: str, most: int | None = None) -> tuple[Version, ...]:
        return tuple(replace(each, value=stored(each.value)) for each in view.history.versions(path, most))

    def with_prefix(prefix: str, first: int, last: int, most: int) -> tuple[Version, ...]:
        found = view.history.with_prefix(prefix, first, last, most)
        return tuple(replace(each, value=stored(each.value)) for each in found)

    def journal(*kinds: Any, most: int, **fields: Any) -> list[Past[Any]]:
        found = view.journal(*kinds, most=most, **fields)
        return [replace(past, event=rule.journal_event(past.event)) for past in found]

    def written(revision: int) -> Written | None:
        row = view.watching().written(revision)
        return None if row is None else (*row[:4], stored(row[4]))

    def watching() -> WatchState:
        return replace(view.watching(), written=written)

    return replace(
        view,
        objects=_FilteredObjects(view.objects, rule),
        history=History(versions, lambda revision: _FilteredObjects(view.history.objects(revision), rule), with_prefix),
        journal=journal,
        watching=watching,
        disk=lambda node: rule.disk(view.disk(node)),
        is_shared=True,
        secret_filter=rule,
        unfiltered=view,
    )


def _filtered(obj: Obj, rule: SecretFilter) -> Obj:
    return rule.api_object(starred(obj) if is_secret(obj) else obj)


class _FilteredObjects:
    def __init__(self, objects: Objects, rule: SecretFilter) -> None:
        self._objects, self._rule = objects, rule
        self._results: dict[int, tuple[Obj, Obj]] = {}  # with the original, so that its ID is not reused

    def get(self, resource: str, namespace: str, name: str) -> Obj | None:
        obj = self._objects.get(resource, namespace, name)
        return obj and self._shown(obj)

    def all(self, resource: str, namespace: str = "") -> list[Obj]:
        return list(unreadable.read_each(self._shown, self._objects.all(resource, namespace)))

    def _shown(self, obj: Obj) -> Obj:
        if id(obj) not in self._results:
            self._results[id(obj)] = obj, _filtered(obj, self._rule)
        return self._results[id(obj)][1]
