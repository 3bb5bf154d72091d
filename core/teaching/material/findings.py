"""*Make a drill*: turns a finding of a resilience report into a draft."""

from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.views.decorators.http import require_POST

from core.analysis.resilience.results import Report
from core.lib.language import tr
from core.models import ExerciseDraft
from core.teaching.history_scripts import jobs
from core.teaching.history_scripts.starts import Refused, checked
from core.teaching.material import drafts
from core.teaching.material.folders.folder import CannotEdit
from core.web.common.access.rights import Permission
from core.web.common.access.visitor import visitor_of
from core.web.common.pages import waits_for_job
from core.web.reports.stored_baseline import StoredBaseline
from core.web.reports.views import NO_RUN, numbered, scope_of, url_of


@waits_for_job
@require_POST
def make_drill(request: HttpRequest, name: str = "") -> HttpResponse:
    """Create a draft from the `finding` of the `run`. A student can have runs, but cannot write drills."""
    from core.teaching.material.finding_drill import drill_of_finding, start_of_baseline  # slow to import

    visitor = visitor_of(request)
    if Permission.TEACH not in visitor.rights():
        raise PermissionDenied
    scope = scope_of(request, name)
    run = numbered(list(scope.runs()), request.POST.get("run"))
    if run is None or run.baseline is None:
        raise Http404(tr(NO_RUN))
    report = Report.from_json(run.report)
    findings = {str(index): each for index, each in enumerate(report.findings or ()) if each.faults}
    finding = findings.get(request.POST.get("finding", ""))
    if finding is None:
        raise Http404(tr(NO_RUN))
    baseline = StoredBaseline(bytes(run.baseline), run.signing_key)
    try:
        start = checked(jobs.call(request, start_of_baseline, baseline, jobs.placeholder_key(request)))
        draft = drafts.create(visitor.user, ExerciseDraft.Kind.DRILL, drill_of_finding(report, finding, start).files)
    except (Refused, CannotEdit) as error:
        messages.error(request, str(error))
        return redirect(url_of(scope.cluster, run))
    return redirect("material-edit", draft.pk)
