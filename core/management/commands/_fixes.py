"""Runs the searches of `why --fix`, and prints their results."""

from collections.abc import Iterable, Iterator
from typing import Any

from django.core.management.base import OutputWrapper

from core.analysis.incidents.fixes.client import find_fix, find_fix_for, incident_of
from core.analysis.incidents.fixes.model import Fix, ObjectDiff, Progress, SearchResult
from core.analysis.incidents.grouping import Incident
from core.analysis.incidents.predictions.prediction_client import NoForecast
from core.analysis.readmodel.cluster_view import ClusterView
from core.management.commands._findings import Finding
from core.simulator.faults import NothingToDo
from core.web.dashboard.withholding import check_may_search


class Searches:
    """Runs each search once, although a call or a notice can belong to an incident, and notices can share an object."""

    def __init__(self, view: ClusterView, stderr: OutputWrapper) -> None:
        self._view, self._stderr = view, stderr
        self._results: dict[str, SearchResult] = {}

    def result_of(self, finding: Finding) -> SearchResult:
        """Return the result for a finding. A refusal is a result too, so that the others still get theirs."""
        key = self._key_of(finding)
        if key not in self._results:
            self._stderr.write(f"Looking for a fix for {finding.name}", str)
            try:
                self._results[key] = self._search(finding.target)
            except (NothingToDo, NoForecast) as error:
                self._results[key] = SearchResult(None, str(error), gave_up=isinstance(error, NoForecast))
        return self._results[key]

    def distinct_results(self, findings: Iterable[Finding]) -> Iterator[tuple[str, SearchResult]]:
        """Yield each result once, with the name of its first finding. Two searches can find the same fix."""
        fixes: list[tuple[ObjectDiff, ...]] = []
        for finding in findings:
            if self._key_of(finding) in self._results:
                continue
            result = self.result_of(finding)
            if result.fix is None or result.fix.diff not in fixes:
                yield finding.name, result
            if result.fix and result.fix.edits:
                fixes.append(result.fix.diff)

    def _key_of(self, finding: Finding) -> str:
        target = finding.target
        if isinstance(target, str):
            target = incident_of(self._view, target) or target
        return target if isinstance(target, str) else target.id

    def _search(self, target: Incident | str) -> SearchResult:
        check_may_search(self._view)
        result = SearchResult(None)
        for each in find_fix_for(self._view, target) if isinstance(target, str) else find_fix(self._view, target):
            if isinstance(each, Progress):
                self._stderr.write(f"  Try {each.number} of at most {each.limit}: {each.text}", str)
            else:
                result = each
        return result


def fix_fields(result: SearchResult) -> dict[str, Any]:
    """Return the fields that `--fix` adds to an entry of the JSON output."""
    search = {name: getattr(result, name) for name in ("reason", "still_failing", "tries", "gave_up")}
    step = result.first_step
    search["first_step"] = {**_fields_of(step), "remaining": step.remaining} if step else None
    return {"fix": _fields_of(result.fix) if result.fix else None, "fix_search": search}


def _fields_of(fix: Fix) -> dict[str, Any]:
    changes = [
        {"title": title, "diff": [{"field": path, "old": old, "new": new} for path, old, new in rows]}
        for title, rows in fix.diff
    ]
    texts = {"commands": fix.commands, "changes": changes, "result": fix.result, "note": fix.note}
    return {**texts, "rollback": fix.is_rollback}


def fix_lines(name: str, result: SearchResult) -> Iterator[str]:
    """Yield the diff, what happened on the copy and the commands, or why there is no fix."""
    yield f"First step for {name}" if result.first_step else f"Fix for {name}"
    if (fix := result.fix or result.first_step) is None:
        yield f"  {result.reason}"
        yield from (f"  Still failing: {each}" for each in result.still_failing)
        return
    if fix.is_rollback:
        yield "  This is a rollback: it undoes an earlier change."
    for title, rows in fix.diff:
        yield f"  {title}"
        for path, old, new in rows:
            values = {sign: value or '""' for sign, value in (("-", old), ("+", new)) if value is not None}
            yield from (f"    {sign} {path}: {value}" for sign, value in values.items())
    yield f"  {fix.result}"
    yield from (f"  Still failing: {each}" for each in fix.remaining)
    if fix.note:
        yield f"  {fix.note}"
    if fix.commands:
        yield f"  Your cluster has not changed. To apply {'this step' if fix.remaining else 'the fix'}, run:"
    yield from (f"    {command}" for command in fix.commands)
