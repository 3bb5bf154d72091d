"""Reads the outcomes of a design from its resilience report."""

from core.analysis.resilience.analysis import analyze
from core.analysis.resilience.manifests import read_files
from core.analysis.resilience.results import Options, Report, Row, Verdict
from tests.support.compare.resilience.agreement import Outcome
from tests.support.compare.resilience.recorder import FAULTS
from tests.support.compare.resilience.recordings import DESIGNS


def outcomes_of(design: str) -> dict[str, Outcome]:
    manifests = read_files({DESIGNS[design].name: DESIGNS[design].read_bytes()})
    *_, report = analyze(manifests, Options(nodes=3, faults=tuple(FAULTS), advice=False), workers=1)
    assert isinstance(report, Report)
    return {row.fault: _outcome_of(row) for row in report.rows}


def _outcome_of(row: Row) -> Outcome:
    figures = row.figures
    assert row.verdict in (Verdict.BLOCKED, Verdict.FAILED if figures.failed else Verdict.SURVIVED), row
    return Outcome(
        failed=figures.failed,
        outage_s=figures.outage_s,
        outage_share=figures.outage_share,
        is_blocked=row.verdict == Verdict.BLOCKED,
        has_recovered=not figures.is_ongoing,
    )
