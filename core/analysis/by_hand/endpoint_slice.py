"""The EndpointSlice controller's job by hand: list ready Pods, and remove stale endpoints.

A difference that changes no traffic, such as an unlisted Pod that is not ready, is no gap. It is
among the `others`.
"""

from collections.abc import Iterator

from core.analysis.by_hand import endpoint_consequences
from core.analysis.by_hand.endpoint_lists import EndpointList, Entry
from core.analysis.by_hand.model import Action, BadAction, Choice, Verb, Work, WorkItem
from core.analysis.by_hand.plans import Plan, Planner, find, fine, short_name
from core.analysis.gaps import Gap
from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.manual_roles import ManualRole
from core.lib.kube.objects import is_deleting, key_of
from core.lib.kube.requests import Request
from core.lib.kube.services import selector_of
from core.lib.language import tr


def work(view: ClusterView, gaps: list[Gap]) -> Work:
    """Return an item for each Pod that a gap names, and for absent or outdated slices."""
    gap_of = {gap.key: gap for gap in gaps}
    found: list[WorkItem] = []
    for service in view.objects.all("services"):
        if selector_of(service) and not is_deleting(service):
            found += _items(EndpointList(view, service), gap_of.get(str(key_of(service))))
    items, others = [item for item in found if item.gap], [item for item in found if not item.gap]
    return Work(ManualRole.ENDPOINT_SLICE, tuple(items), tuple(others))


def _items(endpoints: EndpointList, gap: Gap | None) -> Iterator[WorkItem]:
    named = {*gap.missing, *gap.stale} if gap else set()
    for name in endpoints.names():
        yield WorkItem(
            subject=f"pod/{name}" if "/" in name else f"service/{endpoints.key}",
            title=short_name(name),
            detail=_detail(endpoints, name),
            choices=tuple(_choices(endpoints, name)),
            gap=gap if name in named else None,
        )
    if not named and endpoints.requests(endpoints.refreshed()):
        if not endpoints.slices:
            detail, label = tr("has no EndpointSlice yet"), tr("Create an EndpointSlice")
        else:
            detail, label = tr("its EndpointSlices are out of date"), tr("Update them")
        yield WorkItem(
            subject=f"service/{endpoints.key}",
            title=short_name(endpoints.key),
            detail=detail,
            choices=(Choice(Action(Verb.UPDATE_SLICES, str(endpoints.key)), label),),
            gap=gap,
        )


def _detail(endpoints: EndpointList, name: str) -> str:
    desired, listed = endpoints.desired.get(name), endpoints.listed.get(name)
    service = endpoints.key.name
    if desired is None:
        return tr(
            "{state}, but still listed in {service}",
            state=endpoints.unready_reason(name),
            service=service,
        )
    state = tr("ready") if desired.is_pod_ready else endpoints.unready_reason(name)
    if listed is None:
        return tr("{state}; not listed in {service}", state=state, service=service)
    if not all(map(desired.has_same_target, listed)):
        return tr("{state}; {service} lists its old address", state=state, service=service)
    if any(entry.is_ready for entry in listed):
        return tr("{state}; listed as ready in {service}", state=state, service=service)
    return tr("{state}; listed as not ready in {service}", state=state, service=service)


def _choices(endpoints: EndpointList, name: str) -> Iterator[Choice]:
    """Yield the choices for one endpoint, with the real controller's first."""
    service, short = str(endpoints.key), endpoints.key.name
    desired, listed = endpoints.desired.get(name), endpoints.listed.get(name, [])
    add = Choice(
        Action(Verb.ADD_ENDPOINT, service, name),
        tr("Add to {service}", service=short),
        f"service/{service}",
    )
    if desired is not None and desired.is_ready and listed != [desired]:
        yield add
    if desired is not None and not desired.is_ready:
        if listed != [desired]:
            yield Choice(
                Action(Verb.MARK_ENDPOINT_NOT_READY, service, name),
                tr("List as not ready"),
            )
        if not any(entry.is_ready for entry in listed):
            yield add
    if listed:
        yield Choice(
            Action(Verb.REMOVE_ENDPOINT, service, name),
            tr("Remove from {service}", service=short),
        )


def _add(view: ClusterView, action: Action) -> Plan:
    endpoints = _endpoints_of(view, action)
    entry = _entry_of(endpoints, action).with_readiness(is_ready=True)
    return Plan(
        requests=_writes(endpoints, [*endpoints.without(entry.name), entry]),
        change=f"endpoints: {entry.endpoint['addresses'][0]}, ready: true",
        consequence=endpoint_consequences.of_addition(endpoints, entry),
        done=tr("You added {pod} to {service}.", **_names(action)),
    )


def _mark_not_ready(view: ClusterView, action: Action) -> Plan:
    endpoints = _endpoints_of(view, action)
    entry = _entry_of(endpoints, action).with_readiness(is_ready=False)
    entries = [*endpoints.without(entry.name), entry]
    return Plan(
        requests=_writes(endpoints, entries),
        change=f"endpoints: {entry.endpoint['addresses'][0]}, ready: false",
        consequence=endpoint_consequences.of_withdrawal(endpoints, action.argument, entries),
        done=tr("You listed {pod} as not ready in {service}.", **_names(action)),
    )


def _remove(view: ClusterView, action: Action) -> Plan:
    endpoints = _endpoints_of(view, action)
    if action.argument not in endpoints.listed:
        raise BadAction(tr("{service} does not list {pod}.", **_names(action)))
    entries = endpoints.without(action.argument)
    return Plan(
        requests=_writes(endpoints, entries),
        change=f"endpoints: -{endpoints.listed[action.argument][0].endpoint['addresses'][0]}",
        consequence=endpoint_consequences.of_withdrawal(endpoints, action.argument, entries),
        done=tr("You removed {pod} from {service}.", **_names(action)),
    )


def _update(view: ClusterView, action: Action) -> Plan:
    endpoints = _endpoints_of(view, action)
    entries = endpoints.refreshed()
    ports = sorted({port.port for entry in entries for port in entry.ports})
    return Plan(
        requests=_writes(endpoints, entries),
        change=f"ports: {ports}",
        consequence=fine(tr("The EndpointSlices would have the Service's ports and labels.")),
        done=tr("You updated the EndpointSlices of {service}.", **_names(action)),
    )


def _endpoints_of(view: ClusterView, action: Action) -> EndpointList:
    service = find(view, "services", action.subject)
    if not selector_of(service):
        raise BadAction(
            tr(
                "{service} has no selector, so this controller does not manage it.",
                **_names(action),
            ),
        )
    return EndpointList(view, service)


def _entry_of(endpoints: EndpointList, action: Action) -> Entry:
    pod = find(endpoints.view, "pods", action.argument)
    if not (pod.get("status") or {}).get("podIP"):
        raise BadAction(tr("{pod} has no IP address yet.", **_names(action)))
    return endpoints.entry_of(pod)


def _writes(endpoints: EndpointList, entries: list[Entry]) -> list[Request]:
    requests = endpoints.requests(entries)
    if not requests:
        raise BadAction(tr("The EndpointSlices already have this change."))
    return requests


def _names(action: Action) -> dict[str, str]:
    return {"service": short_name(action.subject), "pod": short_name(action.argument)}


PLANNERS: dict[Verb, Planner] = {
    Verb.ADD_ENDPOINT: _add,
    Verb.MARK_ENDPOINT_NOT_READY: _mark_not_ready,
    Verb.REMOVE_ENDPOINT: _remove,
    Verb.UPDATE_SLICES: _update,
}
