"""etcd's requests that read keys: get, watch and snapshot.

Keys are compared in Python, because a database's collation need not sort them by their bytes.
"""

from operator import itemgetter
from typing import Any

from django.db.models import Max, QuerySet
from django.db.models.functions import Length

from core.journal.events import EtcdChanged
from core.kubernetes.etcd import values_of
from core.kubernetes.etcd.membership import Refused
from core.kubernetes.etcd.mvcc import COMPACTED
from core.kubernetes.etcd.space import FUTURE
from core.lib.language import noted
from core.linux.kernel.encoding import from_bytes
from core.linux.kernel.limits import BYTES_PER_UNIT, CONTENT_MAX
from core.linux.programs.etcdctl import snapshot_file
from core.models import Revision
from core.simulator.engine.host_calls.etcd_operations import Response, Serving

RESPONSE_MAX = 2 << 20  # bytes of keys and values
EVENTS_MAX = 200  # revisions that one call of a watch looks at
FIELDS = ("key", "create_revision", "revision", "version")

KeyValue = dict[str, Any]


def get(
    serving: Serving,
    *,
    start: str,
    end: str,
    revision: int,
    limit: int,
    keys_only: bool,
    serializable: bool,
    sort_by: str,
    descending: bool,
) -> Response:
    """Return the keys from `start` to before `end` at a revision, by default the member's newest."""
    if not serializable:
        serving.need_quorum()
    newest = serving.revision
    if revision > newest or 0 < revision < serving.transaction.cluster.compacted:
        raise Refused(FUTURE if revision > newest else COMPACTED)
    found = _live_at(serving, revision if revision > 0 else newest, start if end.startswith(start) else "")
    kvs = sorted((kv for kv in found if start <= kv["key"] < end), key=itemgetter(sort_by, "key"), reverse=descending)
    count, kvs = len(kvs), kvs[:limit] if limit > 0 else kvs
    if sum(len(kv["key"]) + kv.pop("size") * (not keys_only) for kv in kvs) > RESPONSE_MAX:
        refusal = f"a response of more than {RESPONSE_MAX >> 20} MiB (use --keys-only or --limit)"
        return {"refusal": refusal, "work": len(found)}
    _add_values(serving, [] if keys_only else kvs)
    return {"header": serving.header(), "kvs": kvs, "count": count, "work": len(found)}


def watch(serving: Serving, *, start: str, end: str, revision: int, previous: bool) -> Response:
    """Return some changes from `revision` on, each with the previous value if asked for, and the `next` revision."""
    header, cluster = serving.header(), serving.transaction.cluster
    first = revision if revision > 0 else header["revision"] + 1
    if first < cluster.compacted:
        raise Refused(COMPACTED)
    last = min(header["revision"], first + EVENTS_MAX - 1)
    events, size = [], 0
    for kv in _key_values(Revision.objects.filter(cluster=cluster, revision__range=(first, last)), "prev_revision"):
        if size > RESPONSE_MAX // 4:
            last = kv["mod_revision"] - 1
            break
        replaced = kv.pop("prev_revision")
        if start <= kv["key"] < end:
            older = _key_values(Revision.objects.filter(cluster=cluster, revision=replaced)) if previous else []
            size += sum(each.pop("size") for each in (kv, *older))
            events.append((kv if kv["version"] else kv | {"create_revision": 0}, older[0] if older else None))
    _add_values(serving, [kv for event in events for kv in event if kv])
    return {"header": header, "events": events, "next": max(first, last + 1)}


def snapshot(serving: Serving) -> Response:
    """Return the content of a snapshot file with the member's keys."""
    revision = serving.revision
    response = encode_snapshot(serving, revision)
    if "data" in response:
        message = noted(
            "{member} sent a snapshot of revision {revision}", member=serving.member.name, revision=revision
        )
        serving.transaction.record(EtcdChanged("snapshot save", message, serving.by))
    return response


def encode_snapshot(serving: Serving, revision: int) -> Response:
    """Return the `data` of a snapshot file with the keys at a revision, or a `refusal`."""
    kvs = _live_at(serving, revision, "")
    if (size := sum(len(kv["key"]) + kv["size"] + 2 for kv in kvs)) <= snapshot_file.CONTENT_MAX:
        _add_values(serving, kvs)
        data = snapshot_file.encode(snapshot_file.Snapshot(revision, {kv["key"]: kv["value"] for kv in kvs}))
        if 0 < len(data) < CONTENT_MAX:
            return {"data": from_bytes(data), "work": size // BYTES_PER_UNIT * 4}
    limits = f"{snapshot_file.CONTENT_MAX >> 20} MiB of objects, or {CONTENT_MAX >> 20} MiB after compression"
    return {"refusal": f"a snapshot of more than {limits},", "work": snapshot_file.CONTENT_MAX // BYTES_PER_UNIT}


def _live_at(serving: Serving, revision: int, prefix: str) -> list[KeyValue]:
    """Return the keys at a revision, with the sizes of their values. Some may lack the prefix."""
    rows = Revision.objects.filter(cluster=serving.transaction.cluster)
    matching = rows.filter(key__startswith=prefix) if prefix.isascii() and prefix.isprintable() else rows
    newest = matching.filter(revision__lte=revision).values("key").annotate(newest=Max("revision")).values("newest")
    return _key_values(rows.filter(revision__in=newest, version__gt=0))


def _key_values(rows: QuerySet[Revision], *more: str) -> list[KeyValue]:
    found = rows.annotate(size=Length("value")).order_by("revision").values_list(*FIELDS, "size", *more)
    return [
        {
            "key": key,
            "create_revision": created,
            "mod_revision": revision,
            "version": version,
            "value": "",
            "size": size or 0,
        }
        | dict(zip(more, rest, strict=True))
        for key, created, revision, version, size, *rest in found
    ]


def _add_values(serving: Serving, kvs: list[KeyValue]) -> None:
    revisions = [kv["mod_revision"] for kv in kvs]
    values = {revision: value for _, revision, value in values_of(serving.transaction.cluster.pk, revisions)}
    for kv in kvs:
        kv["value"] = values.get(kv["mod_revision"], b"").decode()
