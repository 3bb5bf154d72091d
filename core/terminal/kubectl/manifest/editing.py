"""Saves an edited object as `kubectl edit` does, with the resourceVersion that the edit started from.

If another client changed the object first, the API server rejects the update. Both changes are then merged and shown to
the user, and the next save is based on the current version. If the other client changed only fields that users do not
edit, such as the status, the object is saved without asking.
"""

from dataclasses import dataclass, replace
from itertools import pairwise

import orjson

from core.lib.kube.errors import ApiError, Conflict
from core.lib.kube.objects import Obj, revision_of
from core.lib.kube.timerecord import without_record
from core.lib.kube.times import is_timestamp, parse_timestamp
from core.lib.language import marked, tr
from core.models import Revision
from core.terminal.kubectl.client import Client
from core.terminal.kubectl.field_diff import Difference, differences
from core.terminal.kubectl.manifest.applying import STRICT
from core.terminal.kubectl.manifest.documents import Document, InvalidManifest, LineError, read
from core.terminal.kubectl.manifest.errors import line_errors
from core.terminal.kubectl.manifest.merging import MergeConflict, merge
from core.terminal.kubectl.manifest.serialization import Line, as_yaml, compared, editable
from core.terminal.kubectl.object_actions import place
from core.terminal.kubectl.target import Target

ANOTHER = marked(
    "you are editing {wanted}, but the text describes {given}: the kind, namespace and name cannot be changed"
)
ONE = marked("the text must contain exactly one object")
VERSIONED = ("resourceVersion", "generation")
TRIES = 3  # against changes that are none of ours


@dataclass(frozen=True, slots=True)
class ConcurrentChange:
    """Another client's change during an edit: its author, its diff, the conflicts, and the merged text."""

    author: str
    changes: tuple[Difference, ...]
    clashes: tuple[MergeConflict, ...]
    text: str
    original: str


@dataclass(frozen=True, slots=True)
class Saved:
    """`lines`: what changed; nothing when it is as it was. Else why it was not saved."""

    lines: tuple[Line, ...] = ()
    faults: tuple[LineError, ...] = ()
    meanwhile: ConcurrentChange | None = None
    warnings: tuple[str, ...] = ()

    @property
    def is_done(self) -> bool:
        """Whether the API server took it."""
        return not self.faults and self.meanwhile is None


def text_of(target: Target, obj: Obj) -> str:
    """What is edited."""
    return as_yaml(editable(target.row, obj))


def save(client: Client, target: Target, text: str, original: str) -> Saved:
    """`original` is what `text` was made from. Raises ApiError when the object is gone, or nobody answers."""
    try:
        document, base = only(client, target, text), only(client, target, original).obj
    except InvalidManifest as error:
        return Saved(faults=tuple(error.faults))
    wanted = document.obj
    for _ in range(TRIES):
        current = client.ask("get", *place(target))
        options = {**STRICT, "fieldManager": "kubectl-edit"}
        try:
            after = client.ask("update", *place(target), body=wanted, options=options)
        except Conflict:
            theirs = editable(target.row, with_offset_of(base, current, client).ask("get", *place(target)))
            changes = tuple(differences(unversioned(base), unversioned(theirs)))
            if changes:
                return Saved(meanwhile=joined(client, target, base, document.obj, theirs, changes))
            wanted = {**wanted, "metadata": {**wanted["metadata"], "resourceVersion": str(revision_of(theirs))}}
        except ApiError as error:
            return Saved(faults=tuple(line_errors(document, error)))
        else:
            return Saved(tuple(compared(target.row, current, after)))
    raise Conflict(tr("the object kept changing while it was being saved; try again"))


def with_offset_of(base: Obj, current: Obj, client: Client) -> Client:
    """Return a client that serves timestamps as they were served for `base`, so that a pause is no change of the object."""
    then, now = (obj["metadata"].get("creationTimestamp") for obj in (base, current))
    if base["metadata"].get("uid") != current["metadata"]["uid"] or not (isinstance(then, str) and is_timestamp(then)):
        return client
    return replace(client, offset=client.offset + round(parse_timestamp(then) - parse_timestamp(now)))


def only(client: Client, target: Target, text: str) -> Document:
    """The one object of the text, which has to be the one that is edited. Raises InvalidManifest."""
    documents = read(text, client.registry)
    if len(documents) != 1:
        raise InvalidManifest([LineError(documents[1].line, tr(ONE))])
    (document,) = documents
    meta = document.obj.get("metadata")
    given = (meta.get("namespace", ""), meta.get("name")) if isinstance(meta, dict) else ()
    if (document.row.api_version, document.row.name, *given) != (target.row.api_version, target.row.name, *target[1:]):
        name = f"{document.obj['kind']} {'/'.join(filter(None, map(str, given)))}"
        raise InvalidManifest(
            [LineError(document.spot.line_of("metadata.name"), tr(ANOTHER, given=name, wanted=target))]
        )
    return document


def joined(
    client: Client, target: Target, base: Obj, mine: Obj, theirs: Obj, changes: tuple[Difference, ...]
) -> ConcurrentChange:
    """Both changes in one text, made from what there is now."""
    both, clashes = merge(unversioned(base), unversioned(mine), unversioned(theirs))
    versions = {name: theirs["metadata"][name] for name in VERSIONED if name in theirs["metadata"]}
    text = as_yaml({**both, "metadata": {**both["metadata"], **versions}})
    return ConcurrentChange(
        author_of(client, target, base, theirs), changes, tuple(clashes), text, text_of(target, theirs)
    )


def unversioned(obj: Obj) -> Obj:
    """Without what counts the changes."""
    return {**obj, "metadata": {name: value for name, value in obj["metadata"].items() if name not in VERSIONED}}


def author_of(client: Client, target: Target, since: Obj, until: Obj) -> str:
    """Who changed last what is edited, whoever wrote a status after that; '' when that is forgotten."""
    rows = Revision.objects.filter(
        cluster=client.entry.cluster,
        key=target.row.storage_key(target.namespace, target.name),
        revision__range=(revision_of(since), revision_of(until)),
    )
    versions = [
        (actor, unversioned(editable(target.row, without_record(orjson.loads(value or "{}")))))
        for actor, value in rows.order_by("revision").values_list("actor", "value")
        if value is not None  # it was deleted, and made anew
    ]
    authors = [actor for (_, before), (actor, after) in pairwise(versions) if before != after]
    return authors[-1] if authors else ""
