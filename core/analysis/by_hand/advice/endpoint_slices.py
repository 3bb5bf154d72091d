"""Translates the writes of the EndpointSlice controller.

The controller writes whole slices, and you change one endpoint at a time. This module therefore compares the endpoints
of the slices before and after the writes.
"""

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from core.analysis.by_hand.advice.names import short_name
from core.analysis.by_hand.model import Action, Suggestion, Verb
from core.analysis.gaps.endpoints import Backend, listed_backend
from core.analysis.readmodel.cluster_view import ClusterView
from core.kubernetes.controllers.network.endpointslice import RESOURCE, EndpointSliceController, ports_in
from core.kubernetes.controllers.network.endpointutil import EndpointPort
from core.lib.kube.objects import Key, Obj, key_of
from core.lib.language import tr
from core.simulator.engine.analysis.dry_run import DryRun, Reconciliation


class Listing(NamedTuple):
    """An endpoint, with the ports of its slice."""

    endpoint: Obj
    ports: tuple[EndpointPort, ...]


def advice(view: ClusterView) -> Iterator[Suggestion]:
    """Yield the endpoints that the controller would add, change or remove."""
    run = DryRun(EndpointSliceController, "services", view.objects, view.now)
    for reconciliation in run.reconciliations():
        if reconciliation.writes:
            yield from _suggestions(view, reconciliation)


def _suggestions(view: ClusterView, reconciliation: Reconciliation) -> Iterator[Suggestion]:
    service, writes = key_of(reconciliation.subject), reconciliation.writes
    replaced = (view.find(RESOURCE, write.namespace, write.name) for write in writes if write.name)
    before, after = _listings(replaced), _listings(write.body for write in writes if write.body)
    removed = [backend for backend in before if backend not in after]
    changed = [each for each in after if each not in before or after[each].endpoint != before[each].endpoint]
    has_new_ports = any(after[each].ports != before[each].ports for each in after if each in before)
    if has_new_ports or not (removed or changed):
        yield _update(service)
    yield from (_removal(view, service, backend) for backend in removed)
    yield from (_change(service, backend, after[backend].endpoint["conditions"]) for backend in changed)


def _listings(slices: Iterable[Obj]) -> dict[Backend, Listing]:
    listings: dict[Backend, Listing] = {}
    for entry in slices:
        ports = ports_in(entry)
        listings |= {listed_backend(entry, each): Listing(each, ports) for each in entry.get("endpoints") or ()}
    return listings


def _update(service: Key) -> Suggestion:
    return Suggestion(
        tr("Update the EndpointSlices of {service}.", service=short_name(service)),
        Action(Verb.UPDATE_SLICES, str(service)),
        tr("A Service needs at least one EndpointSlice, and each must have the Service's ports and labels."),
    )


def _removal(view: ClusterView, service: Key, backend: Backend) -> Suggestion:
    pod = view.objects.get("pods", *Key.parse(backend.name))
    if not backend.uid:
        reason = tr("This endpoint does not refer to a Pod by its UID.")
    elif pod is None or pod["metadata"]["uid"] != backend.uid:
        reason = tr("The Pod of this endpoint no longer exists.")
    else:
        reason = tr("The Service does not select this Pod, or the Pod no longer runs at this address.")
    return Suggestion(
        tr("Remove {pod} from the endpoints of {service}.", pod=short_name(backend.name), service=short_name(service)),
        Action(Verb.REMOVE_ENDPOINT, str(service), backend.name),
        reason,
    )


def _change(service: Key, backend: Backend, conditions: dict[str, bool]) -> Suggestion:
    names = {"pod": short_name(backend.name), "service": short_name(service)}
    if conditions["ready"]:
        text, verb = tr("List {pod} as a ready endpoint of {service}.", **names), Verb.ADD_ENDPOINT
    else:
        text, verb = tr("List {pod} as not ready in {service}.", **names), Verb.MARK_ENDPOINT_NOT_READY
    return Suggestion(text, Action(verb, str(service), backend.name), _why_conditions(conditions))


def _why_conditions(conditions: dict[str, bool]) -> str:
    if conditions["ready"] and conditions["serving"] and not conditions["terminating"]:
        return tr("The Service selects this Pod, and the Pod is ready.")
    if conditions["ready"]:
        return tr("The Service sets publishNotReadyAddresses, so all its Pods count as ready.")
    if conditions["terminating"]:
        return tr("The Pod is being deleted, so new requests should go to other Pods.")
    return tr("The Service selects this Pod, but the Pod is not ready for requests.")
