"""Finds the leftovers among the changes that no entry allows, and removes them from a copy of the cluster.

A leftover is a harmless addition. It costs nothing if the goals hold both with it and without it.
"""

from collections.abc import Callable, Iterator, Sequence
from itertools import islice
from typing import Any, NamedTuple

from core.lib.kube.objects import Obj, clone, key_of
from core.lib.kube.requests import Request
from core.teaching.drills.changes import rules, wording
from core.teaching.drills.changes.comparison import Change, disallowed_fields
from core.teaching.drills.changes.entries import Entry
from core.teaching.drills.changes.fields import FieldValues, matches_any
from core.teaching.drills.changes.harm import (
    Surroundings,
    adds_effective_toleration,
    is_harmful_field,
    is_harmful_object,
)
from core.teaching.drills.changes.snapshot import fields_of
from core.teaching.scripts.virtual_cluster import VirtualCluster

FIELDS_MAX = 100  # of one object; the search for its additions takes quadratic time
REMOVALS_MAX = 3000  # that this search can try, because the items of a list can share their fields
ROLLOUT = 45.0  # virtual seconds in which the cluster reacts to a removal


class Leftover(NamedTuple):
    """`without` is the object without the additions, or None if the whole object is new."""

    change: Change
    obj: Obj
    without: Obj | None

    @property
    def notes(self) -> list[str]:
        """What the learner reads if the solution works without it."""
        return self._sentences(wording.SPARE_FIELD if self.without else wording.SPARE_OBJECT)

    @property
    def refusal(self) -> Change:
        """The change to report if it does the solution's work."""
        sentences = self._sentences(wording.NEEDS_FIELD if self.without else wording.NEEDS_OBJECT)
        return self.change._replace(sentence=sentences[0])

    def _sentences(self, text: str) -> list[str]:
        parts = wording.parts_at(self.change.paths) or [""]
        return [text.format(kind=self.obj["kind"], name=key_of(self.obj).name, word=part) for part in parts]


def classify(change: Change, obj: Obj | None, entries: Sequence[Entry], around: Surroundings) -> Leftover | Change:
    """Return a leftover, or else the change, with a sentence about the part of it that is not one."""
    if obj is None or len(change.paths) > FIELDS_MAX:
        return change
    if not change.paths:
        return change if is_harmful_object(obj, fields_of(obj), around) else Leftover(change, obj, None)
    if any(islice(_removals(obj, ()), REMOVALS_MAX, None)):
        return change
    own = [each for each in entries if each.selects(change.reference)]
    forbidden = [pattern for entry in own for pattern, allows in entry.patterns if not allows]
    earlier = [each for each in around.initial.get(change.key, ()) if each]
    for path in change.paths:
        if not earlier or matches_any(forbidden, path) or is_harmful_field(obj, path, earlier, around):
            return change.about(path)

    def remaining(fields: FieldValues) -> set[str]:
        return set(disallowed_fields(earlier, fields, own))

    without = _without_additions(obj, earlier[0], remaining)
    tolerations = [path for path in change.paths if matches_any(["tolerations"], path)]
    if tolerations and adds_effective_toleration(obj, without, around):
        return change.about(tolerations[0])
    fields = fields_of(without)
    lost = earlier[0].keys() - fields.keys()
    overwritten = (remaining(fields) | lost).intersection(change.paths)
    return change.about(min(overwritten)) if overwritten else Leftover(change, obj, without)


def remove_leftovers(cluster: VirtualCluster, leftovers: Sequence[Leftover]) -> bool:
    """Return whether the API server has accepted every removal."""
    rows, errors = cluster.look().registry.by_name.values(), []
    definitions_last = sorted(leftovers, key=lambda each: each.obj["kind"] == "CustomResourceDefinition")
    for _, obj, without in definitions_last:
        group = obj["apiVersion"].rpartition("/")[0]
        resource = next(row.name for row in rows if (row.kind, row.group) == (obj["kind"], group))
        namespace, name = key_of(obj).namespace.partition(".")[0], key_of(obj).name  # see `api_objects`
        body = without and clone(without | {"metadata": without["metadata"] | {"namespace": namespace}})
        if body and not cluster.send([Request("update", resource, namespace, name, body=body)]):
            continue
        options = {"gracePeriodSeconds": 0, "propagationPolicy": "Background"}
        errors += cluster.send([Request("delete", resource, namespace, name, options=options)])
        if body:  # the addition is immutable
            errors += cluster.send([Request("create", resource, namespace, body=_as_new(body))])
    cluster.run(ROLLOUT)
    return not errors


def _as_new(obj: Obj) -> Obj:
    kept = ("name", "namespace", "labels", "annotations")
    obj = obj | {"metadata": {key: value for key, value in obj["metadata"].items() if key in kept}}
    return obj | {"spec": obj["spec"] | {"manualSelector": True}} if obj["kind"] == "Job" else obj


def _without_additions(obj: Obj, initial: FieldValues, remaining: Callable[[FieldValues], set[str]]) -> Obj:
    """A run stores only digests, so try each removal, and keep those that bring the object closer to them."""
    fields = fields_of(obj)
    paths = remaining(fields)
    timings = [(path.rpartition(".")[2], initial[path]) for path in sorted(paths) if _is_tuned(path, initial, fields)]
    partial = None  # a removal that does not restore the digests may have taken an original item
    for smaller, is_item in _removals(obj, timings) if paths else ():
        try:
            after = fields_of(smaller)
        except KeyError:  # it has lost its kind or its name
            continue
        changed = {path for path, _ in fields.items() ^ after.items()}
        if changed & paths and (is_item or changed <= paths) and remaining(after) < paths:
            if all(after.get(path) == initial.get(path) for path in changed):
                return _without_additions(smaller, initial, remaining)
            partial = partial or smaller
    return _without_additions(partial, initial, remaining) if partial else obj


def _is_tuned(path: str, initial: FieldValues, fields: FieldValues) -> bool:
    value = fields.get(path)
    is_number = isinstance(value, int) and path in initial
    return is_number and any(value in usual and matches_any([each], path) for each, usual in rules.TIMINGS.items())


def _removals(value: Any, timings: Sequence[tuple[str, object]]) -> Iterator[tuple[Any, bool]]:
    """Yield copies that lack one part or have one earlier timing, each with whether that part is in a list."""
    if isinstance(value, dict):
        yield from ((value | {key: number}, False) for key, number in timings if key in value)
        for key in (each for each in value if each not in ("status", "managedFields")):
            yield {name: each for name, each in value.items() if name != key}, False
            yield from ((value | {key: each}, is_item) for each, is_item in _removals(value[key], timings))
    elif isinstance(value, list):
        yield from ((value[:index] + value[index + 1 :], True) for index in range(len(value)))
        for index, item in enumerate(value):
            for each, is_item in _removals(item, timings):
                yield [*value[:index], each, *value[index + 1 :]], is_item
        for kept in range(len(value) - 2, 0, -1):  # several new items without names share their paths
            yield value[:kept], True
            yield value[-kept:], True
