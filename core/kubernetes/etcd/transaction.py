"""A transaction on the etcd of one cluster.

The leader appends each operation as an entry. `transport` delivers the members' messages until none is due, and `keyspace`
applies what a quorum has stored. `save` passes the members and the journal to the store, which commits them together
with the revisions. With slow links or disks, an entry stays `Pending` until a later transaction commits it.
"""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from functools import partial
from operator import attrgetter

from core.journal.events import Before, QuorumChanged
from core.journal.events.base import JournalEvent
from core.kubernetes.etcd import health, history, latency, manual, member_history
from core.kubernetes.etcd.connectivity import has_messages, has_quorum, leader_of, working_leader
from core.kubernetes.etcd.impact import quorum_with_caveat
from core.kubernetes.etcd.journal_writer import JournalWriter
from core.kubernetes.etcd.key_index import KeyIndex
from core.kubernetes.etcd.keyspace import KeySpace
from core.kubernetes.etcd.member_store import MemberStore
from core.kubernetes.etcd.members import Member
from core.kubernetes.etcd.mvcc import Change, Failure, Op, Outcome, Pending
from core.kubernetes.etcd.quorum_state import QuorumState
from core.kubernetes.etcd.raft import Configuration, Raft
from core.kubernetes.etcd.ticker import Ticker
from core.kubernetes.etcd.transport import Transport
from core.models import Cluster
from core.models.store import store

UNCOMMITTED_MAX = 1000  # entries; like etcd's, a leader drops proposals while too many await a quorum


