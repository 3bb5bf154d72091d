"""The wording of a report in the reader's language. The command's table and the page share it. Pure."""

from collections.abc import Iterator
from dataclasses import replace
from itertools import chain
from typing import Literal, NamedTuple

from core.analysis.resilience.measuring.application import label_of
from core.analysis.resilience.results import (
    Advice,
    Assumption,
    Figures,
    Finding,
    Impact,
    Incident,
    Report,
    Row,
    Verdict,
)
from core.lib.language import decimal, language, marked, tr, translate_noted, trn

IMPACTS: dict[Impact, tuple[str, Literal["bad", "wait", "gone"]]] = {
    # impact: its word, its tone
    Impact.DATA_LOSS: (marked("data loss"), "bad"),
    Impact.NO_RECOVERY: (marked("no recovery"), "bad"),
    Impact.OUTAGE: (marked("outage"), "bad"),
    Impact.BLOCKED: (marked("blocked"), "wait"),
    Impact.BRIEF_ERRORS: (marked("brief errors"), "wait"),
    Impact.UNAVOIDABLE: (marked("unavoidable"), "gone"),
}


class Cell(NamedTuple):
    """The result of a row. `figure` is its outage, if any, and `tone` is `ok`, `bad`, `wait` or `gone`."""

    figure: str
    text: str
    tone: str


def headline(report: Report) -> str:
    """Return the number of findings. A stored report of baseline 1 has only a score."""
    if report.start_incident:
        return tr("The application does not start")
    if report.problems:
        return trn("{count} problem in the manifests", "{count} problems in the manifests", len(report.problems))
    if groups := avoidable(report):
        count = sum(map(len, groups.values()))
        workloads = trn("{count} workload", "{count} workloads", len(groups))
        return trn("{count} finding in {workloads}", "{count} findings in {workloads}", count, workloads=workloads)
    if not any(row.is_judged for row in report.rows):
        return tr("No fault could be judged")
    if report.findings is None:
        return score(report)
    return tr("No avoidable finding in what was tested and judged") if _gaps(report) else tr("No avoidable finding")


def score(report: Report) -> str:
    """Return how many of the judged faults the application survives."""
    judged = sum(row.is_judged for row in report.rows)
    survived = sum(row.verdict == Verdict.SURVIVED for row in report.rows)
    return trn(
        "{subject} survives {survived} of {count} fault without a failed request",
        "{subject} survives {survived} of {count} faults without a failed request",
        judged,
        subject=_subject(report),
        survived=survived,
    )


def _subject(report: Report) -> str:
    if report.untested or report.problems:
        return tr("The tested part")
    if len(report.services) == 1:
        return "Service " + report.services[0].removeprefix("default/")
    return tr("The application")


def conditions(report: Report) -> str:
    """Return the sentences below the headline: what was simulated, and what the headline leaves out."""
    return " ".join([cluster_size(report), *_gaps(report)])


def cluster_size(report: Report) -> str:
    """Return the sentence that counts the simulated nodes and zones."""
    nodes = trn("{count} node", "{count} nodes", report.options.nodes)
    zones = trn("{count} zone", "{count} zones", report.options.zones)
    return tr("Simulated on {nodes} in {zones}.", nodes=nodes, zones=zones)


def _gaps(report: Report) -> list[str]:
    rows = (*report.rows, *report.extra_rows)
    unjudged = dict.fromkeys(row.fault for row in rows if row.verdict == Verdict.NOT_JUDGED)
    uncertain = dict.fromkeys(row.fault for row in rows if row.unjudged and row.fault not in unjudged)
    sentences = []
    if rows and report.options.faults:
        sentences.append(tr("Selected faults: {faults}.", faults=", ".join(report.options.faults)))
    if unjudged:
        sentences.append(tr("Not judged: {reason}", reason=", ".join(unjudged)) + ".")
    if uncertain:
        sentences.append(tr("Could be worse: {faults}.", faults=", ".join(uncertain)))
    if count := len(report.untested):
        sentences.append(
            trn("{count} part of the input is untested.", "{count} parts of the input are untested.", count)
        )
    return sentences


def avoidable(report: Report) -> dict[str, list[Finding]]:
    """Return the avoidable findings by the label of their workload, worst first."""
    groups: dict[str, list[Finding]] = {}
    for finding in report.findings or ():
        if finding.impact != Impact.UNAVOIDABLE:
            groups.setdefault(label_of(finding.workload), []).append(finding)
    return groups


def unavoidable(report: Report) -> list[str]:
    """Return each cost that no change prevents, after the workloads that have it."""
    costs: dict[str, list[str]] = {}
    for finding in report.findings or ():
        if finding.impact == Impact.UNAVOIDABLE:
            costs.setdefault(translate_noted(finding.cost or finding.text), []).append(label_of(finding.workload))
    return [f"{', '.join(labels)}: {cost}" for cost, labels in costs.items()]


