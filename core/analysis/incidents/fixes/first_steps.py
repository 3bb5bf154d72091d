"""Decides whether an edit that has not repaired a copy is right nevertheless, because another mistake remains.

The explanations are the evidence: a field that they blamed is no longer blamed, and they blame none that the edit changed.
"""

from collections.abc import Collection, Sequence

from core.analysis.incidents.explanations import steps_of
from core.analysis.incidents.fixes.description import reasons_in
from core.analysis.incidents.fixes.model import Edit
from core.analysis.incidents.fixes.verification import Verifier, view_of
from core.analysis.references.model import Field
from core.analysis.why.answer import Clause, Verdict, worst
from core.analysis.why.corrections.fields import value_at
from core.simulator.jobs.runner import Runner


def failures_on(copy: Runner, verifier: Verifier) -> list[Clause]:
    """Return the explanations of the goal and the subjects that fail on a copy."""
    clauses = list(verifier.goal.clauses(copy)) if verifier.goal else []
    view = view_of(copy)
    for subject in sorted(verifier.subjects):
        explanation = tuple(clause for _, answer in steps_of(view, subject) for clause in answer.clauses)
        if worst(explanation) == Verdict.FAILS:
            clauses += explanation
    return clauses


def is_progress(edits: Sequence[Edit], before: Sequence[Clause], after: Sequence[Clause]) -> bool:
    """Return whether edits have corrected a mistake in `before`, and what fails `after` them is another one."""
    remaining = _blamed_fields(after)
    corrected = _blamed_fields(before) - remaining
    if not corrected or not reasons_in(after) or _changes_any(edits, remaining):
        return False
    return bool(remaining) or _changes_any(edits, corrected)  # otherwise, the explanation may only have become vague


def _blamed_fields(clauses: Sequence[Clause]) -> set[Field]:
    return {each.mismatch.field._replace(value="") for each in clauses if each.mismatch}


def _changes_any(edits: Sequence[Edit], fields: Collection[Field]) -> bool:
    pairs = ((edit, field) for edit in edits for field in fields if edit[:3] == field.address)
    return any(value_at(edit.before, field.path) != value_at(edit.after, field.path) for edit, field in pairs)
