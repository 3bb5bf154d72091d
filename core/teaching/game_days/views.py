"""The views that start a game day and compare two runs, and the list of game days."""

from typing import Any

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.http import require_GET

from core.analysis.resilience.results import Report
from core.lib.language import tr, translate_noted
from core.models import ExperimentRun, LabRun
from core.simulator.engine.creation.clusters import BadCluster
from core.teaching.drills.jobs import JobFailed
from core.teaching.exercise_format.loading.private_uploads import visible
from core.teaching.exercise_format.loading.registry import game_day_catalog, lab_named
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.game_days.application_result import ApplicationResult
from core.teaching.game_days.chart import clock
from core.teaching.game_days.design import differences
from core.teaching.game_days.history import run_history
from core.teaching.game_days.own_application.page import table_of
from core.teaching.game_days.own_application.step import Resilience
from core.teaching.game_days.session import best_of, outcome_of, result_of
from core.teaching.game_days.starting import start_game_day
from core.teaching.game_days.wording import sentences
from core.teaching.labs.forms import parse_index
from core.teaching.runs.progress import progress_of
from core.teaching.topics.topics import GAME_DAY
from core.web.common.found import cluster_named
from core.web.reports import document

SIDES = ("left", "right")
REPORT_POLICY = "default-src 'none'; style-src 'unsafe-inline'; img-src data:; frame-ancestors 'none'"


def begin(lab: Lab) -> HttpResponse:
    """Start a game day, and redirect to its page."""
    try:
        return redirect("lab", start_game_day(lab).cluster.name)
    except (BadCluster, JobFailed) as error:
        message = tr("cannot start the game day {name!r}: {why}", name=lab.name, why=translate_noted(str(error)))
        return HttpResponse(message, "text/plain", 409)


def list_context(request: HttpRequest) -> dict[str, Any]:
    """Return the context of `game_days/list.html`: each game day, the visitor's progress, and their best result."""
    progress = progress_of(request)
    entries = []
    for lab in visible(request, game_day_catalog()).values():
        item = progress.item(GAME_DAY, lab.name)
        best = best_of([each for attempt in item.attempts for each in attempt.experiments()])
        entries.append({"lab": lab, "item": item, "best": best and outcome_of(best)})
    return {"game_days": entries}


@require_GET
def compare(request: HttpRequest, name: str) -> HttpResponse:
    """Show the runs with the numbers `left` and `right` side by side, by default the last two."""
    lab_run = get_object_or_404(LabRun, cluster=cluster_named(name))
    lab = lab_named(lab_run.lab, edition=lab_run.edition)
    if lab.experiment is None:
        raise Http404(tr("this cluster has no finished run of a game day"))
    numbers, runs = _selected(request, lab_run)
    sides = [
        {"name": side, "number": run.number, "result": result, "problems": sentences(lab, result.problems)}
        for side, run in zip(SIDES, runs, strict=True)
        if (result := outcome_of(run))
    ]
    context = {"cluster": lab_run.cluster, "lab": lab, "numbers": numbers, "sides": sides}
    if isinstance(lab.experiment, Resilience):
        context["table"] = table_of(lab, lab.experiment.max_outage, list(dict.fromkeys(runs)))
        return render(request, "game_days/own_application/compare.html", context)
    objective = lab.experiment.objective
    context |= {
        "objective": objective,
        "length": clock(objective.seconds),
        "histories": [
            run_history(measured, tr("Run {number}", number=run.number), objective.seconds)
            for run in runs
            if (measured := result_of(run))
        ],
        "differences": differences(*(run.design for run in runs)),
    }
    return render(request, "game_days/compare.html", context)


@require_GET
def report(request: HttpRequest, name: str) -> HttpResponse:
    """Show the resilience report of the run `right`, beside that of `left` if it has one."""
    _, (left, right) = _selected(request, get_object_or_404(LabRun, cluster=cluster_named(name)))
    if (later := _report_of(right)) is None:
        raise Http404(tr("this run has no resilience report"))
    earlier = None if left == right else _report_of(left)
    content = document.html(later, earlier, (left.number, right.number))
    return HttpResponse(content, headers={"Content-Security-Policy": REPORT_POLICY})


def _report_of(run: ExperimentRun) -> Report | None:
    result = outcome_of(run)
    return Report.from_json(result.report) if isinstance(result, ApplicationResult) and result.report else None


def _selected(request: HttpRequest, lab_run: LabRun) -> tuple[list[int], list[ExperimentRun]]:
    """Return the numbers of all finished runs, and the two runs to show. Raises Http404."""
    finished = {run.number: run for run in lab_run.experiments.all() if outcome_of(run)}
    if not finished:
        raise Http404(tr("this cluster has no finished run of a game day"))
    defaults = zip(SIDES, [min(finished), *finished][-2:], strict=True)
    numbers = [parse_index(request.GET.get(side, str(number))) for side, number in defaults]
    runs = [finished[number] for number in numbers if number is not None and number in finished]
    if len(runs) < len(numbers):
        raise Http404(tr("choose two of these runs: {numbers}", numbers=", ".join(map(str, finished))))
    return list(finished), runs
