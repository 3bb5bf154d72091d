"""The size of the members' database files, the space quota, and the NOSPACE alarm.

Every revision takes space until it is compacted. Compaction frees pages inside the file, and only defragmentation makes
the file smaller. A write that would take a file past its quota raises the alarm, and etcd then refuses every put until the
alarm is disarmed.

Simplified: a size is the sum of the keys and the JSON values, rounded up to pages. Writes are checked only in a cluster
that has a quota of its own or was filled, so the others pay nothing.
"""

from typing import NamedTuple

from django.db import connection

from core.journal.events import EtcdChanged
from core.kubernetes.etcd.member_store import members_of, read_rows
from core.kubernetes.etcd.members import Member
from core.kubernetes.etcd.membership import TIMED_OUT, Refused
from core.kubernetes.etcd.metadata import Metadata, key_of
from core.kubernetes.etcd.mvcc import COMPACTED
from core.kubernetes.etcd.transaction import Transaction
from core.lib.language import noted
from core.models import Cluster

DEFAULT_QUOTA = 2 << 30
PAGE = 4096
EMPTY_SIZE = 4 * PAGE
MEASURE_EVERY = 200  # revisions after which the size is stored again

FUTURE = "etcdserver: mvcc: required revision is a future revision"

BYTES = "SELECT COALESCE(SUM(LENGTH(key) + COALESCE(LENGTH(value), 0)), 0) FROM core_revision WHERE cluster_id = %s"
BYTES_AFTER = f"{BYTES} AND revision > %s"
BYTES_LIVE_AT = (
    f"{BYTES} AND value IS NOT NULL AND revision IN"
    " (SELECT MAX(revision) FROM core_revision WHERE cluster_id = %s AND revision <= %s GROUP BY key)"
)


class Size(NamedTuple):
    """The bytes of a member's database file, the part of them that is in use, and the member's quota."""

    total: int
    in_use: int
    quota: int


class Quota:
    """Checks the puts of one transaction against the members' space quotas."""

    def __init__(self, transaction: Transaction, *, raises_alarm: bool = True) -> None:
        self._section = transaction
        self._raises_alarm = raises_alarm
        self._sizes: dict[str, Size] | None = None
        self._written = 0

    def admits(self, size: int) -> bool:
        """Return whether etcd accepts a put of `size` bytes. If it does not fit, raise the alarm."""
        transaction = self._section
        if "alarms" in transaction.cluster.etcd:
            return False
        if "quotas" not in transaction.cluster.etcd:
            return True
        if self._sizes is None:
            _store_measurement(transaction)
            self._sizes = _sizes(transaction.cluster, transaction.members)
        self._written += size
        full = [
            member
            for member in transaction.members
            if member.runs and (found := self._sizes[member.name]).total + self._written > found.quota
        ]
        if full and self._raises_alarm:
            _raise_alarms(transaction, full)
        return not full


def sizes(cluster: Cluster) -> dict[str, Size]:
    """Return the size of each member's database, by member name."""
    return _sizes(cluster, members_of(read_rows(cluster.pk), cluster.seed))


def alarms(cluster: Cluster) -> list[str]:
    """Return the names of the members that have raised the NOSPACE alarm."""
    raised = cluster.etcd.get("alarms")
    return list(cluster.members.filter(node_id__in=raised).values_list("name", flat=True)) if raised else []


def fill(transaction: Transaction) -> None:
    """Simulate old revisions that fill every member's database up to its quota, and raise the alarm."""
    metadata = Metadata.parse(transaction.cluster.etcd)
    metadata.filler = None
    quotas = {key_of(member): metadata.quotas.get(key_of(member), DEFAULT_QUOTA) for member in transaction.members}
    metadata.filler = transaction.revision, max(0, min(quotas.values()) - _in_use(transaction.cluster, metadata))
    metadata.quotas, metadata.allocated = quotas, dict(quotas)
    metadata.save(transaction)
    _raise_alarms(transaction, transaction.members)


