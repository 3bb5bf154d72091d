"""Informers that drop one watch event, for the injected fault `drop`.

A real watch loses no events, but a faulty client or proxy can. The cache then stays stale until the object changes
again or the informer relists.
"""

from enum import StrEnum

from core.kubernetes.client.informer import Informers
from core.kubernetes.client.transport import WatchEvent
from core.lib.kube.objects import Obj
from core.lib.kube.resources import CHATTER
from core.lib.language import noted


class Recovery(StrEnum):
    """How a cache became current again after a dropped watch event."""

    CHANGE = noted("a later change")
    LIST = noted("a list")


class LossyInformers(Informers):
    """An informer factory that drops the next watch event of `resource` that one of its handlers would receive.

    An empty `resource` matches all but the frequently written ones in `CHATTER`. The caches start as copies of those in
    `like`. `lost` is the dropped event, and `mended` is how the cache has recovered.
    """

    def __init__(self, like: Informers, resource: str = "") -> None:
        super().__init__(like.transport)
        self.like = like
        self.resource = resource
        self.lost: WatchEvent | None = None
        self.mended: Recovery | None = None

    def initial_list(self, resource: str) -> tuple[list[Obj], int]:
        """Return the original informer's objects and revision. A new list could already include the event to drop."""
        return list(self.like(resource)), self.like.revision

    def dispatch(self, event: WatchEvent) -> None:
        """Drop the first matching watch event, and deliver all others."""
        if self.lost is None and self._is_chosen(event) and self.concerns(event):
            self.lost = event
            return
        super().dispatch(event)
        if self.lost is not None and (event.resource, event.key) == (self.lost.resource, self.lost.key):
            self.mended = self.mended or Recovery.CHANGE

    def relist(self) -> int:
        """List every resource again, and record that this has made up for the dropped event."""
        found = super().relist()
        if self.lost is not None:
            self.mended = self.mended or Recovery.LIST
        return found

    def _is_chosen(self, event: WatchEvent) -> bool:
        return event.resource == self.resource if self.resource else event.resource not in CHATTER
