"""*Open as a cluster*: imports the input that a run of a resilience report has kept."""

from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.views.decorators.http import require_POST

from core.lib.language import tr, translate_noted
from core.simulator.engine.creation.clusters import BadCluster
from core.teaching.applications.views.upload import name_for
from core.web.common.access.rights import Permission
from core.web.common.access.visitor import visitor_of
from core.web.common.pages import waits_for_job
from core.web.common.uploads import BadForm
from core.web.reports.views import NO_RUN, numbered, scope_of, url_of


@waits_for_job
@require_POST
def open_report(request: HttpRequest, name: str = "") -> HttpResponse:
    """Create a cluster from the files of the run `run`. A student can have runs, but cannot create clusters."""
    from core.teaching.applications.views.importing import import_stored

    if Permission.MAKE not in visitor_of(request).rights():
        raise PermissionDenied
    scope = scope_of(request, name)
    run = numbered(list(scope.runs()), request.POST.get("run"))
    if run is None or run.manifests is None:
        raise Http404(tr(NO_RUN))
    try:
        return redirect(import_stored(request, bytes(run.manifests), name_for(run.files)))
    except BadForm as error:
        messages.error(request, str(error))
    except BadCluster as error:
        messages.error(request, translate_noted(str(error)))
    return redirect(url_of(scope.cluster, run))
