"""The rows that describe kube-state-metrics' series, and their evaluation.

A path such as `status.replicas` is relative to the item that a sample describes. With a leading `/`, it is relative to
the whole object.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Any, NamedTuple

from core.lib.kube.objects import Obj, condition
from core.lib.kube.pods import HUGE_PAGES
from core.lib.kube.quantities import parse
from core.lib.kube.times import is_timestamp, parse_timestamp
from core.lib.metrics.exposition import Family, Labels, Sample, type_of

Items = Callable[[Obj], Iterable[Obj]]

UNITS = {"cpu": "core", "memory": "byte", "storage": "byte", "ephemeral-storage": "byte"}
BYTE_PREFIXES = (HUGE_PAGES, "attachable-volumes-")
NOT_IN_NAME = re.compile(r"[^a-zA-Z0-9_]")


class States(NamedTuple):
    """One sample for each of `values` in the label `label`. The one that the field at `path` has is 1, the others 0."""

    label: str
    path: str
    values: tuple[str, ...]


class Metric(NamedTuple):
    """One metric of a resource.

    name       follows the table's prefix
    value      the path of a number, boolean, quantity or timestamp; without one, every sample is 1
    each       the items of an object that get a sample; by default the object itself
    labels     label → path
    requires   a path without which an item gets no sample; otherwise a missing value is 0
    """

    name: str
    help: str
    value: str | States = ""
    each: Items = lambda obj: (obj,)
    labels: Mapping[str, str] = {}
    requires: str = ""


class Table(NamedTuple):
    """The metrics of one resource. `labels` identify an object in all of them."""

    resource: str
    prefix: str
    labels: Mapping[str, str]
    metrics: tuple[Metric, ...]


def named(label: str) -> dict[str, str]:
    """Return the labels that identify a namespaced object."""
    return {"namespace": "metadata.namespace", label: "metadata.name"}


def time_metric(name: str, help: str, path: str) -> Metric:
    """Return the row of a timestamp, which has no sample until it is set."""
    return Metric(name, f"{help}, in Unix time.", path, requires=path)


def condition_metric(name: str, help: str, kind: str) -> Metric:
    """Return the row of one condition, whose status is in the label `condition`."""
    return Metric(name, help, status_in("condition"), lambda obj: filter(None, [condition(obj, kind)]))


def status_in(label: str) -> States:
    """Return the states of a condition."""
    return States(label, "status", ("true", "false", "unknown"))


def listed(path: str) -> Items:
    """Return the items of the list at `path`."""
    return lambda obj: find(path, obj, obj) or ()


def quantities(amounts: Mapping[str, Any] | None) -> Iterator[Obj]:
    """Yield an item with `resource`, `unit` and `amount` for each entry of a resource list."""
    for name, amount in (amounts or {}).items():
        unit = UNITS.get(name, "byte" if name.startswith(BYTE_PREFIXES) else "integer")
        yield {"resource": NOT_IN_NAME.sub("_", name), "unit": unit, "amount": amount}


def _owners(obj: Obj) -> list[Obj]:
    return [{"controller": False} | owner for owner in obj["metadata"].get("ownerReferences") or ()] or [{}]


OWNER = Metric(
    "owner",
    "The object's owners. The labels are empty if it has none.",
    each=_owners,
    labels={"owner_kind": "kind", "owner_name": "name", "owner_is_controller": "controller"},
)
CREATED = time_metric("created", "When the object was created", "metadata.creationTimestamp")
GENERATION = Metric("metadata_generation", "The generation of the spec.", "metadata.generation")
OBSERVED = Metric("status_observed_generation", "The generation that the controller saw.", "status.observedGeneration")
QUANTITY_LABELS = {"resource": "resource", "unit": "unit"}


def families_of(table: Table, objects: list[Obj], offset: int) -> Iterator[Family]:
    """Yield the table's metrics for these objects."""
    identified = [(obj, _labels(table.labels, obj, obj)) for obj in objects]
    for metric in table.metrics:
        name = f"{table.prefix}_{metric.name}".removesuffix("_")
        samples = [sample for obj, identity in identified for sample in _samples(metric, obj, identity, offset)]
        yield Family(name, metric.help, samples, type_of(name))


def find(path: str, item: Obj, obj: Obj) -> Any:
    """Return the value at `path`, or None."""
    value: Any = obj if path.startswith("/") else item
    for name in path.removeprefix("/").split("."):
        value = value.get(name) if isinstance(value, dict) else None
    return value


def _samples(metric: Metric, obj: Obj, identity: Labels, offset: int) -> Iterator[Sample]:
    for item in metric.each(obj):
        if metric.requires and find(metric.requires, item, obj) in (None, ""):
            continue
        labels = {**identity, **_labels(metric.labels, item, obj)}
        if isinstance(states := metric.value, States):
            current = _text(find(states.path, item, obj)).lower()
            yield from ((labels | {states.label: value}, value.lower() == current) for value in states.values)
        else:
            yield labels, _number(find(states, item, obj), offset) if states else 1


def _labels(paths: Mapping[str, str], item: Obj, obj: Obj) -> Labels:
    return {name: _text(find(path, item, obj)) for name, path in paths.items()}


def _text(value: Any) -> str:
    if isinstance(value, bool):
        return str(value).lower()
    return "" if value is None else str(value)


def _number(value: Any, offset: int) -> float:
    if isinstance(value, str):
        return parse_timestamp(value) + offset if is_timestamp(value) else float(parse(value))
    return bool(value) if isinstance(value, dict) else value or 0
