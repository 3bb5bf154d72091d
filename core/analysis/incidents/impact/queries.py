"""Reads the rows that `core.analysis.incidents.impact` needs to compute the impact of a fault."""

from collections import defaultdict
from collections.abc import Collection, Iterable

import orjson

from core.analysis.incidents.impact import EVENT_TYPES, RESOURCES, Impact, Records, Write, measure
from core.journal.events import Before, ComponentChanged, Intervened
from core.journal.reading import since
from core.journal.traffic import counted_between, counts_in
from core.kubernetes.apiserver.store.watchcache import place_of
from core.lib.kube.controlplane import with_static_pods
from core.lib.kube.objects import Key, Obj
from core.lib.kube.wellknown import NODE_LEASES
from core.lib.language import noted
from core.models import ChaosExperiment, Cluster, Fault, JournalEntry, Revision, State, cut_among
from core.simulator.engine.history.past import Then, status_then, values_at
from core.simulator.engine.lifecycle.status import Status, etcd_status, holds

SPAN_MAX = 3600.0  # virtual seconds after a fault that are looked at
WRITES_MAX = 20_000
HEARTBEATS = f"/registry/leases/{NODE_LEASES}/"
MOMENT = 1e-6  # seconds


class NotKept(LookupError):
    """The fault does not exist, or its history is no longer retained."""


def impact_of(cluster: Cluster, seq: int, until: float, hidden: Collection[str] = ()) -> Impact:
    """Return the impact of the fault in journal entry `seq`, up to the virtual time `until`. Raises NotKept."""
    return measure(read_span(cluster, seq, until, hidden))


def read_span(cluster: Cluster, seq: int, until: float, hidden: Collection[str] = ()) -> Records:
    """Read what the cluster recorded since the fault. Raises NotKept, also if its target is in `hidden` or a blind
    drill.
    """
    fault = JournalEntry.objects.filter(cluster=cluster, seq=seq, kind=Intervened.kind).first()
    if (
        fault is None
        or fault.revision < cluster.forgotten
        or fault.data["target"] in (*hidden, *ChaosExperiment.hidden(cluster.pk))
    ):
        raise NotKept(
            noted(
                "no fault was found at journal entry {seq}: the entry is too old or is not a fault",
                seq=seq,
            )
        )
    until = min(until, fault.time + SPAN_MAX)
    first = first_entry(fault)
    entries = [one for one in since(cluster.pk, fault.time, until, EVENT_TYPES, WRITES_MAX) if one.seq >= first]
    before = status_then(cluster, Then(fault.time - MOMENT, fault.revision, first - 1))
    parts = [*before["components"], *before["etcd"]["members"]]
    written = Revision.objects.filter(cluster=cluster, revision__gt=fault.revision, time__lte=until)
    found = written.order_by("revision").values_list("revision", "term", "index")[:WRITES_MAX]
    return Records(
        fault=next(one for one in entries if one.seq == seq),
        until=until,
        objects=objects_at(cluster, fault.revision),
        writes=list(writes(cluster, fault.revision, until)),
        entries=entries,
        down=frozenset(row["name"] for row in parts if row["state"] != State.RUNNING),
        cuts=cut_among(before["faults"]),
        members=tuple(one["name"] for one in before["etcd"]["members"] if one["votes"]),
        needed=before["etcd"]["needed"],
        leader=before["etcd"]["leader"] or "",
        changes=len(found),
        lost=tuple(lost(found, etcd_status(cluster))),
        counts=counts_in(counted_between(cluster.pk, fault.time, until), fault.time, until),
        faults=list(Fault.objects.filter(cluster=cluster, since__lte=until).exclude(healed__lt=fault.time)),
    )


def first_entry(fault: JournalEntry) -> int:
    """Where the journal begins to tell of it: what it turned stands before it, with a note of how that was."""
    first = fault.seq
    rows = JournalEntry.objects.filter(cluster_id=fault.cluster_id, seq__lt=fault.seq).order_by("-seq")
    targets = with_static_pods(fault.data["target"])
    for kind, data in rows.values_list("kind", "data")[: 2 * len(targets) + 1]:
        is_of_it = data["target"] in targets if kind == ComponentChanged.kind else kind == Before.kind
        if not is_of_it or data.get("table", "component") != "component":
            break
        first -= 1
    return first


def objects_at(cluster: Cluster, revision: int) -> dict[str, dict[Key, Obj]]:
    """Return the objects that an impact depends on, as they were at `revision`."""
    found: dict[str, dict[Key, Obj]] = defaultdict(dict)
    for path, value in values_at(cluster, revision, _counts).items():
        resource, key = place_of(path)
        found[resource][key] = orjson.loads(value)
    return found


def writes(cluster: Cluster, revision: int, until: float) -> Iterable[Write]:
    """The changes of objects that count, after `revision`."""
    rows = Revision.objects.filter(cluster=cluster, revision__gt=revision, time__lte=until, resource__in=RESOURCES)
    found = rows.exclude(key__startswith=HEARTBEATS).order_by("revision")
    for time, path, actor, value in found.values_list("time", "key", "actor", "value")[:WRITES_MAX]:
        yield Write(time, *place_of(path), actor, None if value is None else orjson.loads(value))


def _counts(path: str) -> bool:
    return not path.startswith(HEARTBEATS) and place_of(path)[0] in RESOURCES


def lost(written: Iterable[tuple[int | None, int, int]], etcd: Status) -> Iterable[int]:
    """The revisions that were acknowledged and that are in no log that counts: the leader's, and while there is none
    that of any member, running or not."""
    logs = [one for one in etcd["members"] if one["name"] == etcd["leader"]] or etcd["members"]
    for revision, term, index in written:
        if revision is not None and not any(holds(one, index, term) for one in logs):
            yield revision