def compact(transaction: Transaction, revision: int | None = None) -> None:
    """Discard the revisions before `revision`, by default the newest. The files keep their size. Raises Refused."""
    cluster, metadata = transaction.cluster, Metadata.parse(transaction.cluster.etcd)
    revision = transaction.revision if revision is None else revision
    _check_quorum(transaction)
    # A reset compacts all revisions but leaves the simulated ones, and a full database gets no new revision to name.
    frees_filler = metadata.filler is not None and revision >= metadata.filler[0]
    if revision > transaction.revision or (revision <= cluster.compacted and not frees_filler):
        raise Refused(FUTURE if revision > transaction.revision else COMPACTED)
    before = _sizes(cluster, transaction.members)
    metadata.allocated = {key_of(member): before[member.name].total for member in transaction.members}
    metadata.filler = None if frees_filler else metadata.filler
    metadata.save(transaction)
    if revision > cluster.compacted:
        transaction.compact(revision)


def defragment(transaction: Transaction, member: Member) -> None:
    """Shrink one member's file to the pages in use. This needs no quorum. Raises Refused."""
    if not member.runs:
        raise Refused(TIMED_OUT)
    metadata = Metadata.parse(transaction.cluster.etcd)
    metadata.allocated.pop(key_of(member), None)
    metadata.save(transaction)


def disarm(transaction: Transaction) -> None:
    """Clear all alarms. The next put raises them again if a file is still too large. Raises Refused."""
    _check_quorum(transaction)
    metadata = Metadata.parse(transaction.cluster.etcd)
    metadata.alarms = []
    metadata.save(transaction)


def _check_quorum(transaction: Transaction) -> None:
    if not transaction.quorum_state().quorum:
        raise Refused(TIMED_OUT)


def _raise_alarms(transaction: Transaction, members: list[Member]) -> None:
    metadata = Metadata.parse(transaction.cluster.etcd)
    metadata.alarms = [key_of(member) for member in members]
    metadata.save(transaction)
    message = noted(
        "the database of {members} reached its space quota: etcd raised the NOSPACE alarm and refuses writes",
        members=", ".join(member.name for member in members),
    )
    transaction.record(EtcdChanged("alarm", message))


def _sizes(cluster: Cluster, members: list[Member]) -> dict[str, Size]:
    metadata = Metadata.parse(cluster.etcd)
    in_use = _in_use(cluster, metadata)
    return {
        member.name: Size(
            max(in_use, metadata.allocated.get(key_of(member), 0)),
            in_use,
            metadata.quotas.get(key_of(member), DEFAULT_QUOTA),
        )
        for member in members
    }


def _in_use(cluster: Cluster, metadata: Metadata) -> int:
    stored = _stored_bytes(cluster, metadata) + (metadata.filler[1] if metadata.filler else 0)
    return EMPTY_SIZE + -(-stored // PAGE) * PAGE


def _stored_bytes(cluster: Cluster, metadata: Metadata) -> int:
    """Return the bytes that the uncompacted revisions take, reusing the last measurement unless a compaction followed it."""
    compacted, revision, size = metadata.measured or (-1, 0, 0)
    with connection.cursor() as cursor:
        if compacted != cluster.compacted or revision > cluster.revision:
            cursor.execute(BYTES_LIVE_AT, [cluster.pk, cluster.pk, cluster.compacted])
            revision, size = cluster.compacted, cursor.fetchone()[0]
        cursor.execute(BYTES_AFTER, [cluster.pk, revision])
        return int(size + cursor.fetchone()[0])


def _store_measurement(transaction: Transaction) -> None:
    cluster, metadata = transaction.cluster, Metadata.parse(transaction.cluster.etcd)
    compacted, revision, _ = metadata.measured or (-1, 0, 0)
    if compacted != cluster.compacted or not 0 <= cluster.revision - revision < MEASURE_EVERY:
        metadata.measured = cluster.compacted, cluster.revision, _stored_bytes(cluster, metadata)
        metadata.save(transaction, undoable=False)
