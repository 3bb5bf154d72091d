"""Namespaces: a namespace goes only when everything in it is gone.

`spec.finalizers: [kubernetes]` stands for that; the namespace controller takes it off through the subresource `finalize`
when the namespace is empty, and that update removes the object.
"""

from core.kubernetes.apiserver.processing.batch import Batch
from core.kubernetes.apiserver.strategies.base import Prepare, Strategy
from core.lib.kube.objects import Obj
from core.lib.kube.wellknown import KUBERNETES


class NamespaceStrategy(Strategy):
    """A namespace is deleted in two steps: it stays as Terminating until its controller has emptied it."""

    returns_deleted = True

    def prepare_create(self, obj: Obj, batch: Batch) -> None:
        """Add the `kubernetes` finalizer to a new Namespace, and set its phase to Active."""
        spec = obj.setdefault("spec", {})
        finalizers = spec.setdefault("finalizers", [])
        if KUBERNETES not in finalizers:
            finalizers.append(KUBERNETES)
        obj["status"] = {"phase": "Active"}

    def prepare_update(self, new: Obj, old: Obj, batch: Batch) -> None:
        """Keep the stored spec, because its finalizers change only through the `finalize` subresource."""
        super().prepare_update(new, old, batch)
        new["spec"] = old["spec"]

    def part(self, subresource: str) -> Prepare | None:
        """Return the function that prepares an update of the `finalize` or `status` subresource."""
        return self.prepare_finalize if subresource == "finalize" else super().part(subresource)

    def prepare_finalize(self, new: Obj, old: Obj, batch: Batch) -> None:
        """Prepare an update of the `finalize` subresource: accept the new `spec.finalizers`, and keep the status."""
        finalizers = (new.get("spec") or {}).get("finalizers") or []
        super().prepare_update(new, old, batch)
        new["spec"] = {"finalizers": finalizers} if finalizers else {}

    def prepare_delete(self, obj: Obj) -> None:
        """Set the Namespace's phase to Terminating, so that admission rejects new objects in it."""
        obj["status"] = (obj.get("status") or {}) | {"phase": "Terminating"}
        obj["metadata"].pop("deletionGracePeriodSeconds", None)
