"""Decides what a page or a recording may show of the table of references."""

from collections.abc import Collection

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.secrecy import CAUSES, EXPLANATIONS
from core.analysis.references.model import Address, Field, Kind, Reference, State
from core.analysis.references.table import references_of

BY_NAME = frozenset({Kind.OWNER, Kind.SCALE_TARGET, Kind.BACKEND, Kind.VARIABLE, Kind.MOUNT, Kind.CLAIM, Kind.VOLUME})
"""The kinds that a drill shows, because their source spells out the name of their target."""


def disclosed_references(
    view: ClusterView, *kinds: Kind, is_recording: bool = False, sources: Collection[Address] | None = None
) -> tuple[Reference, ...]:
    """Return the references that the reader may see. For a visitor, `view` must come from `as_seen`.

    - A drill shows only which existing objects are linked by name, with no state and no found value.
    - A step that hides its cause shows no state, and nothing that an unmet reference has found.
    - An exercise that hides anything shows no calls.
    - A recording has no value of a ConfigMap, and no assumed call, which would reveal a value.
    - A read-only visitor does not get the contents of a container's files, or an assumed call whose host is in a Secret.
    """
    if EXPLANATIONS in view.hidden:
        named = references_of(view, *sorted(BY_NAME.intersection(kinds or Kind)), sources=sources, reads_nodes=False)
        return tuple(link for link in map(_link, named) if link.found and link.kind in BY_NAME)
    is_blind = "" in view.hidden.values()  # a disk could reveal which node a blind drill has stopped
    references = references_of(view, *kinds, sources=sources, reads_nodes=not is_blind)
    if view.hidden:
        references = tuple(each for each in references if each.kind not in (Kind.CALL, Kind.HOST))
    if CAUSES in view.hidden:
        references = tuple(map(_without_state, references))
    if is_recording:
        return tuple(
            _without_values(each) if each.is_confidential else each for each in references if each.kind != Kind.HOST
        )
    if view.secret_filter:
        shown = (each for each in references if not (each.kind == Kind.HOST and each.is_confidential))
        return tuple(each._replace(actual=None) if each.kind == Kind.MOUNT else each for each in shown)
    return references


def _link(reference: Reference) -> Reference:
    """Return only the source's own content, and the object that it names if that exists."""
    is_search = reference.kind == Kind.VOLUME and "volumeName" not in reference.source.path
    is_named = reference.kind in BY_NAME | {Kind.PARENT, Kind.TLS} and not (is_search or reference.missing)
    found = tuple(Field(*field.address) for field in reference.found[:1]) if is_named else ()
    return Reference(reference.kind, reference.source, reference.desired, found, State.UNKNOWN, reference.is_optional)


def _without_state(reference: Reference) -> Reference:
    if reference.state in (State.BROKEN, State.STALE):
        return _link(reference)
    return reference._replace(state=State.UNKNOWN, reason=None)


def _without_values(reference: Reference) -> Reference:
    return reference._replace(actual=None, found=tuple(field._replace(value="") for field in reference.found))
