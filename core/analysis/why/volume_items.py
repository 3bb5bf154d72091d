"""Explains a volume whose `items` name a key that its ConfigMap or Secret lacks."""

from core.analysis.references.model import Field, Reference
from core.analysis.why.answer import Clause
from core.analysis.why.corrections.fields import fields_in, value_at
from core.analysis.why.mismatches import with_advice, with_correction, with_reference
from core.analysis.why.similarity import is_near
from core.analysis.why.subjects import Subject
from core.analysis.why.view import View
from core.lib.language import tr


def clause(view: View, pod: Subject, failure: Clause, volume: Field, reference: Reference) -> Clause | None:
    """Blame the item that has the missing key. A list that was copied from another volume is removed."""
    fields = fields_in(pod.obj["spec"]["volumes"], ("spec", "volumes"))
    keys = [path for path, value in fields if path[-1] == "key" and value == reference.desired]
    path = next((each for each in keys if each[:3] == volume.path), None)
    if path is None:
        return None
    advice = tr("The volume's items list this key. Add the key, correct the item, or remove items to mount all keys.")
    failure = with_reference(view, failure, reference._replace(source=volume._replace(path=path)), advice)
    items = value_at(pod.obj, path[:-2])
    is_copy = any(each != path and value_at(pod.obj, each[:-2]) == items for each in keys)
    present = [str(each.path[-1]) for each in reference.found if each.path]
    is_meant = any(item["key"] == key or is_near(item["key"], key) for item in items for key in present)
    if path[3] != "configMap" or not present or not is_copy or is_meant:
        return failure
    advice = tr("These items are the same as those of another volume. Remove them to mount all keys of the ConfigMap.")
    return with_advice(with_correction(failure, volume._replace(path=path[:-2]), None), advice)
