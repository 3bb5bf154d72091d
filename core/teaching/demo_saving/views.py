"""The page *Save as demo*."""

from http import HTTPStatus

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_http_methods

from core.lib.language import tr
from core.teaching.history_scripts.demos import demo_of
from core.teaching.history_scripts.jobs import Refused, hidden_fault_refusal
from core.web.common.access.rights import Permission
from core.web.common.access.visitor import visitor_of
from core.web.common.found import cluster_named
from core.web.common.pages import waits_for_job

TEXT = "text/plain; charset=utf-8"


@waits_for_job
@require_http_methods(["GET", "POST"])
def save(request: HttpRequest, name: str) -> HttpResponse:
    """Show the page. A POST returns the script as a download, or the error as plain text."""
    cluster, visitor = cluster_named(name), visitor_of(request)
    is_instructor = Permission.TEACH in visitor.rights()
    refusal = hidden_fault_refusal(cluster) if is_instructor else tr("Only an instructor can save a demo.")
    if refusal or request.method == "GET":
        status = HTTPStatus.FORBIDDEN if refusal else HTTPStatus.OK
        return render(request, "labs/save_demo.html", {"cluster": cluster, "refusal": refusal}, status=status)
    try:
        script = demo_of(request, cluster)
    except Refused as error:
        return HttpResponse(str(error), TEXT, HTTPStatus.BAD_REQUEST)
    return HttpResponse(script, TEXT, headers={"Content-Disposition": f'attachment; filename="{name}.txt"'})
