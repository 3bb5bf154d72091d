"""Lets the owner of a private copy of a cluster, such as a grader, restrict the writes to it."""

from typing import Protocol

from core.lib.kube.objects import Obj
from core.lib.kube.requests import Request


class WriteFilter(Protocol):
    """Hooks that can skip admission for a request or reject its writes. They run inside the request's transaction."""

    def skips_admission(self, resource: str, name: str, request: Request) -> bool:
        """Return whether an admission policy or a webhook configuration does not apply to a request."""

    def hides_dry_run(self, request: Request) -> bool:
        """Return whether admission policies and webhooks see a dry run as a real request."""

    def check_write(self, resource: str, obj: Obj, request: Request) -> None:
        """Raise ApiError if the object must not be stored."""