def patches(report: Report) -> list[Advice]:
    """Return each distinct patch of the findings, in their order."""
    return list({each.advice.diff: each.advice for each in report.findings or () if each.advice}.values())


def impact(finding: Finding) -> str:
    """Return the impact in a word or two, and whether it needs the worst placement."""
    word = tr(IMPACTS[finding.impact][0])
    return tr("{impact}, worst placement", impact=word) if finding.is_worst_placement else word


def changed_findings(earlier: Report, later: Report) -> list[str]:
    """Return the findings that are gone or new."""
    if earlier.findings is None or later.findings is None:
        return []
    gone = _only_in(earlier, later, marked("Gone: {finding}"), marked("Only in the earlier run: {finding}"))
    new = _only_in(later, earlier, marked("New: {finding}"), marked("Only in the later run: {finding}"))
    return [*gone, *new]


def _only_in(report: Report, other: Report, certain: str, uncertain: str) -> Iterator[str]:
    known = {(each.workload, each.weakness) for group in avoidable(other).values() for each in group}
    for finding in chain(*avoidable(report).values()):
        if (finding.workload, finding.weakness) not in known:
            doubt = _doubt(finding, report, other)
            yield tr(uncertain if doubt else certain, finding=f"{translate_noted(finding.text)} {doubt}".strip())


def _doubt(finding: Finding, report: Report, other: Report) -> str:
    """Return why `other` could have missed a finding. If no placement is worse, `node` stands for `worst-node`."""
    judged = {row.fault: row.is_judged for row in (*other.rows, *other.extra_rows)}
    if not any(judged.get(key, judged.get(key.partition("-")[2])) for key in finding.faults):
        return tr("Only one of the runs judged its fault.")
    untested = {each.text for each in (*other.untested, *other.problems)}
    untested -= {each.text for each in (*report.untested, *report.problems)}
    if untested or other.options.services not in ((), report.options.services):
        return tr("The other run may not have tested its workload.")
    return ""


def row_figures(row: Row) -> tuple[str, str, str]:
    """Return the failed requests, the outage and the recovery. A figure that understates another target is a dash."""
    figures = row.figures
    is_understated = figures.uncounted_s and any(each.failed > figures.failed for each in row.targets.values())
    is_unfinished = row.verdict == Verdict.BLOCKED and figures.recovery_s is not None
    failed = "-" if is_understated else number(figures.failed)
    return failed, duration(figures), "-" if is_unfinished else recovery(figures)


def cell(row: Row) -> Cell:
    """Return the row's result in a few words. Lost data comes first, because it is worse than any outage."""
    result = _availability(row)
    if not row.lost_data:
        return result
    text = tr("data loss in {workloads}", workloads=", ".join(map(label_of, row.lost_data)))
    has_other_harm = row.blockers or row.figures.failed or row.figures.is_ongoing
    return Cell(result.figure, f"{text}; {result.text}" if has_other_harm else text, "bad")


def _availability(row: Row) -> Cell:
    reason = translate_noted(row.reason)
    outage = duration(row.figures) if row.figures.outage_s else ""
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
    """Return the incident with its sentences in the reader's language."""
    known = incident.translations.get(language(), {})
    texts = (incident.title, incident.cause, incident.advice, *incident.explanation)
    title, cause, advice, *explanation = (known.get(text) or translate_noted(text) for text in texts)
    return replace(incident, title=title, cause=cause, advice=advice, explanation=tuple(explanation))


def start_fix(report: Report) -> list[Assumption]:
    """Return the changes that have ended the start incident on a copy, and their result, in the reader's language."""
    if not (report.start_incident and report.start_fix):
        return []
    known = report.start_incident.translations.get(language(), {})
    notes = (*report.start_fix.changes, Assumption(report.start_fix.result))
    return [replace(note, text=known.get(note.text) or translate_noted(note.text)) for note in notes]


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


def duration(figures: Figures) -> str:
    """Return the length of the outage. The seconds of an endless one are only the length of the run."""
    return tr("no end") if figures.is_ongoing else seconds(figures.outage_s)


def recovery(figures: Figures) -> str:
    """Return the time from the fault to the recovery."""
    if figures.recovery_s is not None:
        return seconds(figures.recovery_s)
    return tr("does not recover") if figures.is_ongoing else tr("incomplete")


def location(item: Advice | Assumption | Finding | Incident) -> str:
    """Return `file:line`, or as much of it as is known."""
    return f"{item.file}:{item.line}" if item.file and item.line else item.file


def seconds(count: int) -> str:
    """Format a duration. All rows use one unit, so that they are easy to compare."""
    return f"{number(count)} s"


def number(count: int) -> str:
    """Format a count with the language's thousands separator."""
    separator = "." if "," in decimal("0.5") else ","
    return f"{count:,}".replace(",", separator)
