"""The control API for forking, resetting, exporting and importing clusters."""

from django.http import HttpRequest, HttpResponse, JsonResponse

from core.lib.language import tr
from core.simulator.engine.history import forks
from core.simulator.engine.history.clusterfile import SUFFIX
from core.web.common.errors import BadRequest
from core.web.common.found import cluster_named
from core.web.dashboard.actions import person, put_back, virtual_time
from core.web.dashboard.api.answers import body_of
from core.web.dashboard.api.clusters import summary

PACKED = "application/gzip"


def fork(request: HttpRequest, name: str) -> JsonResponse:
    """From the present, or from `at`, in seconds since the cluster began."""
    cluster, body = cluster_named(name), body_of(request)
    at = body.get("at")
    if at is not None and (isinstance(at, bool) or not isinstance(at, int | float)):
        raise BadRequest(tr("`at` must be a number (seconds since the cluster started)"))
    copy = forks.fork(cluster, body.get("name", ""), at=virtual_time(cluster, at), by=person(request))
    return JsonResponse(summary(copy), status=201)


def reset(request: HttpRequest, name: str) -> JsonResponse:
    """To where it began."""
    return JsonResponse({"message": put_back(cluster_named(name), None, by=person(request)), "changed": True})


def download(request: HttpRequest, name: str) -> HttpResponse:
    """The whole cluster as a file."""
    headers = {"Content-Disposition": f'attachment; filename="{name}{SUFFIX}"', "Cache-Control": "no-store"}
    return HttpResponse(forks.pack(cluster_named(name)), PACKED, headers=headers)


def open_file(request: HttpRequest, name: str) -> JsonResponse:
    """A new cluster called `name` of the file that was sent."""
    return JsonResponse(summary(forks.unpack(request, name, by=person(request))), status=201)
