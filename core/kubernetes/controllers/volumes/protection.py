"""The base class of the PV and PVC protection controllers, which delay the deletion of storage that is in use."""

from typing import ClassVar

from core.kubernetes.client import Reconciler, Result
from core.lib.kube.objects import Obj, finalizers_of, is_deleting
from core.lib.language import noted


class Protection(Reconciler):
    """Keeps `finalizer` on each object of `resource` until the object is deleted and no longer in use."""

    resource: ClassVar[str]
    finalizer: ClassVar[str]

    def is_used(self, obj: Obj) -> bool:
        """Return whether the claim or volume is still in use, so that its deletion must wait."""
        raise NotImplementedError

    async def reconcile(self, key: str) -> Result | None:
        """Add the protection finalizer to an object, or remove it if the object is being deleted and is unused."""
        obj: Obj | None = self.informers(self.resource).by_key(key)
        if obj is None:
            return None
        finalizers, has = finalizers_of(obj), self.finalizer in finalizers_of(obj)
        if is_deleting(obj):
            if not has or self.is_used(obj):
                return None
            desired = [name for name in finalizers if name != self.finalizer]
        elif has:
            return None
        else:
            desired = [*finalizers, self.finalizer]
        await self.client.update(self.resource, {**obj, "metadata": {**obj["metadata"], "finalizers": desired}})
        return Result(
            note=noted("removed the protection finalizer") if has else noted("added the protection finalizer")
        )
