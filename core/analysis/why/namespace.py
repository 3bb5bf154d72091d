"""Namespace stuck: a namespace stays Terminating because it still contains objects."""

from collections import Counter

from core.analysis.why.answer import Answer, Next, answer, fails, waits
from core.analysis.why.availability import explained_by
from core.analysis.why.formatting import short_list
from core.analysis.why.held_work import controller_unavailability
from core.analysis.why.subjects import Subject, address_of
from core.analysis.why.symptoms import NOT_DELETED
from core.analysis.why.view import View
from core.kubernetes.controllers.cluster.namespace import EVENTS, PODS
from core.lib.kube.apiservices import stale_versions
from core.lib.kube.objects import finalizers_of, is_deleting, key_of
from core.lib.kube.resources import API_SERVICES
from core.lib.language import marked, tr, trc, trn

CONTROLLER = "controller/namespace"


def why(view: View, namespace: Subject) -> Answer | None:
    """What is left in it, pods first: while one is there, nothing else is touched."""
    if not is_deleting(namespace.obj):
        return None
    if unavailability := controller_unavailability(view, "namespace"):
        return explained_by(unavailability, NOT_DELETED, marked("Its contents are not being deleted: {silence}"))
    name = namespace.key.name
    left = [
        (row.name, obj)
        for row in sorted(view.registry.by_name.values(), key=lambda row: row.name != PODS)
        if row.namespaced and row.is_stored and not row.stored_as and row.name != EVENTS
        for obj in view.objects.all(row.name, name)
    ]
    later = Next(tr("the namespace controller removes its finalizer once the namespace is empty"), None, CONTROLLER)
    if not left and (stale := stale_versions(view.objects.all(API_SERVICES))):
        text = tr(
            "The APIService {name} is not available, so the namespace controller cannot tell that the namespace is empty",
            name=f"{stale[0][1]}.{stale[0][0]}",
        )
        return answer(NOT_DELETED, fails(text, namespace.address, "status.conditions"))
    if not left:
        return answer(
            NOT_DELETED,
            waits(tr("It is empty and about to be removed"), CONTROLLER, trc("a proof", "its recent activity")),
            then=later,
        )
    kinds = Counter(view.registry.by_name[resource].singular for resource, _ in left)
    what = short_list([trn("{count} {kind}", "{count} {kind}s", number, kind=kind) for kind, number in kinds.items()])
    text = tr("A namespace is removed only when it is empty, and this one still contains {what}", what=what)
    resource, held = next((row for row in left if row[0] == PODS or finalizers_of(row[1])), left[0])
    return answer(
        NOT_DELETED,
        waits(text, namespace.address, "status.conditions"),
        then=later,
        because=address_of(resource, key_of(held)),
    )
