"""The clause with which most explanations of a call end."""

from core.analysis.references.model import Field
from core.analysis.why.answer import Clause, Mismatch, fails
from core.analysis.why.mismatches import editable_field, path_text
from core.analysis.why.subjects import address_of
from core.analysis.why.view import View
from core.lib.kube.objects import Key


def wrong_field(view: View, text: str, advice: str, field: Field, *others: Field, found: str = "") -> Clause:
    """Return a failure. `field` is the one to edit, and `others` also decided."""
    subject, fields = address_of(field.resource, Key(field.namespace, field.name)), (field, *others)
    mismatch = Mismatch(editable_field(view, field), field.value, found, advice=advice)
    cited = dict.fromkeys(each.address for each in fields if each.resource not in ("pods", "namespaces"))
    return fails(text, subject, path_text(field.path[:2]), cited=cited, mismatch=mismatch, fields=fields)
