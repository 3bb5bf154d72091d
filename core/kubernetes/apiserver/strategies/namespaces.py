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
        """The finalizer `kubernetes` and the label with its name come with every namespace."""
        spec = obj.setdefault("spec", {})
        finalizers = spec.setdefault("finalizers", [])
        if KUBERNETES not in finalizers:
            finalizers.append(KUBERNETES)
        obj["status"] = {"phase": "Active"}

    def prepare_update(self, new: Obj, old: Obj, batch: Batch) -> None:
        """The spec holds finalizers only, and these change through `finalize`."""
        super().prepare_update(new, old, batch)
        new["spec"] = old["spec"]

    def part(self, subresource: str) -> Prepare | None:
        """`finalize` alone may take the finalizer off."""
        return self.prepare_finalize if subresource == "finalize" else super().part(subresource)

    def prepare_finalize(self, new: Obj, old: Obj, batch: Batch) -> None:
        """Everything but the status may change."""
        finalizers = (new.get("spec") or {}).get("finalizers") or []
        super().prepare_update(new, old, batch)
        new["spec"] = {"finalizers": finalizers} if finalizers else {}

    def prepare_delete(self, obj: Obj) -> None:
        """The phase tells everybody, admission first, that nothing new may begin in it."""
        obj["status"] = (obj.get("status") or {}) | {"phase": "Terminating"}
        obj["metadata"].pop("deletionGracePeriodSeconds", None)
