"""The control API for impact reports, estimates and chaos experiments."""

from django.http import HttpRequest, JsonResponse

from core.analysis.incidents.fault_records import visible_report
from core.analysis.incidents.predictions import prediction_client
from core.analysis.incidents.predictions.forecast import PlannedFault
from core.lib.language import translate_noted
from core.simulator.engine.clock import WallClock
from core.simulator.engine.injection import chaos
from core.simulator.faults.experiments import shipped
from core.web.common.found import cluster_named
from core.web.common.pages import is_connected
from core.web.dashboard.actions import control_experiment, fault_in, person
from core.web.dashboard.api.answers import body_of


def impact(request: HttpRequest, name: str, seq: int) -> JsonResponse:
    """Return the impact so far of the fault with this journal sequence number."""
    cluster = cluster_named(name)
    return JsonResponse(visible_report(cluster, seq, WallClock().now(cluster)))


def predict(request: HttpRequest, name: str) -> JsonResponse:
    """Predict the impact of a fault."""
    cluster = cluster_named(name)
    fault = PlannedFault(*fault_in(cluster, body_of(request)))
    return JsonResponse(prediction_client.ask(cluster, fault, is_wanted=is_connected))


def every(request: HttpRequest, name: str) -> JsonResponse:
    """Return the running chaos experiment and the built-in ones."""
    offers = {
        slug: {"title": translate_noted(plan.title), "about": translate_noted(plan.about)}
        for slug, plan in shipped().items()
    }
    return JsonResponse({"running": chaos.experiment_status(cluster_named(name).pk), "shipped": offers})


def start(request: HttpRequest, name: str) -> JsonResponse:
    """Start a built-in chaos experiment by its name, or a custom one from its text."""
    message = control_experiment(cluster_named(name), body_of(request) | {"verb": "start"}, by=person(request))
    return JsonResponse({"message": message, "changed": True}, status=201)


def stop(request: HttpRequest, name: str) -> JsonResponse:
    """Stop the running chaos experiment."""
    message = control_experiment(cluster_named(name), {"verb": "stop"}, by=person(request))
    return JsonResponse({"message": message, "changed": True})
