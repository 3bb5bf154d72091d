"""The values of a search for a fix. Objects can hold Secrets, so show only `diff`, `commands` and the texts."""

from dataclasses import dataclass, field
from enum import StrEnum
from typing import NamedTuple

from core.analysis.incidents.changes import Change
from core.lib.kube.objects import Obj
from core.lib.kube.requests import PatchType

TRIES_MAX = 16
SECONDS_MAX = 60  # of CPU time, after which no further try starts


class Edit(NamedTuple):
    """An object as it is now, and as it should be. None means that it does not exist."""

    resource: str
    namespace: str
    name: str
    before: Obj | None
    after: Obj | None


class Verb(StrEnum):
    """What an operation does. `REPLACE` deletes an object and creates it again."""

    CREATE = "create"
    PATCH = "patch"
    DELETE = "delete"
    REPLACE = "replace"
    RESTART = "restart"


class Operation(NamedTuple):
    """What one kubectl command does. `body` is a manifest or a patch."""

    verb: Verb
    edit: Edit
    body: Obj | None = None
    patch_type: PatchType | None = None


class ObjectDiff(NamedTuple):
    """A `title`, such as `Change Service default/web`, and rows of a field with its old and new value."""

    title: str
    rows: tuple[tuple[str, str | None, str | None], ...] = ()


@dataclass(frozen=True, slots=True)
class Fix:
    """What has ended an incident on a copy. Show it only to those who can change the cluster.

    result      what happened on the copy
    operations  the edits, and the replacement of Pods that they need
    commands    the operations as shell lines; if there are none, `note` says why
    undo        the injected fault or the edit of a node's file to undo; such a fix has no operations
    """

    result: str
    diff: tuple[ObjectDiff, ...]
    commands: tuple[str, ...] = ()
    note: str = ""
    edits: tuple[Edit, ...] = field(default=(), repr=False)
    operations: tuple[Operation, ...] = field(default=(), repr=False)
    undo: Change | None = None


class Progress(NamedTuple):
    """Try `number` of at most `limit` has started."""

    number: int
    text: str
    limit: int = TRIES_MAX


class SearchResult(NamedTuple):
    """A fix, or the `reason` why there is none, with the problems that the best try left."""

    fix: Fix | None
    reason: str = ""
    still_failing: tuple[str, ...] = ()
    tries: int = 0
    gave_up: bool = False
