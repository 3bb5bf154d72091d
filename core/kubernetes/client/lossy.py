"""Informers whose watch loses an event: what periodic lists are for.

A real watch loses nothing as long as it lasts, but its user may: by a bug, by a proxy between. The copy is then of the past,
and nobody notices, until the same object changes once more or is listed. Only the fault `drop` makes these
(`core.simulator.engine.injection.dropped_events`).
"""

from enum import StrEnum

from core.kubernetes.client.informer import Informers
from core.kubernetes.client.transport import WatchEvent
from core.lib.kube.objects import Obj
from core.lib.kube.resources import CHATTER
from core.lib.language import noted


class Recovery(StrEnum):
    """What told of the state that was missed after all."""

    CHANGE = noted("a later change")
    LIST = noted("a list")


class LossyInformers(Informers):
    """The informers of one process, which is not told of the next change of `resource` that would wake it; of any resource
    that matters when it is ''.

    like     informers of the same process, that miss nothing: these begin with what those know
    lost     the event it was not told of
    mended   by what it knows better since
    """

    def __init__(self, like: Informers, resource: str = "") -> None:
        super().__init__(like.transport)
        self.like = like
        self.resource = resource
        self.lost: WatchEvent | None = None
        self.mended: Recovery | None = None

    def initial_list(self, resource: str) -> tuple[list[Obj], int]:
        """Not newer than what the process was told: what came after may be the event to lose."""
        return list(self.like(resource)), self.like.revision

    def dispatch(self, event: WatchEvent) -> None:
        """All but the one."""
        if self.lost is None and self._is_chosen(event) and self.concerns(event):
            self.lost = event
            return
        super().dispatch(event)
        if self.lost is not None and (event.resource, event.key) == (self.lost.resource, self.lost.key):
            self.mended = self.mended or Recovery.CHANGE

    def relist(self) -> int:
        """Whatever was missed is found."""
        found = super().relist()
        if self.lost is not None:
            self.mended = self.mended or Recovery.LIST
        return found

    def _is_chosen(self, event: WatchEvent) -> bool:
        return event.resource == self.resource if self.resource else event.resource not in CHATTER
