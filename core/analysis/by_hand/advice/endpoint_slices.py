"""Translates the writes of the EndpointSlice controller.

The controller writes whole slices, and you change one endpoint at a time. This module therefore
compares the endpoints of the slices before and after the writes.
"""

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from core.analysis.by_hand.model import Action, Suggestion, Verb
from core.analysis.by_hand.plans import short_name
from core.analysis.gaps.endpoints import Backend, listed_backend
from core.analysis.readmodel.cluster_view import ClusterView
from core.kubernetes.controllers.network.endpointslice import (
    RESOURCE,
    EndpointSliceController,
    ports_in,
)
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
    replaced = (write for write in writes if write.verb != "create")
    before = _listings(view.find(RESOURCE, write.namespace, write.name) for write in replaced)
    after = _listings(write.body for write in writes if write.verb != "delete")
    kept = before.keys() & after.keys()
    unchanged = {each for each in kept if after[each].endpoint == before[each].endpoint}
    has_new_ports = any(after[each].ports != before[each].ports for each in kept)
    if has_new_ports or before.keys() == after.keys() == unchanged:
        yield _update(service)
    yield from (_removal(view, service, backend) for backend in before if backend not in kept)
    for backend, listing in after.items():
        if backend not in unchanged:
            yield _change(service, backend, listing, before.get(backend))


def _listings(slices: Iterable[Obj]) -> dict[Backend, Listing]:
    listings: dict[Backend, Listing] = {}
    for entry in slices:
        ports = ports_in(entry)
        for endpoint in entry.get("endpoints") or ():
            listings[listed_backend(entry, endpoint)] = Listing(endpoint, ports)
    return listings


def _update(service: Key) -> Suggestion:
    return Suggestion(
        tr("Update the EndpointSlices of {service}.", service=short_name(service)),
        Action(Verb.UPDATE_SLICES, str(service)),
        tr("A Service needs at least one EndpointSlice, with its current ports and labels."),
    )


def _removal(view: ClusterView, service: Key, backend: Backend) -> Suggestion:
    names = {"pod": short_name(backend.name), "service": short_name(service)}
    pod = view.objects.get("pods", *Key.parse(backend.name))
    if not backend.uid:
        reason = tr("This endpoint does not refer to a Pod by its UID.")
    elif pod is None or pod["metadata"]["uid"] != backend.uid:
        reason = tr("The Pod of this endpoint no longer exists.")
    else:
        reason = tr("The Service does not select this Pod, or the Pod has left this address.")
    text = tr("Remove {pod} from the endpoints of {service}.", **names)
    return Suggestion(text, Action(Verb.REMOVE_ENDPOINT, str(service), backend.name), reason)


def _change(service: Key, backend: Backend, new: Listing, old: Listing | None) -> Suggestion:
    names = {"pod": short_name(backend.name), "service": short_name(service)}
    conditions = new.endpoint["conditions"]
    verb = Verb.ADD_ENDPOINT if conditions["ready"] else Verb.MARK_ENDPOINT_NOT_READY
    action = Action(verb, str(service), backend.name)
    if old is not None and old.endpoint.get("conditions") == conditions:
        text = tr("List {pod} again in {service}.", **names)
        return Suggestion(text, action, tr("Its endpoint has an old node, zone or hostname."))
    if conditions["ready"]:
        text = tr("List {pod} as a ready endpoint of {service}.", **names)
    else:
        text = tr("List {pod} as not ready in {service}.", **names)
    return Suggestion(text, action, _why(**conditions))


def _why(*, ready: bool, serving: bool, terminating: bool) -> str:
    if ready and serving and not terminating:
        return tr("The Service selects this Pod, and the Pod is ready.")
    if ready:
        return tr("The Service sets publishNotReadyAddresses, so all its Pods count as ready.")
    if terminating:
        return tr("The Pod is being deleted, so new requests should go to other Pods.")
    return tr("The Service selects this Pod, but the Pod is not ready for requests.")
