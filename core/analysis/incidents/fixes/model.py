"""The values of a search for a fix. Objects can hold Secrets, so show only `diff`, `commands` and the texts."""

from dataclasses import dataclass, field
from enum import StrEnum
from typing import Any, NamedTuple

from core.analysis.incidents.changes import Change, fields_of
from core.lib.kube.objects import Obj
from core.lib.kube.requests import PatchType

TRIES_MAX = 16
SECONDS_MAX = 60  # of CPU time, after which no further try starts


class Topic(StrEnum):
    """What a search is about."""

    INCIDENT = "incident"
    CALL = "call"
    WAIT = "wait"
    NOTICE = "notice"


class Edit(NamedTuple):
    """An object as it is now, and as it should be. None means that it does not exist."""

    resource: str
    namespace: str
    name: str
    before: Obj | None
    after: Obj | None
    remedy: str = ""  # its key in REMEDIES, if it comes from there
    original: Obj | None = None  # the object in another namespace of which a new one is a copy

    @property
    def fields(self) -> dict[str, tuple[Any, Any]]:
        """The old and the new value of each field that changes, without the lists and maps that only become empty."""
        old, new = fields_of(self.before or {}), fields_of(self.after or {})
        paths = [path for path in old | new if old.get(path) != new.get(path)]
        empty = (path for path in paths if (old | new)[path] in ({}, []))
        parents = {path for path in empty for each in paths if each.startswith((f"{path}.", f"{path}["))}
        return {path: (old.get(path), new.get(path)) for path in paths if path not in parents}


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
    body: Any = None
    patch_type: PatchType | None = None


class ObjectDiff(NamedTuple):
    """A `title`, such as `Change Service default/web`, and rows of a field with its old and new value."""

    title: str
    rows: tuple[tuple[str, str | None, str | None], ...] = ()


@dataclass(frozen=True, slots=True)
class Fix:
    """What has repaired a copy. Show it only to those who can change the cluster.

    result      what happened on the copy, also to the call that the user typed
    operations  the edits, and the replacement of Pods that they need
    commands    the operations as shell lines; if there are none, `note` explains why
    undo        the injected fault or the edit of a node's file to undo; such a fix has no operations
    remaining   what still failed on the copy, if this is only a first step
    """

    result: str
    diff: tuple[ObjectDiff, ...]
    commands: tuple[str, ...] = ()
    note: str = ""
    edits: tuple[Edit, ...] = field(default=(), repr=False)
    operations: tuple[Operation, ...] = field(default=(), repr=False)
    undo: Change | None = None
    is_rollback: bool = False
    remaining: tuple[str, ...] = ()


class Progress(NamedTuple):
    """Try `number` of at most `limit` has started."""

    number: int
    text: str
    limit: int = TRIES_MAX


class SearchResult(NamedTuple):
    """A fix, or the `reason` why there is none, with the problems that the best try left.

    Without a fix, `first_step` can have edits that have corrected one of several mistakes.
    """

    fix: Fix | None
    reason: str = ""
    still_failing: tuple[str, ...] = ()
    tries: int = 0
    gave_up: bool = False
    first_step: Fix | None = None
