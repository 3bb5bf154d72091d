"""Explains why a volume does not match a claim. The comparison is the volume binder's own."""

from collections.abc import Iterator
from typing import NamedTuple

from core.analysis.references.model import Field
from core.analysis.why.answer import Clause
from core.analysis.why.mismatches import claim_template_field, with_correction
from core.analysis.why.view import View
from core.lib.kube.objects import Obj
from core.lib.kube.storage import CLAIMS, CLASSES, VOLUMES, class_of, default_class, is_bound, names_no_class
from core.lib.kube.volumematching import TOO_SMALL, obstacles
from core.lib.language import marked, tr

CLASS_PATH = "spec", "storageClassName"
VOLUME_PATHS = {"resources.requests.storage": ("spec", "capacity"), "selector": ("metadata", "labels")}
DIFFERS = marked("The claim requests {key} {desired}, but the PersistentVolume {name} has {found}")
SMALLER_UNIT = marked("{found} is less than {desired}: without the i, a unit counts in steps of 1000 instead of 1024")
DEFAULTED = marked(
    "The claim has the default class {desired}, which Kubernetes fills in if you omit storageClassName, "
    "but the PersistentVolume {name} has {found}"
)


class Obstacle(NamedTuple):
    """A field of a claim that rules out a volume.

    text          one sentence, without its final period
    field         the field to edit, with the value that it asks for
    found         the field of the other object
    message       the binder's own words
    is_defaulted  the field is the claim's class, and admission has filled it in
    """

    text: str
    field: Field
    found: Field
    message: str = ""
    is_defaulted: bool = False


def obstacles_between(view: View, volume: Obj, claim: Obj) -> Iterator[Obstacle]:
    """Yield each field of the claim that the volume does not match."""
    for message, key, desired, found in obstacles(volume, claim):
        field = Field.of(CLAIMS, claim, ("spec", *key.split(".")), desired)
        theirs = Field.of(VOLUMES, volume, VOLUME_PATHS.get(key, field.path), found)
        is_defaulted = field.path == CLASS_PATH and has_defaulted_class(view, claim)
        if is_defaulted:
            found_class = tr("the class {name}", name=found) if found else tr("no class")
            text = tr(DEFAULTED, desired=desired, name=theirs.name, found=found_class)
        else:
            text = tr(DIFFERS, key=field.path[-1], desired=desired or '""', name=theirs.name, found=found or '""')
        if message == TOO_SMALL and desired == f"{found}i":
            text += ". " + tr(SMALLER_UNIT, desired=desired, found=found)
        yield Obstacle(text, field, theirs, message, is_defaulted)


def has_defaulted_class(view: View, claim: Obj) -> bool:
    """Return whether admission has given a claim its class. No field manager owns what admission adds."""
    if not class_of(claim):
        return False
    if origin := claim_template_field(view, Field.of(CLAIMS, claim, CLASS_PATH)):
        owner = view.objects.get(*origin.address) or {}
        return names_no_class(owner["spec"]["volumeClaimTemplates"][origin.path[2]])
    managers = claim["metadata"].get("managedFields") or ()
    is_written = any("f:storageClassName" in each.get("fieldsV1", {}).get("f:spec", ()) for each in managers)
    return not is_written and claim["spec"].get("storageClassName") == default_class(view.objects.all(CLASSES))


def class_advice(obstacle: Obstacle) -> str:
    """Return how to make an unbound claim use the class of a volume."""
    text = marked("To use {name}, delete the claim and create it again with storageClassName: {value}.")
    return tr(text, name=obstacle.found.name, value=obstacle.found.value or '""')


def with_class_correction(view: View, clause: Clause, claim: Obj, obstacle: Obstacle) -> Clause:
    """Add the volume's class as the correction, if the claim has no data and its user has named no other class."""
    is_from_template = claim_template_field(view, obstacle.field) is not None  # the other replicas can have data
    if is_bound(claim) or is_from_template or not obstacle.is_defaulted:
        return clause
    return with_correction(clause, obstacle.field, obstacle.found.value)
