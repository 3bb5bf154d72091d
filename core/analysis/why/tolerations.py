"""The toleration that misses a taint by one field."""

from collections.abc import Sequence
from typing import NamedTuple

from core.analysis.references.inputs import PodSource
from core.analysis.why.answer import Clause
from core.analysis.why.mismatches import with_correction
from core.analysis.why.similarity import is_near
from core.analysis.why.view import View
from core.lib.kube.controlplane import ROLE_LABEL
from core.lib.kube.objects import Obj
from core.lib.kube.taints import NO_EXECUTE, excluding_field, taints_of, tolerates
from core.lib.kube.wellknown import OLD_ROLE_LABEL
from core.lib.language import marked, tr

DIFFERS = marked("In tolerations[{number}], the {field} is “{written}”, but the taint has “{value}”")
NO_VALUE = marked(
    "In tolerations[{number}], the value is empty and the operator is Equal, but the taint has the value “{value}”"
)
ADVICE = marked("Set the toleration's {field} to “{value}”.")


class NearToleration(NamedTuple):
    """The toleration `number` of a Pod would tolerate a taint if its `field` had the taint's `value`."""

    number: int
    field: str
    written: str
    value: str

    @property
    def text(self) -> str:
        """What differs, as a sentence without its period."""
        return tr(NO_VALUE if self.field == "value" and not self.written else DIFFERS, **self._asdict())

    @property
    def advice(self) -> str:
        """The edit, as a full sentence."""
        return tr(ADVICE, **self._asdict()) if self.value else tr("Remove the toleration's value.")


def all_taints(view: View) -> list[Obj]:
    """Return the taints of all nodes."""
    return [taint for node in view.objects.all("nodes") for taint in taints_of(node)]


def near_toleration(pod: Obj, taint: Obj, taints: Sequence[Obj]) -> NearToleration | None:
    """Return the toleration that was meant for a taint. One without a key, or for another of `taints`, was not."""
    for number, toleration in enumerate(pod["spec"].get("tolerations") or ()):
        field = excluding_field(toleration, taint) if toleration.get("key") else ""
        written, value = toleration.get(field) or "", taint.get(field) or ""
        is_other_key = field == "key" and not (
            is_near(written, value) or (written, value) == (OLD_ROLE_LABEL, ROLE_LABEL)
        )
        if field and not is_other_key and not any(tolerates(toleration, each) for each in taints):
            return NearToleration(number, field, written, value)
    return None


def with_toleration_corrected(clause: Clause, pod: PodSource, near: NearToleration) -> Clause:
    """Add the edit to a clause. Only a toleration for `NoExecute` can have `tolerationSeconds`."""
    path = "spec", "tolerations", near.number
    loses_seconds = near.field == "effect" and near.value != NO_EXECUTE
    more = [(pod.field((*path, "tolerationSeconds")).path, None)] if loses_seconds else []
    return with_correction(clause, pod.field((*path, near.field)), near.value or None, *more)
