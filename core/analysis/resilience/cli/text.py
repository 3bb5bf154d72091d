"""A report as lines of text. The columns have fixed widths, so that a row can be printed before the next is known."""

import unicodedata
from collections.abc import Iterable, Iterator

from core.analysis.resilience import presentation
from core.analysis.resilience.comparison import changed_fields, changed_options, paired_rows, warnings
from core.analysis.resilience.results import Advice, Assumption, Incident, Objective, Report, Row, Verdict

COLUMNS = "{:<15}  {:>7}  {:>6}  {:>8}  {}"
HEADER = COLUMNS.format("FAULT", "FAILED", "OUTAGE", "RECOVERY", "RESULT")
UNPRINTABLE = ("Cc", "Cf", "Cs", "Zl", "Zp")  # Unicode categories that can move the cursor or reorder a line
IMAGES_HELP = "See docs/reference/images.md, or /manual/reference/images/ on an instance."


def escaped(line: str) -> str:
    """Escape every control character but the tab."""
    return "".join(
        ascii(character)[1:-1] if character != "\t" and unicodedata.category(character) in UNPRINTABLE else character
        for character in line
    )


def table_row(row: Row) -> str:
    """Return the line of one fault."""
    result = presentation.cell(row).text
    fault, _, name = row.fault.partition("/")  # the name of a Chaos Mesh object would not fit
    if not row.is_judged:
        return COLUMNS.format(fault, "-", "-", "-", f"{row.title}: {result}" if name else result)
    figures = row.figures
    title = row.title if row.verdict == Verdict.SURVIVED else row.target_title or row.title
    recovery = "none" if figures.recovery_s is None else presentation.seconds(figures.recovery_s)
    outage = presentation.seconds(figures.outage_s)
    return COLUMNS.format(fault, presentation.number(figures.failed), outage, recovery, f"{title}: {result}")


def below_table(report: Report, earlier: Report | None) -> Iterator[str]:
    """Yield the rest of the report. The score comes last, where a terminal still shows it."""
    if report.start_incident:
        yield from _section("At the start:", _incident(report.start_incident, is_explained=True))
    for row in report.rows:
        if row.is_judged and (row.reason or row.verdict != Verdict.SURVIVED):
            is_stuck = row.figures.recovery_s is None  # then the timeline does not say why
            incident = _incident(row.incident, is_explained=is_stuck) if row.incident else []
            yield from _section(f"{row.fault}: {row.target_title}", filter(None, (row.reason, *incident)))
    for number, uses in enumerate(remedies(report), 1):
        yield from _remedy(number, uses)
    yield from _section("Assumptions:", map(located, report.assumptions))
    yield from _section("Untested:", map(located, report.untested))
    if images := sorted({image for row in report.rows for image in row.images}):
        yield from _section("To judge more faults, describe these images:", [*images, IMAGES_HELP])
    if earlier:
        yield from _section("Compared with the earlier run:", comparison(earlier, report))
    yield ""
    yield f"{presentation.headline(report)}."
    yield presentation.conditions(report)


def remedies(report: Report) -> list[list[tuple[Row, Advice]]]:
    """Return each distinct patch, with the rows that it improves. The one with the most rows comes first."""
    uses: dict[str, list[tuple[Row, Advice]]] = {}
    for row in report.rows:
        for advice in row.advice:
            uses.setdefault(advice.diff, []).append((row, advice))
    return sorted(uses.values(), key=len, reverse=True)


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
    if not all(row.is_judged for row in missed):
        yield "A fault that is not judged cannot meet an objective. To leave it out, list the others with --fault."
    if report.untested:
        yield "An untested workload cannot meet an objective. To leave it out, remove it from the input."


def _section(title: str, lines: Iterable[str]) -> list[str]:
    body = [f"  {line}" for line in lines]
    return ["", title, *body] if body else []


def _incident(incident: Incident, *, is_explained: bool) -> list[str]:
    timeline = [f"{entry.at_s:>4} s  {entry.text}" for entry in incident.timeline]
    explanation = (incident.title, incident.cause, *incident.explanation) if is_explained or not timeline else ()
    return [line for line in (*explanation, *timeline) if line]


def _remedy(number: int, uses: list[tuple[Row, Advice]]) -> Iterator[str]:
    _, advice = uses[0]
    lines = [presentation.location(advice), *advice.notes]
    lines += [f"{row.fault}: {presentation.tried(each)}" for row, each in uses]
    yield from _section(" ".join((f"Remedy {number}:", advice.title, *advice.also)), filter(None, lines))
    yield ""
    yield from (line.removesuffix("\r") for line in advice.diff.removesuffix("\n").split("\n"))


def located(assumption: Assumption) -> str:
    """Return a message behind its file and line."""
    return ": ".join(filter(None, (presentation.location(assumption), assumption.text)))


def comparison(earlier: Report, later: Report) -> Iterator[str]:
    """Yield both results of each fault, and the inputs that differ."""
    yield from warnings(earlier, later)
    for before, after in paired_rows(earlier, later):
        row = after or before
        assert row
        old, new = _summary(before), _summary(after)
        yield f"{row.fault:<15}  " + (f"{new} (unchanged)" if old == new else f"{old} -> {new}")
    for change in (*changed_options(earlier, later), *changed_fields(earlier, later)):
        name = f"{change.subject} {change.field}" if change.subject else f"--{change.field}"
        yield f"{name}: {change.before or 'not set'} -> {change.after or 'not set'}"


def _summary(row: Row | None) -> str:
    if row is None:
        return "not run"
    if row.verdict != Verdict.FAILED:
        return row.verdict.replace("-", " ")
    summary = f"{presentation.number(row.figures.failed)} failed in {presentation.seconds(row.figures.outage_s)}"
    return f"{summary}, no recovery" if row.figures.is_ongoing else summary
