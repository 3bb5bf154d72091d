"""The template contexts of the resilience step, and of the comparison of two of its runs."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from core.analysis.resilience import presentation
from core.analysis.resilience.results import Report, Row
from core.lib.kube.quantities import write_size
from core.lib.language import translate_noted
from core.models import ExperimentRun
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.game_days.application_result import ApplicationResult
from core.teaching.game_days.own_application.resources import requested
from core.teaching.game_days.own_application.session import ApplicationSession
from core.teaching.game_days.own_application.step import TITLES, Resilience
from core.teaching.game_days.session import outcome_of
from core.teaching.game_days.wording import sentences
from core.teaching.runs.lab_run import LabSession
from core.teaching.scripts import checks


class Cell(NamedTuple):
    """The result of one fault in one run. `outage` is None if it was not judged."""

    outage: int | None
    is_met: bool
    text: str


def panel_of(session: LabSession, step: Resilience) -> dict[str, Any]:
    """Return the context of `game_days/own_application/panel.html`."""
    game_day = ApplicationSession(session, step)
    if not session.is_read_only:
        game_day.settle()
    latest = [] if game_day.is_measuring else game_day.runs[-1:]
    return {
        "template": "game_days/own_application/panel.html",
        **table_of(session.lab, step.max_outage, latest),
        "position": checks.position(session.run.pk),
        "is_measuring": game_day.is_measuring,
        "problems": sentences(session.lab, game_day.obstacles()),
        "budget": step.budget,
        "memory_budget": write_size(step.budget.memory),
        "cpu": requested(session.cluster_view.objects, "cpu"),
        "memory": write_size(requested(session.cluster_view.objects, "memory")),
    }


def table_of(lab: Lab, limits: Mapping[str, int], runs: Sequence[ExperimentRun]) -> dict[str, Any]:
    """Return a side for each run, and a row for each fault."""
    sides = [_side(lab, run.number, result) for run in runs if isinstance(result := outcome_of(run), ApplicationResult)]
    rows = [
        (translate_noted(TITLES[fault]), seconds, [side["cells"].get(fault) for side in sides])
        for fault, seconds in limits.items()
    ]
    return {"sides": sides, "rows": rows}


def _side(lab: Lab, number: int, result: ApplicationResult) -> dict[str, Any]:
    report = Report.from_json(result.report) if result.report else None
    return {
        "number": number,
        "result": result,
        "problems": sentences(lab, result.problems),
        "cells": {row.fault: _cell(_with_extra_losses(row, report), result) for row in report.rows} if report else {},
        "images": _images(report) if report else [],
    }


def _with_extra_losses(row: Row, report: Report) -> Row:
    """The page has no extra rows, but their lost data misses the limit of the fault that they repeat."""
    lost = {name for each in (row, *report.extra_rows) if each.base_fault == row.fault for name in each.lost_data}
    return replace(row, lost_data=tuple(sorted(lost)))


def _cell(row: Row, result: ApplicationResult) -> Cell:
    text = translate_noted(row.unjudged[0]) if row.is_judged and row.unjudged else presentation.cell(row).text
    return Cell(result.outages.get(row.fault), row.fault not in result.missed, text)


def _images(report: Report) -> list[tuple[str, str]]:
    """Return each workload with each of its images, so that a teacher sees what was handed in."""
    return [
        (name, value)
        for name, fields in report.digest.items()
        for path, value in fields.items()
        if path.endswith(".image")
    ]
