"""NamespaceLifecycle: rejects new objects in a namespace that is terminating or does not exist, and protects the system
namespaces from deletion.

Reference: apiserver `pkg/admission/plugin/namespace/lifecycle/admission.go`.
"""

from core.kubernetes.apiserver.admission.base import Attempt, Plugin
from core.kubernetes.apiserver.processing.batch import Batch
from core.lib.kube.errors import NAMESPACE_TERMINATING, Forbidden, not_found
from core.lib.kube.objects import is_deleting

IMMORTAL = frozenset({"default", "kube-system", "kube-public"})
MAY_NOT = "this namespace may not be deleted"
TERMINATING = "unable to create new content in namespace {namespace} because it is being terminated"
BEING_TERMINATED = "namespace {namespace} is being terminated"


class NamespaceLifecycle(Plugin):
    """Prevents the creation of objects in a namespace that is missing or terminating."""

    name = "NamespaceLifecycle"
    verbs = frozenset({"create", "delete"})

    def mutate(self, attempt: Attempt, batch: Batch) -> str | None:
        """Reject new objects in a missing or terminating namespace, and the deletion of a system namespace."""
        # Refuses although it mutates nothing: it is asked first, so that a wrong namespace is what a client hears of.
        if attempt.verb == "delete":
            if attempt.row.name == "namespaces" and attempt.name in IMMORTAL:
                raise attempt.forbidden(MAY_NOT)
            return None
        if not attempt.row.namespaced:
            return None
        namespace = batch.find("namespaces", "", attempt.namespace)
        if namespace is None:
            raise not_found("namespaces", attempt.namespace)
        if is_deleting(namespace):
            raise _terminating(attempt)
        return None


def _terminating(attempt: Attempt) -> Forbidden:
    error = attempt.forbidden(TERMINATING.format(namespace=attempt.namespace))
    message = BEING_TERMINATED.format(namespace=attempt.namespace)
    error.details["causes"] = [{"reason": NAMESPACE_TERMINATING, "message": message, "field": "metadata.namespace"}]
    return error
