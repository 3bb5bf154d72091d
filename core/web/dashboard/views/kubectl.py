"""The download of a cluster's kubeconfig."""

from django.conf import settings
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.views.decorators.http import require_GET

from core.lib.language import marked, tr
from core.simulator.engine.lifecycle import kubeconfigs
from core.web.common.access.visitor import STUDENT, visitor_of
from core.web.common.found import cluster_named
from core.web.common.origins import is_loopback, remote_host

NOT_HERE = marked(
    "a kubeconfig grants full access to its cluster, so you can download it only on this machine, from the dashboard"
)


@require_GET
def kubeconfig(request: HttpRequest, name: str) -> HttpResponse:
    """Return the kubeconfig, adjusted if the browser is on another machine.

    It contains a token, so it is never cached. On a shared server, `core.web.common.guards` has checked the permission.
    Otherwise only a local browser gets it.
    """
    if not (settings.IS_SHARED or is_loopback(request.META.get("REMOTE_ADDR", ""))) or is_from_elsewhere(request):
        raise PermissionDenied(tr(NOT_HERE))
    cluster, host = cluster_named(name), remote_host(request)
    is_student = visitor_of(request).name == STUDENT
    if host:
        text = kubeconfigs.for_remote_host(cluster, host, is_instructor=not is_student)
    elif is_student:
        text = kubeconfigs.for_local_student(cluster)
    else:
        text = kubeconfigs.for_local_instructor(cluster)
    headers = {"Content-Disposition": f'attachment; filename="{name}.yaml"', "Cache-Control": "no-store"}
    return HttpResponse(text, "application/yaml", headers=headers)


def is_from_elsewhere(request: HttpRequest) -> bool:
    """Whether a page of another site sent the browser here."""
    return request.headers.get("Sec-Fetch-Site", "none") not in ("none", "same-origin")
