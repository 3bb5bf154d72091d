"""The control API for listing, creating, reading and deleting clusters."""

from typing import Any

from django.http import HttpRequest, JsonResponse
from django.urls import reverse

from core.analysis.readmodel.hidden_components import status_shown
from core.lib.language import tr
from core.models import Cluster
from core.simulator.engine.lifecycle.kubeconfigs import export_line
from core.web.common.access.visitor import visitor_of
from core.web.common.errors import BadRequest
from core.web.common.found import cluster_named
from core.web.dashboard.actions import CLUSTER_DEFAULTS, create_cluster, delete_cluster
from core.web.dashboard.api.answers import body_of
from core.web.dashboard.api.paths import FAULTS, STATUS


def every(request: HttpRequest) -> JsonResponse:
    """Those that can be opened, in the order of their names."""
    return JsonResponse({"clusters": [summary(cluster) for cluster in visitor_of(request).clusters()]})


def make(request: HttpRequest) -> JsonResponse:
    """Create a cluster. Missing fields take their default values."""
    body = body_of(request)
    if unknown := body.keys() - CLUSTER_DEFAULTS.keys():
        raise BadRequest(
            tr(
                "unknown fields: {unknown}; valid fields: {fields}",
                unknown=", ".join(sorted(unknown)),
                fields=", ".join(CLUSTER_DEFAULTS),
            )
        )
    return JsonResponse(summary(create_cluster(body)), status=201)


def one(request: HttpRequest, name: str) -> JsonResponse:
    """Its clock and links. A student gets no seed, because it would reproduce the variant elsewhere."""
    hidden = {"seed": None} if visitor_of(request).enrollment else {}
    return JsonResponse(summary(cluster_named(name)) | hidden)


def remove(request: HttpRequest, name: str) -> JsonResponse:
    """With everything in it."""
    delete_cluster(cluster_named(name))
    return JsonResponse({"message": tr("cluster {name} was deleted", name=name)})


def status(request: HttpRequest, name: str) -> JsonResponse:
    """As `manage.py status --json` prints it, without what is hidden."""
    return JsonResponse(status_shown(cluster_named(name)))


def summary(cluster: Cluster) -> dict[str, Any]:
    """A cluster at one glance, and where there is more."""
    links = {"stage": "stage", "status": STATUS, "faults": FAULTS, "kubeconfig": "kubeconfig"}
    return {
        "name": cluster.name,
        "owner": cluster.owner.get_username() if cluster.owner else "",
        "profile": cluster.profile,
        "layout": cluster.layout,
        "without": list(cluster.missing_addons),
        **cluster.option_fields,
        "seed": cluster.seed,
        "revision": cluster.revision,
        "speed": cluster.speed,
        "paused": cluster.paused,
        "kubectl": export_line(cluster.name),
        "links": {name: reverse(view, args=[cluster.name]) for name, view in links.items()},
    }
