"""Predicts where a Service's requests go after you change one of its endpoints."""

from core.analysis.by_hand.endpoint_lists import EndpointList, Entry
from core.analysis.by_hand.plans import Consequence, fine, harmful, short_name
from core.kubernetes.controllers.network.endpointutil import is_headless
from core.lib.language import marked, tr, trn


def of_addition(endpoints: EndpointList, entry: Entry) -> Consequence:
    """Return the consequence of listing a Pod as ready."""
    desired, service = endpoints.desired.get(entry.name), short_name(endpoints.key)
    if desired is None or not desired.is_ready:
        state = endpoints.unready_reason(entry.name)
        return harmful(
            tr(
                "{service} would use a Pod that should get no requests ({state}).",
                service=service,
                state=state,
            ),
        )
    if not desired.is_pod_ready:
        text = marked("{service} would use this Pod ({state}): it sets publishNotReadyAddresses.")
        return fine(tr(text, service=service, state=endpoints.unready_reason(entry.name)))
    if node := _stopped_node(endpoints, entry):
        return harmful(
            tr(
                "Requests to this Pod would fail: it is marked as ready, but {node} is down.",
                node=node,
            ),
        )
    if is_headless(endpoints.service):
        return fine(tr("DNS would return this Pod's address for {service}.", service=service))
    if not entry.ports:
        return fine(
            tr("The Pod would get no requests, because it lacks the Service's named target port."),
        )
    return fine(
        tr(
            "Once kube-proxy has updated its rules, {service} would send requests to this Pod.",
            service=service,
        ),
    )


def of_withdrawal(endpoints: EndpointList, name: str, remaining: list[Entry]) -> Consequence:
    """Return the consequence if the endpoint `name` is no longer ready, or no longer listed."""
    left = trn(
        "{service} would have {count} ready endpoint.",
        "{service} would have {count} ready endpoints.",
        sum(entry.is_ready for entry in remaining),
        service=short_name(endpoints.key),
    )
    if _is_working(endpoints, name):
        return harmful(tr("A ready Pod would get no requests. {consequence}", consequence=left))
    return fine(left)


def _is_working(endpoints: EndpointList, name: str) -> bool:
    """An endpoint that still has the address of an earlier Pod with this name leads nowhere."""
    desired, listed = endpoints.desired.get(name), endpoints.listed.get(name, [])
    if desired is None or not desired.is_pod_ready or _stopped_node(endpoints, desired):
        return False
    return not listed or any(map(desired.has_same_target, listed))


def _stopped_node(endpoints: EndpointList, entry: Entry) -> str:
    """Return the name of an endpoint's node if its machine does not run."""
    machine = endpoints.view.parts.get(f"node/{entry.endpoint.get('nodeName', '')}")
    return machine.node if machine is not None and not machine.runs else ""
