"""Runs the search of `why --fix`, and prints its result."""

from collections.abc import Iterator
from typing import Any

from django.core.management.base import OutputWrapper

from core.analysis.incidents.fixes.client import find_fix
from core.analysis.incidents.fixes.model import Progress, SearchResult
from core.analysis.incidents.grouping import Incident
from core.analysis.incidents.predictions.prediction_client import NoForecast
from core.analysis.readmodel.cluster_view import ClusterView
from core.simulator.faults import NothingToDo


def search_with_progress(view: ClusterView, incident: Incident, stderr: OutputWrapper) -> SearchResult:
    """Return the result for one incident. A refusal is a result too, so that the other incidents still get theirs."""
    result = SearchResult(None)
    stderr.write(f"Looking for a fix for {incident.problems[0].name}", str)
    try:
        for each in find_fix(view, incident):
            if isinstance(each, Progress):
                stderr.write(f"  Try {each.number} of at most {each.limit}: {each.text}", str)
            else:
                result = each
    except (NothingToDo, NoForecast) as error:
        return SearchResult(None, str(error), gave_up=isinstance(error, NoForecast))
    return result


def fix_fields(result: SearchResult) -> dict[str, Any]:
    """Return the fields that `--fix` adds to an incident's JSON."""
    fields = {"fix_search": {name: getattr(result, name) for name in ("reason", "still_failing", "tries", "gave_up")}}
    if (fix := result.fix) is None:
        return {"fix": None, **fields}
    changes = [
        {"title": title, "diff": [{"field": path, "old": old, "new": new} for path, old, new in rows]}
        for title, rows in fix.diff
    ]
    texts = {"commands": fix.commands, "changes": changes, "result": fix.result, "note": fix.note}
    return {"fix": {**texts, "rollback": fix.is_rollback}, **fields}


def fix_lines(incident: Incident, result: SearchResult) -> Iterator[str]:
    """Yield the diff, what happened on the copy and the commands, or why there is no fix."""
    yield f"Fix for {incident.problems[0].name}"
    if (fix := result.fix) is None:
        yield f"  {result.reason}"
        yield from (f"  Still failing: {each}" for each in result.still_failing)
        return
    if fix.is_rollback:
        yield "  This is a rollback: it undoes an earlier change."
    for title, rows in fix.diff:
        yield f"  {title}"
        for path, old, new in rows:
            yield from (f"    {sign} {path}: {value}" for sign, value in (("-", old), ("+", new)) if value is not None)
    yield f"  {fix.result}"
    if fix.note:
        yield f"  {fix.note}"
    if fix.commands:
        yield "  Your cluster has not changed. To apply the fix, run:"
    yield from (f"    {command}" for command in fix.commands)
