"""The fields that a revision changed."""

import re
from collections.abc import Callable, Iterator, Sequence
from itertools import islice
from typing import Any

import orjson

from core.lib.apimachinery.clienttime import to_client_time
from core.lib.confidential import MASK
from core.lib.kube.objects import Obj
from core.lib.kube.resources import REGISTRY
from core.lib.kube.timerecord import without_record
from core.lib.kube.wellknown import LAST_APPLIED
from core.models import Cluster, Revision
from core.terminal.kubectl.field_diff import IGNORED_FIELDS
from core.web.dashboard.comparing import HEARTBEATS
from core.web.dashboard.history.objects import rows_with
from core.web.dashboard.inspect.veil import SECRETS
from core.web.dashboard.inspect.versions.blame import parts_of

FIELDS_MAX, VALUE_MAX = 60, 200
HIDDEN = MASK
SKIPPED = frozenset({*IGNORED_FIELDS, *HEARTBEATS, LAST_APPLIED, "lastTransitionTime", "lastUpdateTime"})
SHAREABLE = re.compile(
    r"status\.(?!.*(message|Path)$)|endpoints|ports|metadata\.(labels|generation|deletion|finalizers|ownerReferences)"
    r"|spec\.(replicas|m..Replicas|nodeName|unschedulable|paused|suspend|taints|selector|ports|strategy)"
    r"|spec\.(template\.spec\.)?(nodeSelector|tolerations|containers\[[^]]*\]\.(image|resources|ports))"
)
"""The fields of built-in resources whose values may leave the server. Any other field could hold a password."""

Diff = list[tuple[str, str | None, str | None]]
"""A field's path and its old and new value. A value is None if the field is absent."""


def diffs_of(
    cluster: Cluster,
    revisions: Sequence[int],
    *,
    is_shared: bool,
    offset: int = 0,
    shown: Callable[[Obj], Obj] | None = None,
) -> dict[str, Diff]:
    """Return the diff of each revision that updated an object. `offset` converts timestamps to client time.

    The values of a Secret are always hidden. With `is_shared`, so are those of all fields but `SHAREABLE`.
    `shown` filters each version.
    """
    rows = Revision.objects.filter(cluster=cluster, value__isnull=False)
    updates = list(rows_with(rows, "revision", revisions, ("revision", "prev_revision", "resource", "value")))
    previous = dict(rows_with(rows, "revision", [row[1] for row in updates], ("revision", "value")))
    diffs = {}
    for revision, replaced, resource, value in updates:
        if replaced in previous:
            old, new = (
                without_record(to_client_time(orjson.loads(each), offset)) for each in (previous[replaced], value)
            )
            if shown:
                old, new = shown(old), shown(new)
            diffs[str(revision)] = diff_of(resource, old, new, is_shared)
    return diffs


def diff_of(resource: str, old: Any, new: Any, is_shared: bool) -> Diff:
    """Return the diff of two versions of an object, with values hidden as in `diffs_of`."""
    diff: Diff = []
    for path, before, after in islice(_changed_fields(old, new, "", not is_shared or resource in REGISTRY), FIELDS_MAX):
        is_shown = resource != SECRETS and (not is_shared or bool(resource in REGISTRY and SHAREABLE.match(path)))
        diff.append((path, _text(before, is_shown), _text(after, is_shown)))
    return diff


def _changed_fields(old: Any, new: Any, path: str, opens_lists: bool) -> Iterator[tuple[str, Any, Any]]:
    """Yield single values. A path names a list item by one of its values, which only `opens_lists` allows."""
    if old == new:
        return
    before, after = (parts_of(each) if opens_lists or isinstance(each, dict) else {} for each in (old, new))
    if not before and not after:
        yield path.removeprefix("."), old, new
    for name in before | after:
        if name not in SKIPPED:
            step = name if name.startswith("[") else f".{name}"
            yield from _changed_fields(before.get(name), after.get(name), path + step, opens_lists)


def _text(value: Any, is_shown: bool) -> str | None:
    if value is None:
        return None
    if not is_shown:
        return HIDDEN
    text = value if isinstance(value, str) else orjson.dumps(value).decode()
    return text if len(text) <= VALUE_MAX else text[:VALUE_MAX] + "…"
