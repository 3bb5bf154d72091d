"""Finds misspelled kinds and fields in `changes`, which would allow or forbid nothing. Pure."""

from collections.abc import Collection, Iterable, Iterator

from core.lib.kube.customresources import CustomResource
from core.lib.kube.resources import Resource
from core.teaching.drills.changes import machines
from core.teaching.drills.changes.entries import Entry
from core.teaching.drills.changes.snapshot import DELETION
from core.teaching.drills.kept_fields import is_in_schema

METADATA = ("metadata", "labels", "annotations", "finalizers", "ownerReferences", DELETION)


def entry_errors(
    entries: Iterable[Entry], resources: Iterable[Resource], other_kinds: Collection[str]
) -> Iterator[str]:
    """Yield the errors. Only the first part of a field is checked, and only for a built-in kind."""
    rows = {row.kind.lower(): row for row in resources if not row.stored_as}
    known = {*rows, *map(str.lower, (*other_kinds, *machines.KINDS))}
    for entry in entries:
        kind = entry.target.partition("/")[0]
        if "*" not in kind and kind not in known:
            yield f"'changes' names the unknown kind {kind!r}; use the singular, such as `deployment`"
        if kind not in rows or isinstance(row := rows[kind], CustomResource):
            continue
        for field in (pattern.partition(".")[0] for pattern, _ in entry.patterns):
            if not ("*" in field or field in (row.kind, *METADATA) or is_in_schema(row, field)):
                yield f"'changes' names the unknown field {field!r} of {entry.target}"
