"""The command that creates, replaces and revokes a cluster's share link, and the page that other sites embed."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render

from core.lib.language import marked, tr
from core.web.common.access import links
from core.web.common.forms import ShareForm
from core.web.common.found import cluster_named
from core.web.common.notifications import with_notification
from core.web.common.security import HtmxHttpRequest, embeddable
from core.web.dashboard.views.commands import changed, command
from core.web.dashboard.views.dashboard import context_of

MESSAGES = {"begin": marked("anyone with the link can view this cluster"), "end": marked("the link was revoked")}


@command
def share(request: HtmxHttpRequest, name: str) -> HttpResponse:
    """Create or revoke the link (`forms.ShareForm`)."""
    cluster, verb = cluster_named(name), ShareForm.read(request.POST)["verb"]
    (links.share if verb == "begin" else links.take_back)(cluster)
    return with_notification(changed(request, cluster), tr(MESSAGES[verb]))


def embedded_dashboard(request: HttpRequest, name: str) -> HttpResponse:
    """The compact dashboard for an iframe. It has no route of its own, so it is served only to the viewer of a link."""
    context = context_of(request, cluster_named(name)) | {"beside": False, "tries": []}
    return embeddable(render(request, "dashboard/embed.html", context))
