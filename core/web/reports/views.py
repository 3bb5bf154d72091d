"""The page of resilience reports and its actions. `?run=` selects a run by number, and `?with=` the one to compare."""

from http import HTTPStatus
from typing import Any

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET, require_POST

from core.analysis.resilience.results import Experiment, Options, Report
from core.lib.language import language, marked, tr, translate_noted
from core.models import Cluster, ResilienceRun
from core.simulator.jobs.client import JobClient
from core.simulator.jobs.protocol import JobFailed
from core.web.common.access.rights import Permission
from core.web.common.access.visitor import requester_for, visitor_of
from core.web.common.found import cluster_named
from core.web.common.pages import is_connected, waits_for_job
from core.web.common.security import HtmxHttpRequest, framed
from core.web.common.uploads import FILES_MAX, BadForm, files_of
from core.web.reports import document, forms, jobs, runs
from core.web.reports.runs import Scope
from core.web.reports.stored_baseline import StoredBaseline
from core.web.reports.table import Column, Result, context_of

NO_RUN = marked("This run was deleted, or has not finished.")
CLUSTERS_MAX = 12  # links on the page outside a cluster
REPLAY_POLICY = "frame-ancestors 'self'"  # a recording has the rest of its policy in its markup


@require_GET
@never_cache
def page(request: HtmxHttpRequest, name: str = "") -> HttpResponse:
    """Show a run, by default the newest. While it runs, htmx polls for the report alone."""
    scope = scope_of(request, name)
    jobs.fail_interrupted()
    stored = list(scope.runs())
    run = numbered(stored, request.GET.get("run")) or next(reversed(stored), None)
    busy = runs.running().filter(requester=requester_for(request.visitor).key).first()
    may_create = Permission.MAKE in request.visitor.rights()
    context: dict[str, Any] = {
        "cluster": scope.cluster,
        "runs": stored,
        "run": run,
        "busy_url": url_of(busy.cluster, busy) if busy and busy != run else "",
        "is_read_only": bool(name) and request.visitor.is_read_only(name),
        "has_labs": may_create,
        "may_create": may_create,
        "teaches": Permission.TEACH in request.visitor.rights(),
    }
    if run:
        context |= _report_context(request, stored, run)
    context |= _form_context(request, context["report"].options if run else Options(), run)
    return render(request, "resilience/run.html" if request.htmx else "resilience/page.html", context)


@require_POST
def start(request: HttpRequest, name: str = "") -> HttpResponse:
    """Start a run of the uploaded files, or with `source=cluster` of the cluster."""
    scope = scope_of(request, name)
    try:
        is_of_cluster = bool(name) and request.POST.get("source") == "cluster"
        files = {} if is_of_cluster else files_of(request, forms.UPLOAD_MAX)
        run = jobs.start(scope, requester_for(visitor_of(request)), files, forms.options_of(request))
    except (BadForm, JobFailed) as error:
        messages.error(request, translate_noted(str(error)))
        return redirect(url_of(scope.cluster))
    return redirect(url_of(scope.cluster, run))


@require_POST
def cancel(request: HttpRequest, name: str = "") -> HttpResponse:
    """Stop a run, and keep the rows that it has."""
    scope = scope_of(request, name)
    if run := numbered(list(scope.runs()), request.POST.get("run")):
        runs.update(run, state=runs.State.CANCELED)
    return redirect(url_of(scope.cluster, run))


@require_POST
def delete(request: HttpRequest, name: str = "") -> HttpResponse:
    """Delete a run and its copy of the application."""
    scope = scope_of(request, name)
    if run := numbered(list(scope.runs()), request.POST.get("run")):
        run.delete()
    return redirect(url_of(scope.cluster))


@require_GET
@never_cache
def download(request: HttpRequest, name: str = "") -> HttpResponse:
    """Return a finished run as an HTML file."""
    stored = list(scope_of(request, name).runs())
    run = numbered(stored, request.GET.get("run"))
    if run is None or not run.is_finished:
        raise Http404(tr(NO_RUN))
    report = Report.from_json(run.report)
    if other := _compared(request, stored, run):
        content = document.html(report, Report.from_json(other.report), (other.number, run.number))
    else:
        content = document.html(report)
    filename = f"{name or 'files'}-resilience-{run.number}.html"
    return HttpResponse(content, headers={"Content-Disposition": f'attachment; filename="{filename}"'})


