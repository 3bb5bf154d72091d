"""Admits Chaos Mesh objects in place of the webhooks of Chaos Mesh, and warns about Litmus experiments.

This is not an admission plugin, because a student can turn those off.
"""

from core.kubernetes.apiserver.access.authorization import Attributes, authorize
from core.kubernetes.apiserver.admission import Attempt
from core.kubernetes.apiserver.processing.batch import Batch
from core.lib.apimachinery.causes import forbidden, invalid
from core.lib.chaos_mesh import kinds
from core.lib.chaos_mesh.experiment import Experiment, is_paused
from core.lib.chaos_mesh.selection import namespaces_of, selections
from core.lib.chaos_mesh.validation import causes_of
from core.lib.chaos_mesh.warnings import warnings_for
from core.lib.kube.objects import Obj, annotations_of, take_over
from core.lib.kube.requests import BY_INSTRUCTOR, Request
from core.models import LabRun, Team
from core.models.labs import EXPLANATIONS

IN_DRILL = "cluster-viz: you cannot start a chaos experiment until the debrief of this drill or exam"
IN_LIVE_DRILL = "cluster-viz: you cannot start a chaos experiment in a live drill"
IMMUTABLE = "Cannot update chaos spec"


def admit(attempt: Attempt, request: Request, batch: Batch) -> None:
    """Check a creation or an update after mutating admission. Raises Forbidden and Invalid."""
    new, old = attempt.obj or {}, attempt.old
    if attempt.row.group == kinds.LITMUS_GROUP:
        request.warnings.append(f"cluster-viz: {kinds.unsupported_kind(new)}")
    if attempt.row.group != kinds.GROUP or request.user is kinds.CONTROLLER:
        return
    take_over(new, old or {}, ("status",))
    has_new_spec = old is None or new.get("spec") != old.get("spec")
    is_resumed = old is not None and is_paused(old) and not is_paused(new)
    if has_new_spec or is_resumed:
        _check_exercise(attempt, batch)
        _record_author(new, is_instructor=request.user.is_instructor or request.cause == BY_INSTRUCTOR)
    elif old is not None:
        _record_author(new, is_instructor=kinds.FROM_INSTRUCTOR in annotations_of(old))
    if has_new_spec:
        _check_spec(attempt, new, batch)
        request.warnings += [f"cluster-viz: {warning}" for warning in warnings_for(new)]
    elif old is not None and (causes := causes_of(new)) and not causes_of(old):
        raise invalid(attempt.row, attempt.name, causes)  # the controller would skip it, and never end its faults


def _check_exercise(attempt: Attempt, batch: Batch) -> None:
    cluster_id = batch.cache.cluster_id
    if Team.objects.filter(cluster_id=cluster_id).exists():
        raise attempt.forbidden(IN_LIVE_DRILL)
    hidden = LabRun.objects.filter(cluster_id=cluster_id).values_list("fog", flat=True).first()
    if EXPLANATIONS in (hidden or ()):
        raise attempt.forbidden(IN_DRILL)


def _record_author(obj: Obj, *, is_instructor: bool) -> None:
    if is_instructor:
        obj["metadata"]["annotations"] = annotations_of(obj) | {kinds.FROM_INSTRUCTOR: "true"}
    else:
        annotations_of(obj).pop(kinds.FROM_INSTRUCTOR, None)


def _check_spec(attempt: Attempt, obj: Obj, batch: Batch) -> None:
    row = attempt.row
    if causes := causes_of(obj):
        raise invalid(row, attempt.name, causes)
    if attempt.old is not None and row.kind != kinds.SCHEDULE:
        raise invalid(row, attempt.name, [forbidden("spec", IMMUTABLE)])
    for selection in selections(Experiment.of(obj)).values():
        for namespace in namespaces_of(selection["selector"], attempt.namespace):
            authorize(batch.authorizer, attempt.user, Attributes("create", row.group, row.plural, namespace=namespace))
