"""The default strategy, which separates updates of the status from those of the rest of an object."""

from collections.abc import Callable
from typing import Any, ClassVar

from core.kubernetes.apiserver.processing.batch import Batch
from core.lib.kube.objects import Obj, take_over
from core.lib.kube.requests import Request

Prepare = Callable[[Obj, Obj, Batch], None]
"""A function that resets the fields of a new object that an update may not change to those of the old one."""


class Strategy:
    """The default behavior of a resource on create, update and delete. A subclass overrides what differs."""

    returns_deleted: ClassVar[bool] = False
    """Whether an immediate deletion answers the object instead of a Status."""
    default_propagation: ClassVar[str] = ""
    """The propagation policy of a deletion that names none; empty means Background."""
    collects_dependents: ClassVar[bool] = True
    """Whether a propagation policy has any effect."""
    deletion_warning: ClassVar[str] = ""
    """The warning for a deletion that names no propagation policy."""
    unconditional_update: ClassVar[bool] = True
    """Whether an update without resourceVersion is taken."""

    def __init__(self, *, has_generation: bool = False, has_status: bool = True) -> None:
        self.has_generation = has_generation
        self.has_status = has_status

    def prepare_create(self, obj: Obj, batch: Batch) -> None:
        """Set the fields of a new object that the server controls. By default, drop the client's status."""
        if self.has_status:
            obj.pop("status", None)

    def prepare_update(self, new: Obj, old: Obj, batch: Batch) -> None:
        """Prepare an update of the main resource. By default, keep the stored status."""
        if not self.has_status:
            return
        if "status" in old:
            new["status"] = old["status"]
        else:
            new.pop("status", None)

    kept_by_status: ClassVar[tuple[str, ...]] = ()
    """Fields of the metadata that an update of the status leaves alone."""

    def prepare_status(self, new: Obj, old: Obj, batch: Batch) -> None:
        """An update of the status subresource leaves everything but status and metadata alone.

        Labels, annotations, finalizers and owners may be written with it; `kept_by_status` says which may not.
        Reference: the status strategies of pkg/registry.
        """
        meta, status = new["metadata"], new.get("status")
        new.clear()
        new.update(old)
        new["metadata"] = meta
        take_over(meta, old["metadata"], self.kept_by_status)
        if status is not None:
            new["status"] = status

    def part(self, subresource: str) -> Prepare | None:
        """Return the function that prepares an update of `subresource`, or None if it cannot be updated."""
        return self.prepare_status if subresource in ("status", "approval") else None

    def content(self, obj: Obj) -> Any:
        """Return the part of an object whose change increments `metadata.generation`."""
        return obj | {"metadata": None, "status": None}

    def settle(self, new: Obj | None, old: Obj | None, batch: Batch, request: Request) -> None:
        """Write related objects after this object's write is staged. `new` is None for a deletion."""

    def grace_seconds(self, obj: Obj, options: dict[str, Any]) -> int:
        """Return the grace period of a deletion, in seconds. By default, there is none."""
        return 0

    def clean_up(self, obj: Obj, batch: Batch, request: Request) -> None:
        """Delete what has to go before the object, and add a finalizer to it if that takes time."""

    def as_created(self, obj: Obj) -> Obj:
        """The response to the creation of the stored object."""
        return obj

    def as_deleted(self, obj: Obj, batch: Batch) -> Obj:
        """The response to an immediate deletion, if `returns_deleted`."""
        return obj

    def prepare_delete(self, obj: Obj) -> None:
        """Adjust an object that is marked for deletion but not removed yet."""
