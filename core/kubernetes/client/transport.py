"""The interfaces through which clients and informers reach an API server."""

from collections.abc import Sequence
from typing import Protocol

from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Key, Obj
from core.lib.kube.requests import Request


class WatchEvent(Protocol):
    """A read-only watch event: one change to one API object."""

    @property
    def type(self) -> str:
        """The event type: `ADDED`, `MODIFIED` or `DELETED`."""

    @property
    def resource(self) -> str:
        """The changed object's resource, such as `pods` or `deployments.apps`."""

    @property
    def key(self) -> Key:
        """The changed object's namespace and name."""

    @property
    def object(self) -> Obj:
        """The object after the change, or its last state if it was deleted."""

    @property
    def old(self) -> Obj | None:
        """The object before the change, or None if it is new or its earlier state is unknown."""

    @property
    def revision(self) -> int:
        """The etcd revision of the change."""

    @property
    def actor(self) -> str:
        """The name of the user who made the change. It is empty for an event that comes from a list."""

    @property
    def cause(self) -> int:
        """The revision of the earlier change that the writer was reacting to, or 0."""

    @property
    def time(self) -> float:
        """The time of the change, in virtual seconds since the Unix epoch."""


class Transport(Protocol):
    """A connection to an API server. The objects that it returns are shared and read-only."""

    def execute(self, requests: Sequence[Request]) -> list[Obj | ApiError]:
        """Execute API requests in order, and return an object or an error for each."""

    def list_all(self, resource: str) -> tuple[list[Obj], int]:
        """Return all objects of a resource, and the revision of that list."""

    def events_since(self, revision: int) -> Sequence[WatchEvent]:
        """Return the watch events after `revision`, in order. Raises Expired if the caller has to relist."""
