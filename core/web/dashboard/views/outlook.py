"""Serves the report of what is wrong, and tests or undoes the cause of an incident."""

import re

from django.http import HttpRequest, HttpResponse
from django.utils.html import escape
from django.views.decorators.http import require_GET

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.language import tr
from core.simulator.faults import NothingToDo
from core.terminal.kubectl.client import Client
from core.web.common.access.rights import Permission
from core.web.common.access.visitor import visitor_of
from core.web.common.found import cluster_named
from core.web.common.notifications import with_notification
from core.web.common.pages import is_connected, waits_for_job
from core.web.common.security import HtmxHttpRequest
from core.web.dashboard.actions import break_or_heal, person
from core.web.dashboard.views.commands import changed, command
from core.web.dashboard.views.dashboard import json_response
from core.web.dashboard.views.inspector import requested_view

SECONDS = re.compile(r"[0-9]{1,10}(?:\.[0-9]+)?")


@require_GET
def outlook(request: HttpRequest, name: str) -> HttpResponse:
    """Return the problems as JSON: now, or with `?at=` at an earlier time.

    `?seen=` lists the times at which the page saw the incidents change. Those that have ended get an impact report.
    """
    from core.web.dashboard.outlook import report_of  # on first use, like the panels

    cluster = cluster_named(name)
    may_work = Permission.WORK in visitor_of(request).rights(name)
    seen = [cluster.started + float(each) for each in SECONDS.findall(request.GET.get("seen", ""))]
    return json_response(lambda: report_of(requested_view(request, cluster), may_work=may_work, seen=seen), cluster)


@waits_for_job
@command
def try_cause(request: HtmxHttpRequest, name: str) -> HttpResponse:
    """Undo the cause `target` on a copy, and return the result as text. With `?notify`, it is also a notification."""
    from core.analysis.incidents.undo import check_copies_work
    from core.analysis.incidents.undo_client import request_test
    from core.web.dashboard.incident_reports import result_text, undoable_incident

    view = ClusterView.of(cluster_named(name))
    incident, _ = undoable_incident(view, request.POST.get("target", ""))
    check_copies_work(view)
    text = result_text(request_test(view, incident, is_connected))
    response = HttpResponse(escape(text))
    return with_notification(response, text) if "notify" in request.GET else response


@command
def undo_cause(request: HtmxHttpRequest, name: str) -> HttpResponse:
    """Undo the cause `target` in the cluster itself, with the visitor's own name and permissions."""
    from core.analysis.incidents.undo import is_overwritten, undo_actions, undo_write
    from core.web.dashboard.incident_reports import undoable_incident

    cluster = cluster_named(name)
    view = ClusterView.of(cluster)
    _, cause = undoable_incident(view, request.POST.get("target", ""))
    if cause.edit:
        raise NothingToDo(tr("to undo this change, restore the file in a shell on the node"))
    if is_overwritten(view, cause):
        raise NothingToDo(tr("a later change has already replaced this one"))
    if cause.resource:
        undo_write(cause, Client.of(cluster, person(request)).send)
    actions = [action for change in (cause, *cause.related) for action in undo_actions(change)]
    refusals = []
    for verb, target, peer in actions:
        try:
            break_or_heal(cluster, {"verb": verb, "target": target, "peer": peer}, by=person(request))
        except NothingToDo as error:  # one of several faults can have ended already
            refusals.append(error)
    if not cause.resource and len(refusals) == len(actions):
        raise refusals[0]
    return with_notification(changed(request, cluster), tr("Undone: {change}", change=cause.summary))
