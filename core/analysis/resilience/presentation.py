"""The wording of a report in the reader's language. The command's table and the page share it. Pure."""

from dataclasses import replace
from typing import NamedTuple

from core.analysis.resilience.results import Advice, Assumption, Figures, Incident, Report, Row, Verdict
from core.lib.language import decimal, language, retold, tr, trn


class Cell(NamedTuple):
    """The result of a row. `figure` is its outage, if any, and `tone` is `ok`, `bad`, `wait` or `gone`."""

    figure: str
    text: str
    tone: str


def headline(report: Report) -> str:
    """Return the score. Rows that are not judged count neither way."""
    if report.start_incident:
        return tr("The application does not start")
    judged = sum(row.is_judged for row in report.rows)
    survived = sum(row.verdict == Verdict.SURVIVED for row in report.rows)
    if not judged:
        return tr("No fault could be judged")
    return trn(
        "{subject} survives {survived} of {count} fault without a failed request",
        "{subject} survives {survived} of {count} faults without a failed request",
        judged,
        subject=_subject(report),
        survived=survived,
    )


def _subject(report: Report) -> str:
    if report.untested:
        return tr("The tested part")
    if len(report.services) == 1:
        return "Service " + report.services[0].removeprefix("default/")
    return tr("The application")


def conditions(report: Report) -> str:
    """Return the sentences below the headline: what was simulated, and what the score leaves out."""
    nodes = trn("{count} node", "{count} nodes", report.options.nodes)
    zones = trn("{count} zone", "{count} zones", report.options.zones)
    sentences = [tr("Simulated on {nodes} in {zones}.", nodes=nodes, zones=zones)]
    if report.rows:
        sentences.append(tr("Each row shows its worst target."))
    if count := sum(row.verdict == Verdict.NOT_JUDGED for row in report.rows):
        sentences.append(trn("{count} fault is not judged.", "{count} faults are not judged.", count))
    if count := len(report.untested):
        sentences.append(trn("{count} workload is untested.", "{count} workloads are untested.", count))
    return " ".join(sentences)


def cell(row: Row) -> Cell:
    """Return the row's result in a few words."""
    reason = retold(row.reason)
    outage = seconds(row.figures.outage_s) if row.figures.outage_s else ""
    match row.verdict:
        case Verdict.SURVIVED:
            return Cell("", tr("no failures"), "ok")
        case Verdict.NOT_JUDGED:
            return Cell("", tr("Not judged: {reason}", reason=reason), "gone")
        case Verdict.NOT_APPLICABLE:
            return Cell("", tr("Does not apply: {reason}", reason=reason), "gone")
        case Verdict.BLOCKED:
            text = tr("blocked by {blockers}", blockers=", ".join(row.blockers)) if row.blockers else reason
            return Cell(outage, text, "wait")
    if row.figures.is_ongoing:
        return Cell(outage, tr("does not recover"), "bad")
    return Cell(outage, _share(row.figures) if row.figures.failed else reason, "bad")


def _share(figures: Figures) -> str:
    percent = round(figures.outage_share * 100)
    if percent == 100:
        return tr("all requests fail")
    return tr("{percent} % of requests fail", percent=percent or "< 1")


def translated(incident: Incident) -> Incident:
    """Return the incident with its title, cause and explanation in the reader's language."""
    known = incident.translations.get(language(), {})
    title, cause, *explanation = (
        known.get(text) or retold(text) for text in (incident.title, incident.cause, *incident.explanation)
    )
    return replace(incident, title=title, cause=cause, explanation=tuple(explanation))


def tried(advice: Advice) -> str:
    """Return what the remedy changed on a copy."""
    before, after = advice.before, advice.after
    if before.is_ongoing and not after.is_ongoing:
        return tr(
            "Tried on a copy: an outage of {after} instead of one that does not end.", after=seconds(after.outage_s)
        )
    if after.failed < before.failed:
        return trn(
            "Tried on a copy: {after} failed request instead of {before}.",
            "Tried on a copy: {after} failed requests instead of {before}.",
            after.failed,
            after=number(after.failed),
            before=number(before.failed),
        )
    if after.outage_s < before.outage_s:
        outages = {"after": seconds(after.outage_s), "before": seconds(before.outage_s)}
        return tr("Tried on a copy: an outage of {after} instead of {before}.", **outages)
    return tr("Tried on a copy. Recovery: {recovery}.", recovery=recovery(after))


def recovery(figures: Figures) -> str:
    """Return the time from the fault to the recovery."""
    if figures.recovery_s is not None:
        return seconds(figures.recovery_s)
    return tr("does not recover") if figures.is_ongoing else tr("incomplete")


def location(item: Advice | Assumption) -> str:
    """Return `file:line`, or as much of it as is known."""
    return f"{item.file}:{item.line}" if item.file and item.line else item.file


def seconds(count: int) -> str:
    """Format a duration. All rows use one unit, so that they are easy to compare."""
    return f"{number(count)} s"


def number(count: int) -> str:
    """Format a count with the language's thousands separator."""
    separator = "." if "," in decimal("0.5") else ","
    return f"{count:,}".replace(",", separator)
