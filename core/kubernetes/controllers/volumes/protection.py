"""What the two protection controllers have in common: a finalizer on everything, taken off when a deleted object is free.

Who deletes storage that is in use gets what he asked for, but not before nobody uses it any more.
"""

from typing import ClassVar

from core.kubernetes.client import Reconciler, Result
from core.lib.kube.objects import Obj, finalizers_of, is_deleting
from core.lib.language import noted


class Protection(Reconciler):
    """One key an object of `resource`."""

    resource: ClassVar[str]
    finalizer: ClassVar[str]

    def is_used(self, obj: Obj) -> bool:
        """Whether somebody would miss it."""
        raise NotImplementedError

    async def reconcile(self, key: str) -> Result | None:
        """Put the finalizer on, or take it off."""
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
