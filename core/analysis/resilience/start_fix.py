"""Runs the dashboard's search for a fix on an application that does not start."""

import re
from collections.abc import Iterator, Sequence

from core.analysis.incidents.detection import detect
from core.analysis.incidents.fixes.client import find_fix_inline
from core.analysis.incidents.fixes.description import name_of
from core.analysis.incidents.fixes.model import Fix
from core.analysis.incidents.fixes.verification import view_of
from core.analysis.incidents.grouping import incidents
from core.analysis.resilience.baseline import Baseline
from core.analysis.resilience.incidents import note_at
from core.analysis.resilience.manifests import Document, Manifests
from core.analysis.resilience.masks import HIDDEN
from core.analysis.resilience.measuring.copies import temporary_copy
from core.analysis.resilience.results import Assumption, Options, StartFix
from core.lib.confidential import MASK
from core.lib.language import noted

NAMED_ITEM = re.compile(r"\[(?!\d+\])")

SET = noted("In {object}, set {name} to “{verbatim}”.")
REMOVE = noted("In {object}, remove {name}.")
RESULT = noted("On a copy, this change ended the incident. Make it, and run the report again.")


def start_fix_of(manifests: Manifests | None, baseline: Baseline, options: Options) -> StartFix | None:
    """Return the changes of fields that end all problems of the start on a copy."""
    if not (baseline.start_incident and options.advice):
        return None
    with temporary_copy(baseline.checkpoint) as runner:
        view = view_of(runner)
        found = incidents(view, detect(view))
        fix = find_fix_inline(view, found[0]).fix if len(found) == 1 and not view.hidden else None
    if not (fix and fix.edits and all(edit.before and edit.after for edit in fix.edits)):
        return None
    return StartFix(baseline.redact.notes(_changes(fix, manifests.documents if manifests else ())), RESULT)


def _changes(fix: Fix, documents: Sequence[Document]) -> Iterator[Assumption]:
    for edit, diff in zip(fix.edits, fix.diff, strict=False):  # the remaining diffs only replace Pods
        for path, _, value in diff.rows:
            message = REMOVE if value is None else SET
            text = message.format(object=name_of(edit), name=path, verbatim=value).replace(MASK, HIDDEN)
            yield note_at(documents, edit[:3], NAMED_ITEM.sub("[name=", path), text)
