"""The plug between a client and an API server."""

from collections.abc import Sequence
from typing import Protocol

from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Key, Obj
from core.lib.kube.requests import Request


class WatchEvent(Protocol):
    """One change as a watch delivers it, read-only: `core.kubernetes.apiserver.store.watchcache.Event` is one."""

    @property
    def type(self) -> str:
        """`ADDED`, `MODIFIED` or `DELETED`."""

    @property
    def resource(self) -> str:
        """As kubectl names it: `pods`, `deployments.apps`."""

    @property
    def key(self) -> Key:
        """Namespace and name."""

    @property
    def object(self) -> Obj:
        """The new state; the last one when it was deleted."""

    @property
    def old(self) -> Obj | None:
        """The state before, as far as it is known here; None for what is new."""

    @property
    def revision(self) -> int:
        """The store's revision that this change made: later changes have higher ones."""

    @property
    def actor(self) -> str:
        """Who wrote it; '' when that is not known, as after a list."""

    @property
    def cause(self) -> int:
        """The revision that its author was handling when it wrote; 0 when there was none."""

    @property
    def time(self) -> float:
        """When it was written, in virtual seconds since the Unix epoch."""


class Transport(Protocol):
    """An API server, in-process or not. Objects it answers are shared: read-only."""

    def execute(self, requests: Sequence[Request]) -> list[Obj | ApiError]:
        """Answer each request in order; one that fails is answered by its error."""

    def list_all(self, resource: str) -> tuple[list[Obj], int]:
        """All objects of a resource and the revision they are read at."""

    def events_since(self, revision: int) -> Sequence[WatchEvent]:
        """All changes after `revision` in order. Raises Expired when they are no longer kept: list again."""
