"""Finds out whether a field had another value before, so that no correction takes the place of its rollback."""

from core.analysis.references.model import Field
from core.analysis.why.corrections.fields import value_at
from core.analysis.why.mismatches import editable_field
from core.analysis.why.view import View


def has_changed(view: View, field: Field) -> bool:
    """Return whether the recent versions of an object, or of a Pod's workload, differ in a field."""
    written = editable_field(view, field)
    values = [value_at(each.obj, written.path) for each in view.versions(*written.address) if each.obj]
    return any(each != values[0] for each in values)
