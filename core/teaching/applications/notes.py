"""What an import has assumed, rejected and skipped. Pure."""

import json
from dataclasses import dataclass
from enum import StrEnum
from hashlib import blake2b
from typing import NamedTuple

from core.analysis.resilience.results import Assumption
from core.lib.kube.objects import Obj


class Kind(StrEnum):
    """What an assumption is about, in the order of the list."""

    STAND_IN = "stand-in"  # its target is a workload, with the container
    SUPPLIED = "supplied"  # its target was missing from the input
    USERS = "users"  # its target has the annotation
    ADD_ON = "add-on"
    NODES = "nodes"
    ADAPTED = "adapted"  # the import has changed or left out a part of the input


class Target(NamedTuple):
    """An object of the cluster. `resource` is a name such as `deployments.apps`."""

    kind: str
    resource: str
    namespace: str
    name: str
    container: str = ""

    @property
    def key(self) -> str:
        """`Kind/namespace/name`."""
        return f"{self.kind}/{self.namespace}/{self.name}"


@dataclass(frozen=True, slots=True)
class ImportAssumption:
    """`text` is in English, for `translate_noted`. `file` and `line` locate the field that needs the assumption."""

    text: str
    kind: Kind
    target: Target | None = None
    file: str = ""
    line: int = 0


@dataclass(frozen=True, slots=True)
class ImportNotes:
    """A cluster that was not imported has no notes, and these are then false.

    invalid        the documents that could not be read, or that the API server has rejected
    skipped        the files that are no manifests
    not_simulated  the objects that need an operator, which is not their author's mistake
    namespaces     those of the application's workloads
    """

    assumptions: tuple[ImportAssumption, ...] = ()
    invalid: tuple[Assumption, ...] = ()
    skipped: tuple[Assumption, ...] = ()
    not_simulated: tuple[Assumption, ...] = ()
    namespaces: tuple[str, ...] = ()

    def __bool__(self) -> bool:
        return any((self.assumptions, self.invalid, self.skipped, self.not_simulated, self.namespaces))


def content_digest(obj: Obj) -> str:
    """Return a text that changes when you replace a supplied object, or edit its data."""
    content = json.dumps([obj["metadata"]["uid"], obj.get("data")], sort_keys=True)
    return blake2b(content.encode(), digest_size=8).hexdigest()
