"""Prepares one report, or two to compare, for the templates in `templates/resilience`. Pure."""

from dataclasses import dataclass, replace
from typing import Any, NamedTuple

from django.utils.html import escape
from django.utils.safestring import mark_safe

from core.analysis.resilience import comparison, presentation
from core.analysis.resilience.results import Advice, Experiment, Figures, Finding, Incident, Report, Row, Verdict
from core.lib.language import language, tr

BAR_MIN, BAR_MAX, BAR_ENDLESS = 4, 90, 120  # pixels
SCALE_MIN = 60  # seconds of the longest bar, so that a short outage never looks long
DIFF_TONES = {"+": "tone-ok", "-": "tone-bad"}

LABS = {
    **dict.fromkeys(("node", "zone"), "when-a-node-dies"),
    **dict.fromkeys(("rollout", "bad-release"), "a-rollout-gone-wrong"),
    **dict.fromkeys(("slow-dependency", "lost-dependency"), "operations-cascading-failures"),
    "crash": "basics-probes",
    "spike": "operations-resources",
    "quorum": "why-three",
}


class Column(NamedTuple):
    """A run. A report that is not complete has no findings and no digest."""

    number: int
    report: Report
    is_complete: bool = True


@dataclass(frozen=True, slots=True)
class Result:
    """A cell of the table, and its details. `bar` is the width of its outage."""

    key: str
    number: int
    row: Row
    cell: presentation.Cell
    bar: int
    is_extra: bool = False

    def severity(self) -> tuple[int, ...]:
        """Return a key by which the worst result is the greatest."""
        row, figures = self.row, self.row.figures
        is_blocked = row.verdict == Verdict.BLOCKED
        return row.is_judged, figures.is_ongoing, figures.outage_s, is_blocked, not self.is_extra, figures.failed

    def is_text_colored(self) -> bool:
        """Return whether the cell's text reports a problem that no bar shows."""
        return self.cell.tone == "wait" or (self.cell.tone == "bad" and not self.cell.figure)

    def replay_speed(self) -> int:
        """Return the speed of the row's replay."""
        return _replay_speed(self.row.experiment)

    def incident(self) -> Incident | None:
        """Return the row's incident in the reader's language."""
        return self.row.incident and presentation.translated(self.row.incident)

    def figures(self) -> tuple[str, str, str]:
        """Return the failed requests, the outage and the recovery."""
        return presentation.row_figures(self.row)

    def breakdowns(self) -> list[tuple[str, list[tuple[str, ...]]]]:
        """Return the figures by Service and by target, where there are several."""
        groups = {"Services": self.row.services, tr("Targets"): self.row.targets}
        return [
            (title, [(name, *_figures(figures)) for name, figures in group.items()])
            for title, group in groups.items()
            if len(group) > 1
        ]

    def remedies(self) -> list[dict[str, Any]]:
        """Return the row's advice."""
        return [_remedy(advice) for advice in self.row.advice]

    def lab(self) -> str:
        """Return the name of the lab that teaches this fault, if any."""
        return LABS.get(self.row.fault, "")


