"""Dry runs that build on each other, so that a preview can send the same requests as its action.

Kubernetes has no such requests, so only an in-process client can send them.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import NamedTuple

from core.lib.kube.errors import Forbidden
from core.lib.kube.objects import Key, Obj
from core.lib.kube.registry import Registry


class Unstored(NamedTuple):
    """What dry runs would have stored.

    objects    by resource and key; None for an object that they would have deleted
    registry   the cluster's resources, if they would have changed a CustomResourceDefinition
    """

    objects: Mapping[str, Mapping[Key, Obj | None]]
    registry: Registry | None = None


@dataclass(slots=True)
class DryRunSeries:
    """Each request of a series finds the `earlier` writes. The API server sets `result`, possibly more than once."""

    earlier: Unstored = field(default_factory=lambda: Unstored({}))
    result: Unstored | None = None

    def confirm(self) -> None:
        """Let later requests find the writes of the request that has just succeeded."""
        self.earlier = self.result or self.earlier


class NeedsController(Forbidden):
    """The request needs an object that a controller would create in response to an earlier dry run."""