class Transaction:
    """One atomic unit of work on a cluster's etcd and journal, under the cluster's lock.

    cluster     its row, locked; `now` is its virtual time
    cache       the members, kept from the previous transaction
    watched     whether a dashboard is open, so that the members' messages are journaled
    index       the keys' versions in memory; without it, they are read from the database
    endpoint    the member that the client is connected to; empty if it finds the leader itself
    is_unreachable   whether the client reaches no member of the quorum
    """

    endpoint = ""
    is_unreachable = False

    def __init__(
        self, cluster: Cluster, now: float, cache: MemberStore, *, watched: bool = False, index: KeyIndex | None = None
    ) -> None:
        self.cluster = cluster
        self.now = now
        self.members = cache.load(cluster)
        self.journal = JournalWriter(cluster, now)
        self.transport = Transport(cache, cluster, self.journal, watched=watched)
        self._member_store = cache
        self._keyspace = KeySpace(cluster, now, max(map(attrgetter("log.commit"), self.members), default=0), index)
        # Not a method: `Ticker` would then keep the transaction alive until the next garbage collection.
        self._process_ready = partial(_process_ready, self.transport, self._keyspace)
        self._ticker = Ticker(self.transport, self.journal, now, self._process_ready)
        self._reads = 0
        self._initial_rows = tuple(cache.rows)
        self._was_settled = is_settled = cache.is_settled or self._ticker.is_settled
        self._had_quorum = is_settled or has_quorum(self.members, self.transport.conditions)
        if not is_settled:
            self._ticker.catch_up()

    @property
    def revision(self) -> int:
        """The revision of the latest applied change."""
        return self.cluster.revision

    @property
    def changes(self) -> list[Change]:
        """The changes to keys that this transaction has applied, oldest first."""
        return self._keyspace.changes

    @property
    def is_timed(self) -> bool:
        """Whether a write can take virtual time to commit."""
        return self.transport.conditions.is_timed or has_messages(self.members)

    @property
    def log_end(self) -> tuple[int, int]:
        """The term and index of the newest entry of any member, committed or not."""
        return max((member.log.last_term, member.log.last_index) for member in self.members)

    def propose(self, ops: Sequence[Op]) -> list[Outcome]:
        """Propose each operation to the leader as one Raft entry, and return its change, failure or pending entry."""
        leader, is_timed = leader_of(self.members), self.is_timed
        if not ops or leader is None or leader.raft is None or self.is_unreachable:
            return [Failure.NO_LEADER] * len(ops)
        is_full = is_timed and leader.log.last_index - leader.log.commit >= UNCOMMITTED_MAX
        if is_full or (run := leader.raft.propose(len(ops))) is None:
            return [Failure.NO_LEADER] * len(ops)
        self._keyspace.add_proposals(run, ops)
        self._process_ready()
        if not is_timed:
            return self._keyspace.outcomes(run)
        term, first, _ = run
        # A single member commits without a message, so only its response can wait for the disk.
        synced = leader.synced if len(leader.raft.voters) == 1 and leader.id in self.transport.conditions.fsync else 0.0
        return [
            Pending(term, index, op.key, synced, self.endpoint)
            if outcome is Failure.TIMEOUT or synced > self.now or self._awaits(self.endpoint, index)
            else outcome
            for index, (op, outcome) in enumerate(zip(ops, self._keyspace.outcomes(run), strict=True), first)
        ]

    def outcome(self, pending: Pending) -> Outcome:
        """Return the current outcome of a pending write. As in etcd, an overwritten one stays pending until it times out."""
        log = max((member.log for member in self.members), key=lambda log: log.commit)
        if pending.index > log.commit or pending.synced > self.now or self._awaits(pending.member, pending.index):
            return pending
        change = history.applied_entry(self.cluster.pk, (pending.term, pending.index))
        if change is not None and change.key == pending.key:
            return change
        return Failure.COMPARE if log.term(pending.index) == pending.term else pending

    def _awaits(self, name: str, index: int) -> bool:
        member = self.member(name)
        return member is not None and not health.has_applied(member, self.members, index)

    def confirm_read(self) -> bool:
        """ReadIndex: whether a quorum confirms the leader, so that a read of `revision` is linearizable.

        Simplified: a read does not wait for delayed or held heartbeats. It is enough that the leader has a majority.
        """
        if self.is_unreachable:
            return False
        if self.is_timed:
            return working_leader(self.members, self.transport.conditions) is not None
        leader = leader_of(self.members)
        self._reads += 1
        if leader is None or leader.raft is None or not leader.raft.read_index(self._reads):
            return False
        self._process_ready()
        return any(read.context == self._reads for read in self.transport.confirmed)

    @contextmanager
    def without_delays(self) -> Iterator[None]:
        """Ignore slow links and disks within the block, so that pending and new writes commit at once.

        This is for a caller that cannot wait. It has no effect without a working leader, or while messages are held.
        """
        leader = working_leader(self.members, self.transport.conditions)
        if leader is None or leader.raft is None or self.transport.conditions.is_held:
            yield
            return
        with self.transport.undelayed():
            leader.raft.broadcast_heartbeat()
            self._process_ready()
            yield

    def deliver(self, id: int) -> None:
        """Deliver a message in flight now. Raises ValueError."""
        self.transport.deliver(manual.find_message(self.transport, id))
        self._process_ready()

    def drop(self, id: int) -> None:
        """Discard the Raft message in flight that has this ID. Raises ValueError."""
        self.transport.drop(manual.find_message(self.transport, id))

    def force_timeout(self, name: str) -> None:
        """Let a member's timer expire: a leader sends heartbeats, and any other starts an election. Raises ValueError."""
        manual.force_timeout(self.transport, name)
        self._process_ready()

    def propose_empty(self, name: str) -> None:
        """Have a member that considers itself the leader append an entry without a change. Raises ValueError."""
        manual.propose_empty(self.transport, name)
        self._process_ready()

    def transfer_leadership(self, name: str) -> bool:
        """Start a leadership transfer to the member `name`, and return whether the transfer has completed.

        Raises ValueError if there is no leader, or if that member cannot take over.
        """
        successor = manual.transfer_leadership(self.transport, name)
        self._process_ready()
        return successor.leads

    def reconfigure(self, leader: Raft, configuration: Configuration) -> bool:
        """Propose a membership change, and return whether it was committed. The safety checks are in `membership`."""
        run = leader.reconfigure(configuration)
        if run is None:
            return False
        self.transport.empty_entries.append((run[0], run[1]))
        with self.without_delays():
            self._process_ready()
        return leader.log.commit >= run[1] and leader.log.term(run[1]) == run[0]

    def add_member(self, name: str, id: int) -> None:
        """Create a running member with an empty disk. It joins the Raft configuration only with `reconfigure`."""
        self.transport.by_id[id] = self._member_store.add_member(name, id)
        self.transport.load()

    def remove_member(self, member: Member) -> None:
        """Delete a member and its data, without changing the Raft configuration."""
        self._member_store.remove_member(member)
        del self.transport.by_id[member.id]

    def compact(self, revision: int) -> None:
        """Compact the key history before `revision`, and each member's log up to its commit index. Raises CompactedError."""
        self.record(Before("cluster", {"compacted": {"compacted": self.cluster.compacted}}))
        history.compact(self.cluster, revision)
        for member in self.members:
            member.log.compact(member.log.commit)

    def purge(self, revision: int) -> None:
        """Delete the compacted history before `revision` from the database, so that the timeline no longer has it."""
        history.purge(self.cluster, revision)

    def record(self, event: JournalEvent) -> None:
        """Add an event to the cluster's journal. It is written when the transaction ends."""
        self.journal.record(event)

    def member(self, name: str) -> Member | None:
        """Return the etcd member with this name, or None."""
        return next((member for member in self.members if member.name == name), None)

    def quorum_state(self) -> QuorumState:
        """Return whether etcd has quorum, and how many more failures it tolerates."""
        return quorum_with_caveat(self.members, self.transport.conditions)

    @property
    def wait(self) -> float | None:
        """The virtual seconds until Raft next needs to tick, such as during an election, or None if it needs no ticks."""
        return self._ticker.wait

    @property
    def next_event(self) -> float:
        """The virtual time at which to ask for the `outcome` of a pending entry again."""
        return min([self._ticker.next_event, *(one.synced for one in self.members if one.synced > self.now)])

    def save(self) -> None:
        """Write the members, uncommitted entries and journal events to the database. This is the transaction's last step."""
        if has_messages(self.members):
            latency.discard_orphans(self.transport.by_id, self.now)
        is_settled = self._ticker.is_settled
        if self._had_quorum != (is_settled or has_quorum(self.members, self.transport.conditions)):
            found = self.quorum_state()
            self.record(QuorumChanged(found.quorum, found.alive, found.needed, found.exclusions))
        self._ticker.save(is_settled=is_settled)
        self._keyspace.save()
        if self.transport.empty_entries:
            history.write_empty(self.cluster.pk, self.transport.empty_entries, self.now)
        self.transport.flush()
        self._member_store.save()
        self._member_store.is_settled = is_settled
        self._record_members(is_settled=is_settled)
        self.journal.save()
        if self.changes or self.journal:
            store.save_counters(self.cluster)

    def _record_members(self, *, is_settled: bool) -> None:
        """Journal the members' previous rows, so that their state before this transaction can be reconstructed.

        Appended entries need no record, unless nothing else invalidates the caches of other processes (`member_store`).
        """
        before, after = self._initial_rows, self._member_store.rows
        is_plain = is_settled and self._was_settled and (self.changes or self.journal)
        if (is_plain and member_history.has_only_grown(before, after)) or list(before) == after:
            return
        self.record(Before(member_history.MEMBERS, member_history.undo_record(before, after)))


def _process_ready(transport: Transport, keyspace: KeySpace) -> None:
    """Exchange Raft messages until no more can be delivered now, and apply the newly committed entries."""
    transport.exchange_messages()
    logs = [member.log for member in transport.members]
    newest = max(logs, key=attrgetter("commit"))
    if newest.commit > keyspace.applied:
        keyspace.apply(newest, logs)