@waits_for_job
@require_GET
@never_cache
def replay(request: HttpRequest, name: str = "") -> HttpResponse:
    """Repeat the row `?fault=` or the `?finding=` on a copy of the run's baseline, and return it as a recording."""
    run = numbered(list(scope_of(request, name).runs()), request.GET.get("run"))
    experiment = _experiment(request, Report.from_json(run.report)) if run else None
    if run is None or run.baseline is None or experiment is None:
        return _no_replay(tr(NO_RUN), HTTPStatus.NOT_FOUND)
    baseline = StoredBaseline(bytes(run.baseline), run.signing_key)
    client = JobClient("replay", requester_for(visitor_of(request)), is_connected)
    try:
        (content,) = client.results(lambda: (baseline, experiment, language()))
    except JobFailed as error:
        return _no_replay(translate_noted(str(error)), HTTPStatus.CONFLICT)
    return framed(HttpResponse(content), REPLAY_POLICY)


def _experiment(request: HttpRequest, report: Report) -> Experiment | None:
    for index, finding in enumerate(report.findings or ()):
        if str(index) == request.GET.get("finding"):
            return finding.experiment
    rows = (*report.rows, *report.extra_rows)
    return next((row.experiment for row in rows if row.fault == request.GET.get("fault")), None)


def _no_replay(message: str, status: HTTPStatus) -> HttpResponse:
    return framed(HttpResponse(message, "text/plain; charset=utf-8", status), REPLAY_POLICY)


def scope_of(request: HttpRequest, name: str) -> Scope:
    """Return the runs of the cluster `name`, or else those of the visitor."""
    return Scope(cluster_named(name), None) if name else Scope(None, visitor_of(request).user)


def url_of(cluster: Cluster | None, run: ResilienceRun | None = None) -> str:
    """Return the address of a run, or of the newest one."""
    path = reverse("report", args=[cluster.name]) if cluster else reverse("resilience")
    return f"{path}?run={run.number}" if run else path


def numbered(stored: list[ResilienceRun], number: str | None) -> ResilienceRun | None:
    """Return the run that a parameter names."""
    return next((run for run in stored if str(run.number) == number), None)


def _compared(request: HttpRequest, stored: list[ResilienceRun], run: ResilienceRun) -> ResilienceRun | None:
    """Return the requested run, or by default the previous one of the cluster or of one of the same files."""
    others = [other for other in stored if other.is_finished and other != run]
    if "with" in request.GET:
        return numbered(others, request.GET["with"])
    related = [other for other in others if other.files == run.files or set(other.files) & set(run.files)]
    return next((other for other in reversed(related) if other.number < run.number), None)


def _report_context(request: HttpRequest, stored: list[ResilienceRun], run: ResilienceRun) -> dict[str, Any]:
    other = _compared(request, stored, run)
    earlier = Column(other.number, Report.from_json(other.report)) if other else None
    context = context_of(Column(run.number, Report.from_json(run.report), run.is_finished), earlier)
    results: list[Result] = context["results"]
    selected = next((result for result in results if result.key == request.GET.get("row")), context["worst"])
    return context | {
        "other": other,
        "diagram": (run.diagrams or {}).get(language()) if run.is_finished else None,
        "query": f"run={run.number}&with={other.number if other else ''}",
        "selected": selected,
        "selected_run": run if selected and selected.number == run.number else other,
    }


def _form_context(request: HttpRequest, options: Options, run: ResilienceRun | None) -> dict[str, Any]:
    return {
        "options": options,
        "numbers": forms.fields_of(options, is_upload=bool(run and run.files)),
        "upload": {"bytes": forms.UPLOAD_MAX, "files": FILES_MAX},
        "clusters": visitor_of(request).clusters().filter(guest=False)[:CLUSTERS_MAX],
    }
