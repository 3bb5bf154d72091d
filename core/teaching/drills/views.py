"""The list of drills, the page that starts one, and the post-mortem. `core.teaching.labs.views` serves a run's
page."""

from collections.abc import Mapping

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.module_loading import import_string
from django.views.decorators.csrf import ensure_csrf_cookie
from django.views.decorators.http import require_GET, require_http_methods

from core.lib.language import tr, translate_noted
from core.models import LabRun
from core.simulator.engine.creation.clusters import BadCluster
from core.teaching.drills import jobs, practice
from core.teaching.drills.curricula import WEIGHTS
from core.teaching.drills.drill import DIFFICULTIES, DOMAINS
from core.teaching.drills.groups import UNFOLDED_MAX, drill_groups
from core.teaching.drills.post_mortem import post_mortem
from core.teaching.drills.session import DrillSession, lab_of
from core.teaching.drills.starting import SEED_MAX, drill_named, parse_seed, set_up_error, start_drill
from core.teaching.exercise_format.loading.private_uploads import check_visible, visible
from core.teaching.exercise_format.loading.registry import UnknownLab, drill_catalog
from core.teaching.kinds import paths_of
from core.teaching.runs.progress import Progress, progress_of


@ensure_csrf_cookie
@require_GET
def drill_list(request: HttpRequest) -> HttpResponse:
    """Show the drills that match the query, with the visitor's progress and exams."""
    jobs.prepare()
    catalog, filters = drill_catalog(), request.GET.dict()
    drills = practice.listed(visible(request, catalog.labs).values(), progress_of(request))
    domains = practice.by_domain(drills)
    options: dict[str, Mapping[str, str]] = {
        "kind": practice.KINDS,
        "domain": DOMAINS,
        "difficulty": DIFFICULTIES,
        "status": practice.STATUSES,
    }
    is_in_exam = practice.is_in_exam(request)
    matching = practice.matching(drills, filters, uses_topics=not is_in_exam)
    context = {
        "drills": matching,
        "groups": drill_groups(matching, uses_topics=not is_in_exam),
        "is_unfolded": bool(filters.get("q", "").strip()) or len(matching) <= UNFOLDED_MAX,
        "total": len(drills),
        "solved": sum(domain.solved for domain in domains.values()),
        "next": practice.suggestion(drills),
        "curricula": {name: [domains[domain] for domain in weights] for name, weights in WEIGHTS.items()},
        "filters": filters,
        "options": {name: {value: tr(title) for value, title in titles.items()} for name, titles in options.items()},
        "problems": visible(request, catalog.problems),
    }
    for path in paths_of("practice").values():
        context |= import_string(path)(request)
    return render(request, "drills/list.html", context)


@ensure_csrf_cookie
@require_http_methods(["GET", "POST"])
def begin(request: HttpRequest, drill: str) -> HttpResponse:
    """Show a drill's card. A POST starts a run and redirects to its page. Both take an optional `seed`."""
    try:
        check_visible(request, drill)
        lab = drill_named(drill)
    except UnknownLab as error:
        if request.method == "GET":
            raise
        return HttpResponse(str(error), "text/plain", 404)
    problem, status, typed = "", 400, (request.POST if request.method == "POST" else request.GET).get("seed", "")
    try:
        seed = parse_seed(typed)
        if request.method == "POST":
            status = 409
            return redirect("lab", start_drill(drill, seed).cluster.name)
    except BadCluster as error:
        problem = translate_noted(str(error))
    except jobs.JobFailed as error:
        problem = set_up_error(drill, error)
    jobs.prepare()
    (one,) = practice.listed([lab], Progress())
    context = {"one": one, "seed": typed, "seed_max": str(SEED_MAX), "problem": problem}
    return render(request, "drills/start.html", context, status=status if problem else 200)


@require_GET
def download_post_mortem(request: HttpRequest, name: str) -> HttpResponse:
    """Download the debrief as Markdown."""
    run = get_object_or_404(LabRun.objects.select_related("cluster"), cluster__name=name)
    if (lab := lab_of(run)).drill is None or not (session := DrillSession(run, lab)).result.has_debrief:
        raise Http404
    headers = {"Content-Disposition": f'attachment; filename="{name}-post-mortem.md"', "Cache-Control": "no-store"}
    return HttpResponse(post_mortem(session), "text/markdown; charset=utf-8", headers=headers)
