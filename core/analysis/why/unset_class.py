"""Why a claim has no StorageClass, and the class that it was meant to get."""

from core.analysis.references.model import Field
from core.analysis.why.answer import Clause
from core.analysis.why.formatting import short_list
from core.analysis.why.mismatches import with_advice, with_correction
from core.analysis.why.view import View
from core.analysis.why.volume_obstacles import CLASS_PATH
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.storage import (
    CLAIMS,
    CLASSES,
    NO_PROVISIONER,
    VOLUMES,
    WAITS_FOR_CONSUMER,
    default_class,
    names_no_class,
    phase_of,
)
from core.lib.language import marked, tr

NO_DEFAULT = marked("It names no class, and no StorageClass is marked as the default. The cluster has {names}.")
EMPTY = marked("An empty storageClassName turns off dynamic provisioning. The cluster has {names}.")
CHOOSE = marked(
    "Set storageClassName to one of these classes, or annotate one with storageclass.kubernetes.io/is-default-class=true."
)
REMOVE = marked("Create a matching volume, or recreate the claim with the name of a class.")


def unset_class_text(view: View, claim: Obj) -> str:
    """Explain why a claim gets none of the classes that exist. Return nothing if there are none."""
    classes = view.objects.all(CLASSES)
    if not classes or (names_no_class(claim) and default_class(classes)):
        return ""
    return tr(NO_DEFAULT if names_no_class(claim) else EMPTY, names=short_list([key_of(each).name for each in classes]))


def with_meant_class(view: View, clause: Clause, claim: Obj) -> Clause:
    """Add the advice, and the class if only one fits. A claim that selects or can get a prepared volume needs none."""
    advice = tr(CHOOSE if names_no_class(claim) else REMOVE)
    has_volume = any(phase_of(each) != "Bound" for each in view.objects.all(VOLUMES))
    classes = view.objects.all(CLASSES)
    name = default_class(classes) or _only_class(classes)
    if has_volume or claim["spec"].get("selector") or not name:
        return with_advice(clause, advice)
    advice += " " + tr("If you have no preference, use {name}.", name=name)
    return with_correction(with_advice(clause, advice), Field.of(CLAIMS, claim, CLASS_PATH), name)


def _only_class(classes: list[Obj]) -> str:
    """Classes that differ only in their binding mode provision the same volumes. The one that waits fits any Pod."""
    dynamic = [each for each in classes if each["provisioner"] != NO_PROVISIONER]
    kinds = [(each["provisioner"], each.get("parameters"), each.get("reclaimPolicy")) for each in dynamic]
    best = [each for each in dynamic if each.get("volumeBindingMode") == WAITS_FOR_CONSUMER] or dynamic
    return key_of(best[0]).name if len(best) == 1 and all(each == kinds[0] for each in kinds) else ""
