"""Serves the reconciliation that *Step* or *Follow* shows."""

from http import HTTPStatus
from typing import Any

import orjson
from django.http import HttpRequest, HttpResponse
from django.views.decorators.http import require_GET

from core.analysis.readmodel.cluster_view import ClusterView, NothingThere
from core.lib.kube.numbers import is_number
from core.lib.language import tr, translate_noted
from core.simulator.engine.history.past import Forgotten
from core.web.common.found import cluster_named
from core.web.dashboard.views.inspector import requested_view


class BadParameter(NothingThere):
    """A parameter of the request is malformed. The message is shown to the user."""


@require_GET
def reconciliation(request: HttpRequest, name: str) -> HttpResponse:
    """Return what the step with the journal number `?step=` ran, or a reconciliation in the trace of `?follow=`."""
    cluster = cluster_named(name)
    try:
        view = requested_view(request, cluster)
        shown, status = requested_reconciliation(request, view, has_snapshot="snapshot" in request.GET), HTTPStatus.OK
    except (Forgotten, NothingThere) as error:
        shown = {"error": translate_noted(str(error))}
        status = HTTPStatus.BAD_REQUEST if isinstance(error, BadParameter) else HTTPStatus.NOT_FOUND
    return HttpResponse(orjson.dumps(shown), "application/json", status, headers={"Cache-Control": "no-store"})


def requested_reconciliation(request: HttpRequest, view: ClusterView, *, has_snapshot: bool) -> dict[str, Any]:
    """In a trace, `?index=` or the ID of a `?span=` selects the reconciliation. Raises Forgotten and NothingThere."""
    from core.web.dashboard.reconciliations import facts, playback  # on first use, like the panels

    if "follow" not in request.GET:
        return playback.of_step(view, facts.step_at(view, _number(request, "step")))
    index = _number(request, "index") if "index" in request.GET else 0
    chain = playback.trace_of(view, request.GET["follow"])
    index = index or playback.index_of(chain, request.GET.get("span", ""))
    return playback.in_trace(view, chain, index, has_snapshot=has_snapshot)


def _number(request: HttpRequest, name: str) -> int:
    text = request.GET.get(name, "")
    if not is_number(text):
        raise BadParameter(tr("{parameter} must be a whole number.", parameter=name))
    return int(text)
