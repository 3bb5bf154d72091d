"""The rows about broken, stale and waiting references, for panels and the text view."""

from collections.abc import Collection, Iterable
from typing import NamedTuple

from django.utils.text import Truncator

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.model import Address, Field, Kind, Reference, State
from core.analysis.references.ports import NOT_RUNNING
from core.analysis.references.table import references_of
from core.analysis.why.mismatches import path_text
from core.analysis.why.subjects import address_of
from core.lib.kube.objects import Key
from core.web.dashboard.inspect.disclosure import disclosed_references

ROWS_MAX, PODS_MAX, VALUE_MAX = 30, 50, 120
UNMET = (State.BROKEN, State.STALE, State.WAITING)


class UnmetReference(NamedTuple):
    """One reference in words. `others` counts the further objects that have the same one."""

    subject: str
    name: str
    field: str
    desired: str
    found: str
    message: str
    is_broken: bool
    others: int


def of_object(view: ClusterView, subject: str) -> list[UnmetReference]:
    """Return the rows of `RESOURCE/[NAMESPACE/]NAME`. Those of a workload include its first Pods."""
    resource, _, key = subject.partition("/")
    namespace, _, name = key.rpartition("/")
    row = view.registry.find(resource)
    sources: list[Address] = [(row.name if row else resource, namespace, name)]
    for selector in references_of(view, Kind.WORKLOAD_SELECTOR, sources=sources):
        sources += [pod.address for pod in selector.found[:PODS_MAX]]
    return _rows(disclosed_references(view, sources=sources))


def of_cluster(view: ClusterView, only: Collection[str] | None) -> list[UnmetReference]:
    """Return the rows of all objects, or of those whose panels have these addresses."""
    of_objects = (each for each in disclosed_references(view) if each.source.name)  # users outside have no panel
    return _rows(each for each in of_objects if only is None or _subject(each.source) in only)


def _rows(references: Iterable[Reference]) -> list[UnmetReference]:
    groups: dict[object, list[Reference]] = {}
    for each in references:
        if each.source.resource == "pods" and each.reason == NOT_RUNNING:  # the Pod's status reports that
            continue
        if each.state == State.STALE or (each.state in UNMET and not each.is_optional):
            source = each.source._replace(name="") if each.source.resource == "pods" else each.source
            groups.setdefault((source, each.reason, _values(each)), []).append(each)
    ordered = sorted(groups.values(), key=lambda group: UNMET.index(group[0].state))
    return [_row(group[0], len(group) - 1) for group in ordered[:ROWS_MAX]]


def _row(reference: Reference, others: int) -> UnmetReference:
    source = reference.source
    field = path_text(source.path)
    if reference.kind in (Kind.VARIABLE, Kind.MOUNT):
        field = f"{field} ({source.value})"
    desired, found = (Truncator(text).chars(VALUE_MAX) for text in _values(reference))
    return UnmetReference(
        _subject(source), source.name, field, desired, found, reference.message, reference.is_problem, others
    )


def _values(reference: Reference) -> tuple[str, str]:
    """Return the desired and the found value. For a stale key, these are its own value and the container's."""
    values = "; ".join(dict.fromkeys(field.value for field in reference.found if field.value))
    if not reference.is_confidential or reference.missing:
        return reference.desired, values
    if reference.state == State.STALE:
        return values, reference.actual or ""
    return reference.desired, ", ".join(str(field.path[-1]) for field in reference.found if field.path)


def _subject(field: Field) -> str:
    return address_of(field.resource, Key(field.namespace, field.name))
