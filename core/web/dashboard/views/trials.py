"""The commands for predictions, estimates and chaos experiments, and the printable impact report."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_GET

from core.analysis.incidents.predictions import prediction_requests
from core.analysis.incidents.predictions.forecast import PlannedFault
from core.analysis.incidents.predictions.storage import expect
from core.analysis.readmodel.cluster_view import ClusterView, NothingThere
from core.web.common.access.visitor import visitor_of
from core.web.common.forms import PredictionForm
from core.web.common.found import cluster_named
from core.web.common.notifications import with_notification
from core.web.common.security import HtmxHttpRequest
from core.web.dashboard.actions import control_experiment, fault_in, person
from core.web.dashboard.inspect.fault.panel import fault
from core.web.dashboard.inspect.panel_access import as_seen
from core.web.dashboard.views.commands import changed, command


@command
def guess(request: HtmxHttpRequest, name: str) -> HttpResponse:
    """One answer to one question about a fault that was not done yet."""
    cluster = cluster_named(name)
    planned = PlannedFault(*fault_in(cluster, request.POST))
    question, answer = PredictionForm.read(request.POST).values()
    expect(cluster, planned, {question: answer})
    return changed(request, cluster)


@command
def look(request: HtmxHttpRequest, name: str) -> HttpResponse:
    """Have a copy run ahead; the panel asks for what came of it."""
    cluster = cluster_named(name)
    prediction_requests.begin(expect(cluster, PlannedFault(*fault_in(cluster, request.POST))))
    return changed(request, cluster)


@command
def experiment(request: HtmxHttpRequest, name: str) -> HttpResponse:
    """Start or stop a chaos experiment, or guess what a blind drill broke."""
    cluster = cluster_named(name)
    message = control_experiment(cluster, request.POST, by=person(request))
    return with_notification(changed(request, cluster), message)


@require_GET
def page(request: HttpRequest, name: str, seq: int) -> HttpResponse:
    """Show the impact report of a fault as a printable page."""
    cluster = cluster_named(name)
    try:
        panel = fault(as_seen(ClusterView.of(cluster), visitor_of(request).rights(name)), str(seq))
    except NothingThere as error:
        return render(request, "dashboard/impact_report.html", {"cluster": cluster, "problem": str(error)}, status=404)
    return render(
        request,
        "dashboard/impact_report.html",
        {"panel": panel, "cluster": cluster, "facts": panel.facts, **panel.rows},
    )
