"""Previews an action, and sends its requests as the user.

A bad decision is sent like a good one, and a refusal is the API server's own response.
"""

from collections.abc import Sequence
from copy import deepcopy
from dataclasses import replace

from core.analysis.by_hand.model import Action, BadAction, Outlook, Preview
from core.analysis.by_hand.plans import Consequence, ObjectMissing, Plan, refused
from core.analysis.by_hand.roles import plan_of, role_of
from core.analysis.gaps.availability import outage
from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.errors import ApiError, not_found
from core.lib.kube.manual_roles import BY_HAND_AGENT
from core.lib.kube.requests import Request
from core.lib.kube.resources import REGISTRY
from core.lib.language import tr, translate_noted
from core.simulator.faults.manual_roles import NAMES
from core.terminal.kubectl.client import Client

METHODS = {"get": "GET", "create": "POST", "update": "PUT", "patch": "PATCH", "delete": "DELETE"}


def preview(view: ClusterView, action: Action, client: Client | None = None) -> Preview:
    """Return what an action would send, and what would follow. Raises BadAction.

    With a `client`, a dry run finds the API server's refusal.
    """
    _require_present(view)
    try:
        plan = plan_of(view, action)
    except ObjectMissing as missing:
        error = not_found(missing.request.resource, missing.request.name)
        plan = Plan(requests=[missing.request], change="", consequence=_refusal(error), done="")
    consequence = _checked(view, plan, client)
    return Preview(
        action=action,
        requests=tuple(plan.requests),
        lines=tuple(map(request_line, plan.requests)),
        change=plan.change,
        outlook=consequence.outlook,
        consequence=consequence.text,
        gauges=plan.gauges,
        shortage=plan.shortage,
    )


def perform(view: ClusterView, action: Action, client: Client) -> str:
    """Send the requests of an action, and return a message. Raises BadAction or ApiError.

    The API has no transactions, so several requests must first pass as dry runs.
    """
    _require_present(view)
    if (role := role_of(action)) not in view.manual_roles:
        raise BadAction(tr("Take over {name} before you do its job.", name=translate_noted(NAMES[role])))
    try:
        plan = plan_of(view.unfiltered or view, action)
    except ObjectMissing as missing:
        _send(client, [missing.request])
        raise BadAction(
            tr("{name} has just been created. Try again.", name=missing.request.name),
        ) from None
    if len(plan.requests) > 1:
        _send(client, plan.requests, is_dry_run=True)
    _send(client, plan.requests)
    if plan.consequence.outlook is Outlook.HARMFUL:
        return tr(
            "{done} Warning: {consequence}",
            done=plan.done,
            consequence=plan.consequence.text,
        )
    return plan.done


def request_line(request: Request) -> str:
    """Return the HTTP method and the path of a request to a built-in resource."""
    row = REGISTRY[request.resource]
    scope = f"namespaces/{request.namespace}" if request.namespace else ""
    parts = (
        "apis" if row.group else "api",
        row.api_version,
        scope,
        row.plural,
        request.name,
        request.subresource,
    )
    return f"{METHODS[request.verb]} /{'/'.join(filter(None, parts))}"


def _require_present(view: ClusterView) -> None:
    if view.is_past:
        raise BadAction(tr("You cannot change the past. Return to the live view."))


def _checked(view: ClusterView, plan: Plan, client: Client | None) -> Consequence:
    """Replace the plan's consequence with the API server's refusal, if there is one."""
    if cause := outage(view):
        return refused(tr("This request would fail: {cause}.", cause=cause))
    if client is None:
        return plan.consequence
    try:
        _send(client, plan.requests, is_dry_run=True)
    except ApiError as error:
        return _refusal(error)
    outlook, text = plan.consequence
    if outlook is Outlook.HARMFUL:
        return Consequence(outlook, tr("The API accepts this. {consequence}", consequence=text))
    return plan.consequence


def _refusal(error: ApiError) -> Consequence:
    return refused(tr("The API refuses this: {message}", message=error.message))


def _send(client: Client, requests: Sequence[Request], *, is_dry_run: bool = False) -> None:
    """Send copies, because the API server changes a request, whose body is shared."""
    in_cluster_time = replace(client, offset=0, agent=BY_HAND_AGENT)
    for request in map(deepcopy, requests):
        if is_dry_run and not request.is_read:
            request.set_dry_run()
        in_cluster_time.send(request)
