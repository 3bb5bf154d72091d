"""Decides what a page or a recording may show of the table of references."""

from collections.abc import Iterable
from dataclasses import replace

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.secrecy import CAUSES, EXPLANATIONS
from core.analysis.references.model import Field, Kind, Reference, State
from core.analysis.references.table import references_of
from core.web.dashboard.inspect.veil import Veiled

BY_NAME = frozenset({Kind.OWNER, Kind.SCALE_TARGET, Kind.BACKEND, Kind.VARIABLE, Kind.MOUNT, Kind.CLAIM, Kind.VOLUME})
"""The kinds that a drill shows, because their source spells out the name of their target."""


def disclosed_references(view: ClusterView, *, is_recording: bool = False) -> tuple[Reference, ...]:
    """Return the references that the reader may see. For a visitor, `view` must come from `as_seen`.

    - An exercise that hides its cause shows only which objects are linked, with no state and no found value.
    - A recording has no value of a ConfigMap.
    - A read-only visitor does not get the contents of a container's files.
    """
    objects = view.objects
    if isinstance(objects, Veiled):
        view = replace(view, objects=objects.objects)  # a masked Secret would always look stale
    if EXPLANATIONS in view.hidden:
        return _links(view, BY_NAME)
    if CAUSES in view.hidden:
        return _links(view, BY_NAME | {Kind.SELECTOR})
    is_blind = "" in view.hidden.values()  # a disk could reveal which node a blind drill has stopped
    references = references_of(view, reads_nodes=not is_blind)
    if is_recording:
        return tuple(_without_values(each) if each.is_confidential else each for each in references)
    if isinstance(objects, Veiled):
        return tuple(each._replace(actual=None) if each.kind == Kind.MOUNT else each for each in references)
    return references


def _links(view: ClusterView, kinds: frozenset[Kind]) -> tuple[Reference, ...]:
    references = (each for each in references_of(view, reads_nodes=False) if each.kind in kinds)
    return tuple(
        Reference(each.kind, each.source, each.desired, _objects(each.found), State.UNKNOWN, each.is_optional)
        for each in references
        if each.found and not _has_only_candidates(each)
    )


def _has_only_candidates(reference: Reference) -> bool:
    is_search = reference.kind in (Kind.SELECTOR, Kind.VOLUME)
    return reference.missing is not None or (is_search and reference.state != State.MET)


def _objects(fields: Iterable[Field]) -> tuple[Field, ...]:
    return tuple(dict.fromkeys(Field(*field.address) for field in fields))


def _without_values(reference: Reference) -> Reference:
    return reference._replace(actual=None, found=tuple(field._replace(value="") for field in reference.found))
