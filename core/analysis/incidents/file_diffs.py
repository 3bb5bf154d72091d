"""The lines that the edit of a file changed: to show them, and to undo them."""

import re
from collections.abc import Iterator
from dataclasses import replace
from difflib import SequenceMatcher
from functools import lru_cache
from itertools import zip_longest

from core.kubernetes.runtime.node_edits import is_same
from core.kubernetes.runtime.records import FileEdit
from core.linux.kernel.encoding import to_text
from core.linux.kernel.inodes import Inode

LINES_MAX = 400  # of a file that are compared, because that takes quadratic time
SETTINGS = re.compile(
    r"/etc/(kubernetes/(manifests/|[\w-]+\.conf$)|cni/|containerd/|default/|systemd/)"
    r"|/usr/lib/systemd/|/var/lib/kubelet/[\w-]+\.(yaml|env)$"
)
"""The files whose lines can be shown. Any other could be a key, a token file or an encryption configuration."""
CREDENTIAL = re.compile(
    r"""(?i)(token|secret|passw(or)?d|(_|api|access|secret)key|auth|-data|\bvalue)["']?\s*[:=]"""
    r"""|://\S+@|[a-z0-9+=]{32}|^\s*[\w+/=.]{16,}\s*$"""
)

Row = tuple[int, str | None, str | None]
"""A line's number, and its old and new text."""


@lru_cache(maxsize=64)
def changed_lines(edit: FileEdit) -> tuple[Row, ...]:
    """Return the lines that differ. They can hold credentials, so check each with `is_public`."""
    if not edit.has_content:
        return ()
    old, new = (to_text(each.data).splitlines()[:LINES_MAX] if each else [] for each in (edit.before, edit.after))
    return tuple(
        (number, *pair)
        for removed, added in _hunks(old, new)
        for number, pair in enumerate(zip_longest(old[removed], new[added]), added.start + 1)
    )


def is_public(edit: FileEdit, row: Row) -> bool:
    """Return whether both versions of a line are free of credentials."""
    return bool(SETTINGS.match(edit.path)) and not any(CREDENTIAL.search(line or "") for line in row[1:])


def changes_only_comments(edit: FileEdit) -> bool:
    """Return whether an edit leaves every setting as it was."""
    lines = [(line or "").strip() for row in changed_lines(edit) for line in row[1:]]
    return bool(lines and SETTINGS.match(edit.path)) and all(line[:1] in ("", "#") for line in lines)


def is_undone(edit: FileEdit, later: FileEdit) -> bool:
    """Return whether a later edit of the same file has restored it, or has replaced every line that `edit` wrote."""
    if edit.after is None or later.after is None:
        return True
    added = {new for _, _, new in changed_lines(edit) if new}
    is_replaced = bool(added) and added <= {old for _, old, _ in changed_lines(later)}
    return is_replaced or (later.has_content and is_same(edit.before, later.after))


def without_edit(edit: FileEdit, current: Inode | None) -> Inode | None:
    """Return a file without an edit, but with later edits of other lines."""
    if not (edit.before and edit.after and current) or is_same(current, edit.after):
        return edit.before
    old, new, lines = (each.data.splitlines(keepends=True) for each in (edit.before, edit.after, current))
    if max(len(old), len(new), len(lines)) > LINES_MAX:
        return edit.before
    blocks = SequenceMatcher(None, new, lines).get_matching_blocks()
    for removed, added in reversed(list(_hunks(old, new))):
        shifts = [each.b - each.a for each in blocks if each.a <= added.start and added.stop <= each.a + each.size]
        if not shifts:
            return edit.before
        lines[added.start + shifts[0] : added.stop + shifts[0]] = old[removed]
    return replace(edit.before, data="".join(lines))


def _hunks(old: list[str], new: list[str]) -> Iterator[tuple[slice, slice]]:
    for tag, old_start, old_end, new_start, new_end in SequenceMatcher(None, old, new).get_opcodes():
        if tag != "equal":
            yield slice(old_start, old_end), slice(new_start, new_end)
