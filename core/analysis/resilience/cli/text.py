"""A report as lines of text. The columns have fixed widths, so that a row can be printed before the next is known."""

import textwrap
from collections.abc import Iterable, Iterator

from core.analysis.resilience import presentation
from core.analysis.resilience.comparison import changed_fields, changed_options, paired_rows, warnings
from core.analysis.resilience.results import Advice, Assumption, Finding, Incident, Objective, Report, Row, Verdict

COLUMNS = "{:<15}  {:>7}  {:>6}  {:>8}  {}"
HEADER = COLUMNS.format("FAULT", "FAILED", "OUTAGE", "RECOVERY", "RESULT")
WIDTH = 100  # of a finding's lines
IMAGES_HELP = "See docs/reference/images.md, or /manual/reference/images/ on an instance."


def table_row(row: Row) -> str:
    """Return the line of one fault."""
    result = presentation.cell(row).text
    fault, _, name = row.fault.partition("/")  # the name of a Chaos Mesh object would not fit
    if not row.is_judged:
        return COLUMNS.format(fault, "-", "-", "-", f"{row.title}: {result}" if name else result)
    figures = row.figures
    title = row.title if row.verdict == Verdict.SURVIVED else row.target_title or row.title
    failed, outage, recovery = presentation.row_figures(row)
    recovery = "none" if figures.recovery_s is None else recovery
    return COLUMNS.format(fault, failed, outage, recovery, f"{title}: {result}")


def report_lines(report: Report, earlier: Report | None, *, has_timelines: bool = True) -> Iterator[str]:
    """Yield the whole report. The last line repeats the headline, where a terminal still shows it."""
    headline = f"{presentation.headline(report)}."
    yield headline
    yield presentation.conditions(report)
    yield from _section("Problems:", map(located, report.problems))
    if report.start_incident:
        yield from _section("At the start:", _incident(report.start_incident, is_explained=True))
    yield from _section("A change that helps:", map(located, presentation.start_fix(report)))
    yield from _findings(report)
    if report.rows:
        yield from ("", HEADER, *map(table_row, report.rows))
    if report.extra_rows:
        yield from ("", "These runs miss an objective only if they lose data:", *map(table_row, report.extra_rows))
    if has_timelines:
        yield from _timelines(report)
    yield from _section("Assumptions:", map(located, report.assumptions))
    if images := sorted({image for row in report.rows for image in row.images}):
        yield from _section("To judge more faults, describe these images:", [*images, IMAGES_HELP])
    if earlier:
        yield from _section("Compared with the earlier run:", comparison(earlier, report))
    yield ""
    yield headline if has_timelines or not report.rows else f"{headline} For the timeline of each fault, add -v2."


def _findings(report: Report) -> Iterator[str]:
    patches = presentation.patches(report)
    for label, findings in presentation.avoidable(report).items():
        diffs = {each.advice.diff for each in findings if each.advice}
        numbers = "".join(f" (patch {number})" for number, each in enumerate(patches, 1) if each.diff in diffs)
        yield from _section(f"{label}{numbers}:", (line for each in findings for line in _finding(each)))
    yield from _section("Untested:", map(located, report.untested))
    yield from _section("The least with this number of replicas:", presentation.unavoidable(report))
    for number, advice in enumerate(patches, 1):
        yield from _patch(number, advice)


def _finding(finding: Finding) -> list[str]:
    sentences = filter(None, (finding.text, finding.cost, finding.cause.get("en"), finding.outcome))
    text = f"[{presentation.impact(finding)}] {' '.join(sentences)}"
    line = located(Assumption(text, finding.file, finding.line))
    return textwrap.wrap(line, WIDTH - 2, subsequent_indent="  ", break_long_words=False, break_on_hyphens=False)


def _timelines(report: Report) -> Iterator[str]:
    for row in (*report.rows, *report.extra_rows):
        if row.is_judged and (row.reason or row.verdict != Verdict.SURVIVED):
            is_stuck = row.figures.recovery_s is None  # then the timeline does not explain why
            incident = _incident(row.incident, is_explained=is_stuck) if row.incident else []
            yield from _section(
                f"{row.fault}: {row.target_title}", filter(None, (row.reason, *row.unjudged, *incident))
            )


def objective_result(objective: Objective, report: Report) -> Iterator[str]:
    """Yield whether the objective is met, and what misses it."""
    if objective.is_met(report):
        yield "The objective is met."
        return
    yield "The objective is missed."
    missed = objective.missed(report)
    for row in missed:
        yield f"  {row.fault}: {_summary(row)}"
        if row.is_judged:
            yield from (f"    The result could be worse. {reason}" for reason in row.unjudged)
    if any(row.lost_data for row in missed):
        yield "Lost data misses every objective. Keep the data on a PersistentVolume."
    if not all(row.is_judged for row in missed):
        yield "A fault that is not judged cannot meet an objective. To leave it out, list the others with --fault."
    if report.problems:
        yield "A problem in the manifests misses every objective. Correct it, or remove its file from the input."
    if report.untested:
        yield "An untested workload cannot meet an objective. To leave it out, remove it from the input."


def _section(title: str, lines: Iterable[str]) -> list[str]:
    body = [f"  {line}" for line in lines]
    return ["", title, *body] if body else []


def _incident(incident: Incident, *, is_explained: bool) -> list[str]:
    timeline = [f"{entry.at_s:>4} s  {entry.text}" for entry in incident.timeline]
    title = located(Assumption(incident.title, incident.file, incident.line))
    explanation = (
        (title, incident.cause, *incident.explanation, incident.advice) if is_explained or not timeline else ()
    )
    return [line for line in (*explanation, *timeline) if line]


def _patch(number: int, advice: Advice) -> Iterator[str]:
    yield ""
    yield " ".join((f"Patch {number}:", advice.title, *advice.also))
    yield from (f"  {note}" for note in advice.notes)
    yield from (line.removesuffix("\r") for line in advice.diff.removesuffix("\n").split("\n"))


def located(assumption: Assumption) -> str:
    """Return a message behind its file and line."""
    return ": ".join(filter(None, (presentation.location(assumption), assumption.text)))


def comparison(earlier: Report, later: Report) -> Iterator[str]:
    """Yield the findings that are gone or new, both results of each fault, and the inputs that differ."""
    yield from warnings(earlier, later)
    yield from presentation.changed_findings(earlier, later)
    for before, after in paired_rows(earlier, later):
        yield _compared(before, after)
    for change in (*changed_options(earlier, later), *changed_fields(earlier, later)):
        name = f"{change.subject} {change.field}" if change.subject else f"--{change.field}"
        yield f"{name}: {change.before or 'not set'} -> {change.after or 'not set'}"


def _compared(before: Row | None, after: Row | None) -> str:
    row = after or before
    assert row
    old, new = _summary(before), _summary(after)
    return f"{row.fault:<15}  " + (f"{new} (unchanged)" if old == new else f"{old} -> {new}")


def _summary(row: Row | None) -> str:
    if row is None:
        return "not run"
    summary = _availability(row)
    return f"data loss, {summary}" if row.lost_data else summary


def _availability(row: Row) -> str:
    if row.verdict != Verdict.FAILED:
        return row.verdict.replace("-", " ")
    if presentation.row_figures(row)[0] == "-":
        return "no recovery" if row.figures.is_ongoing else f"outage of {presentation.duration(row.figures)}"
    failed = f"{presentation.number(row.figures.failed)} failed"
    if row.figures.is_ongoing:
        return f"{failed}, no recovery"
    return f"{failed} in {presentation.seconds(row.figures.outage_s)}"