def context_of(later: Column, earlier: Column | None = None) -> dict[str, Any]:
    """Return what the page and the file both show."""
    report = later.report
    columns = [earlier, later] if earlier else [later]
    lines = _lines(columns)
    extra_lines = _lines(columns, is_extra=True)
    results = [result for _, cells in (*lines, *extra_lines) for result in cells if result]
    own = [result for result in results if result.number == later.number]
    context: dict[str, Any] = {
        "report": report,
        "start_incident": report.start_incident and presentation.translated(report.start_incident),
        "start_location": report.start_incident and presentation.location(report.start_incident),
        "start_fix": [(presentation.location(each), each.text) for each in presentation.start_fix(report)],
        "columns": columns,
        "lines": lines,
        "tables": [lines, extra_lines],
        "findings": {
            label: [_finding(report, each) for each in group] for label, group in presentation.avoidable(report).items()
        },
        "unavoidable": presentation.unavoidable(report),
        "patches": [_remedy(advice) for advice in presentation.patches(report)],
        "results": results,
        "worst": max(own, key=Result.severity, default=None),
        "assumptions": [(presentation.location(each), each.text) for each in report.assumptions],
        "problems": [(presentation.location(each), each.text) for each in report.problems],
        "untested": [(presentation.location(each), each.text) for each in report.untested],
    }
    if later.is_complete:
        context["headline"] = presentation.headline(report)
        context["conditions"] = presentation.conditions(report)
    if earlier:
        context["comparison_warnings"] = comparison.warnings(earlier.report, report)
    if earlier and later.is_complete:
        fields = comparison.changed_fields(earlier.report, report)
        context["changes"] = [*comparison.changed_options(earlier.report, report), *fields]
        context["changed_findings"] = presentation.changed_findings(earlier.report, report)
    return context


def _replay_speed(experiment: Experiment | None) -> int:
    """Return a speed at which the replay takes about a minute at most."""
    return 10 if experiment and experiment.seconds > 60 else 1


def _finding(report: Report, finding: Finding) -> dict[str, Any]:
    diffs = [advice.diff for advice in presentation.patches(report)]
    return {
        "finding": finding,
        "index": (report.findings or ()).index(finding),
        "cause": finding.cause.get(language(), ""),
        "impact": presentation.impact(finding),
        "tone": presentation.IMPACTS[finding.impact][1],
        "location": presentation.location(finding),
        "patch": finding.advice and diffs.index(finding.advice.diff) + 1,
        "replay_speed": finding.experiment and _replay_speed(finding.experiment),
    }


def _lines(columns: list[Column], *, is_extra: bool = False) -> list[tuple[str, list[Result | None]]]:
    """Return each fault's title, and its result in each column. One reason for not judging it spans both."""
    reports = [column.report for column in columns]
    figures = (row.figures for report in reports for row in (*report.rows, *report.extra_rows))
    scale = max([SCALE_MIN, *(each.outage_s for each in figures if not each.is_ongoing)])
    if is_extra:
        reports = [replace(report, rows=report.extra_rows) for report in reports]
    lines = []
    for index, pair in enumerate(comparison.paired_rows(reports[0], reports[-1])):
        title = [row.title for row in pair if row][-1]
        rows = zip(columns, pair, strict=False)
        cells = [_result(column, index, row, scale, is_extra=is_extra) if row else None for column, row in rows]
        first, last = cells[0], cells[-1]
        is_same_reason = first and last and not last.row.is_judged and first.cell == last.cell
        lines.append((title, [last] if is_same_reason else cells))
    return lines


def _result(column: Column, index: int, row: Row, scale: int, *, is_extra: bool) -> Result:
    bar = BAR_ENDLESS if row.figures.is_ongoing else max(BAR_MIN, BAR_MAX * row.figures.outage_s // scale)
    key = f"{column.number}-{'extra-' if is_extra else ''}{index}"
    return Result(key, column.number, row, presentation.cell(row), bar, is_extra)


def _figures(figures: Figures) -> tuple[str, str, str]:
    return presentation.number(figures.failed), presentation.duration(figures), presentation.recovery(figures)


def _remedy(advice: Advice) -> dict[str, Any]:
    lines = [(line, "") for line in advice.diff.splitlines()]
    if advice.form == "diff":
        is_one_file = advice.diff.count("\n+++ ") == 1
        lines = [(line, DIFF_TONES.get(line[:1], "mute")) for line, _ in lines[2 if is_one_file else 0 :]]
    return {
        "titles": (advice.title, *advice.also),
        "notes": advice.notes,
        "location": presentation.location(advice),
        "patch": mark_safe(escape(advice.diff).replace("\r", "&#13;")),  # a browser would drop a literal CR
        "lines": lines,
        "tried": presentation.tried(advice),
    }
