"""Replaces the etcd cluster with a new one that holds the keys of a snapshot.

A real restore starts again at the snapshot's revision and at term 1. Here revisions, terms and log indexes never decrease
(decision 15), so the timeline and forks keep working: the differences become the first entries of the new cluster's log,
and everything before them is compacted, which makes every watcher list again.
"""

from collections.abc import Mapping

import orjson
from django.db.models import Max

from core.journal.actors import ETCD_RESTORE
from core.kubernetes.etcd import history
from core.kubernetes.etcd.keyspace import KeySpace
from core.kubernetes.etcd.members import MEMBERS_MAX
from core.kubernetes.etcd.membership import heal_faults
from core.kubernetes.etcd.metadata import Generation, Identity, Metadata, key_of
from core.kubernetes.etcd.mvcc import Op
from core.kubernetes.etcd.raft import Configuration, Log
from core.kubernetes.etcd.transaction import Transaction
from core.lib.kube.resources import resource_of_key
from core.models import Cluster, ClusterObject, Revision, State

ACTOR = ETCD_RESTORE
EARLIER_MAX = 4  # replaced clusters whose data directories can still be started


def current_values(cluster: Cluster) -> dict[str, bytes]:
    """Return every key and its value."""
    rows = ClusterObject.objects.filter(cluster=cluster).values_list("key", "value")
    return {key: value.encode() for key, value in rows}


def values_at(cluster: Cluster, revision: int) -> dict[str, bytes]:
    """Return every key and its value at a past revision, which must not be purged yet (`Cluster.forgotten`)."""
    newest = [found for _, found in history.newest_versions(cluster.pk, revision)]
    return {key: value for key, _, value in history.values_of(cluster.pk, newest)}


def restore(
    transaction: Transaction, values: Mapping[str, bytes], members: Mapping[str, Identity], new: Metadata
) -> None:
    """Restore a snapshot: replace the keys with `values`, and the members with stopped `members`, keyed by name.

    `new` has the ID, generation and snapshot of the new cluster. The caller has validated the values.
    """
    old = Metadata.parse(transaction.cluster.etcd)
    identities = {member.name: old.identity(member) for member in transaction.members}
    earlier = [*old.earlier, Generation(old.generation, old.cluster_id, transaction.revision, identities)]
    new.earlier = [each for each in earlier if each.number != new.generation][-EARLIER_MAX:]
    log = _write_differences(transaction, values)
    _replace_members(transaction, sorted(members), log)
    new.members = {key_of(member): members[member.name] for member in transaction.members}
    new.save(transaction)
    if transaction.revision > transaction.cluster.compacted:
        transaction.compact(transaction.revision)


def _write_differences(transaction: Transaction, values: Mapping[str, bytes]) -> Log:
    """Apply the changes that lead to `values` as entries of a new term, and return the log that holds them."""
    cluster, current = transaction.cluster, current_values(transaction.cluster)
    ops: list[Op] = []
    for key in sorted(current.keys() | values.keys()):
        if current.get(key) != values.get(key):
            before, after = (_put(key, side[key]) if key in side else None for side in (current, values))
            if before is not None and (after is None or after.uid != before.uid):
                before.value = None
                ops.append(before)
            if after is not None:
                ops.append(after)
    written = Revision.objects.filter(cluster=cluster).aggregate(index=Max("index"), term=Max("term"))
    index = max(written["index"] or 0, *(member.log.last_index for member in transaction.members))
    term = 1 + max(written["term"] or 0, *(member.hard_state.term for member in transaction.members))
    history.delete_unapplied(cluster.pk, index)
    log = Log(snapshot_index=index, snapshot_term=term)
    if ops:
        keyspace = KeySpace(cluster, transaction.now, index)
        keyspace.add_proposals(log.append(term, len(ops)), ops)
        log.commit = log.last_index
        keyspace.apply(log, [log])
    return log


def _put(key: str, value: bytes) -> Op:
    meta = orjson.loads(value)["metadata"]
    return Op(key, value, None, resource_of_key(key).name, meta.get("namespace", ""), meta["name"], meta["uid"], ACTOR)


def _replace_members(transaction: Transaction, names: list[str], log: Log) -> None:
    cluster = transaction.cluster
    heal_faults(transaction, [member.name for member in transaction.members if member.name not in names])
    for member in list(transaction.members):
        transaction.remove_member(member)
    ids = tuple(range(MEMBERS_MAX + 1 + cluster.topology, MEMBERS_MAX + 1 + cluster.topology + len(names)))
    voters = [(log.last_index, Configuration(ids))]
    for name, id in zip(names, ids, strict=True):
        transaction.add_member(name, id)
        member = transaction.members[-1]
        member.set_state(State.STOPPED)
        member.restore(Log(snapshot_index=log.last_index, snapshot_term=log.last_term, configurations=voters))
    cluster.topology += len(names)
    Cluster.objects.filter(pk=cluster.pk).update(topology=cluster.topology)
    transaction.transport.load()
