"""A transaction on the etcd of one cluster.

The leader appends each operation as an entry. `wires` delivers the members' messages until none is due, and `keyspace`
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
from core.kubernetes.etcd.impact import judge
from core.kubernetes.etcd.journal_writer import JournalWriter
from core.kubernetes.etcd.key_index import KeyIndex
from core.kubernetes.etcd.keyspace import KeySpace
from core.kubernetes.etcd.member_store import Roster
from core.kubernetes.etcd.members import Member
from core.kubernetes.etcd.mvcc import Change, Failure, Op, Outcome, Pending
from core.kubernetes.etcd.quorum_state import QuorumState
from core.kubernetes.etcd.raft import Configuration, Raft
from core.kubernetes.etcd.ticker import Ticking
from core.kubernetes.etcd.transport import Wires
from core.models import Cluster
from core.models.store import store

UNCOMMITTED_MAX = 1000  # entries; like etcd's, a leader drops proposals while too many await a quorum


class Transaction:
    """
    cluster     its row, locked; `now` is its virtual time
    watched     whether a dashboard is open, so that the members' messages are journaled
    index       the keys' versions in memory; without it, they are read from the database
    endpoint    the member that the client is connected to; empty if it finds the leader itself
    is_unreachable   whether the client reaches no member of the quorum
    """

    endpoint = ""
    is_unreachable = False

    def __init__(
        self, cluster: Cluster, now: float, roster: Roster, *, watched: bool = False, index: KeyIndex | None = None
    ) -> None:
        self.cluster = cluster
        self.now = now
        self.members = roster.load(cluster)
        self.minutes = JournalWriter(cluster, now)
        self.wires = Wires(roster, cluster, self.minutes, watched=watched)
        self._roster = roster
        self._keyspace = KeySpace(cluster, now, max(map(attrgetter("log.commit"), self.members), default=0), index)
        # Not a method: `Ticking` would then keep the transaction alive until the next garbage collection.
        self._move = partial(_move, self.wires, self._keyspace)
        self._ticking = Ticking(self.wires, self.minutes, now, self._move)
        self._reads = 0
        self._found = tuple(roster.rows)
        self._was_settled = is_settled = roster.is_settled or self._ticking.is_settled
        self._had_quorum = is_settled or has_quorum(self.members, self.wires.conditions)
        if not is_settled:
            self._ticking.catch_up()

    @property
    def revision(self) -> int:
        """The newest one that was applied."""
        return self.cluster.revision

    @property
    def changes(self) -> list[Change]:
        """All that was applied within this transaction, oldest first."""
        return self._keyspace.changes

    @property
    def is_timed(self) -> bool:
        """Whether a write can take virtual time to commit."""
        return self.wires.conditions.is_timed or has_messages(self.members)

    @property
    def log_end(self) -> tuple[int, int]:
        """The term and index of the newest entry of any member, committed or not."""
        return max((member.log.last_term, member.log.last_index) for member in self.members)

    def propose(self, ops: Sequence[Op]) -> list[Outcome]:
        """Have each op replicated as an entry of its own, and say what became of it."""
        leader, is_timed = leader_of(self.members), self.is_timed
        if not ops or leader is None or leader.raft is None or self.is_unreachable:
            return [Failure.NO_LEADER] * len(ops)
        is_full = is_timed and leader.log.last_index - leader.log.commit >= UNCOMMITTED_MAX
        if is_full or (run := leader.raft.propose(len(ops))) is None:
            return [Failure.NO_LEADER] * len(ops)
        self._keyspace.expect(run, ops)
        self._move()
        if not is_timed:
            return self._keyspace.outcomes(run)
        term, first, _ = run
        # A single member commits without a message, so only its response can wait for the disk.
        synced = leader.synced if len(leader.raft.voters) == 1 and leader.id in self.wires.conditions.fsync else 0.0
        return [
            Pending(term, index, op.key, synced, self.endpoint)
            if outcome is Failure.TIMEOUT or synced > self.now or self._awaits(self.endpoint, index)
            else outcome
            for index, (op, outcome) in enumerate(zip(ops, self._keyspace.outcomes(run), strict=True), first)
        ]

    def outcome(self, pending: Pending) -> Outcome:
        """Say what has become of an entry. As in etcd, one that was overwritten stays pending until it times out."""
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
            return working_leader(self.members, self.wires.conditions) is not None
        leader = leader_of(self.members)
        self._reads += 1
        if leader is None or leader.raft is None or not leader.raft.read_index(self._reads):
            return False
        self._move()
        return any(read.context == self._reads for read in self.wires.confirmed)

    @contextmanager
    def without_delays(self) -> Iterator[None]:
        """Commit what is pending, and then each write at once, for a caller that cannot wait. Without a working leader, or
        while messages are held, this changes nothing."""
        leader = working_leader(self.members, self.wires.conditions)
        if leader is None or leader.raft is None or self.wires.conditions.is_held:
            yield
            return
        with self.wires.undelayed():
            leader.raft.beat()
            self._move()
            yield

    def deliver(self, id: int) -> None:
        """Deliver a message in flight now. Raises ValueError."""
        self.wires.deliver(manual.find_message(self.wires, id))
        self._move()

    def drop(self, id: int) -> None:
        """Lose a message in flight. Raises ValueError."""
        self.wires.drop(manual.find_message(self.wires, id))

    def force_timeout(self, name: str) -> None:
        """Let a member's timer expire: a leader sends heartbeats, and any other starts an election. Raises ValueError."""
        manual.force_timeout(self.wires, name)
        self._move()

    def propose_empty(self, name: str) -> None:
        """Have a member that considers itself the leader append an entry without a change. Raises ValueError."""
        manual.propose_empty(self.wires, name)
        self._move()

    def transfer_leadership(self, name: str) -> bool:
        """Have the leader hand over to a member. Return whether that member leads already. Raises ValueError."""
        successor = manual.transfer_leadership(self.wires, name)
        self._move()
        return successor.leads

    def reconfigure(self, leader: Raft, wanted: Configuration) -> bool:
        """Have the group changed; whether a majority has confirmed that. `membership` says who may come and go."""
        run = leader.reconfigure(wanted)
        if run is None:
            return False
        self.wires.opened.append((run[0], run[1]))
        with self.without_delays():
            self._move()
        return leader.log.commit >= run[1] and leader.log.term(run[1]) == run[0]

    def admit(self, name: str, id: int) -> None:
        """Start a member on an empty disk, which the group does not know yet."""
        self.wires.by_id[id] = self._roster.admit(name, id)
        self.wires.load()

    def dismiss(self, member: Member) -> None:
        """Stop a member for good, whom the group does not know any more."""
        self._roster.dismiss(member)
        del self.wires.by_id[member.id]

    def compact(self, revision: int) -> None:
        """Let nobody read what was before `revision`, and the members' logs go as far. Raises CompactedError."""
        self.record(Before("cluster", {"compacted": {"compacted": self.cluster.compacted}}))
        history.compact(self.cluster, revision)
        for member in self.members:
            member.log.compact(member.log.commit)

    def forget(self, revision: int) -> None:
        """Nobody will look back to what was before `revision`, which is compacted."""
        history.forget(self.cluster, revision)

    def record(self, happening: JournalEvent) -> None:
        """Journal it; written when the transaction ends."""
        self.minutes.record(happening)

    def member(self, name: str) -> Member | None:
        """The member called so, for a fault to break or heal."""
        return next((member for member in self.members if member.name == name), None)

    def verdict(self) -> QuorumState:
        """Whether anything can be written, how much more the group bears, and the words for it."""
        return judge(self.members, self.wires.conditions)

    @property
    def wait(self) -> float | None:
        """In how many virtual seconds something happens by itself, such as an election. None: nothing does."""
        return self._ticking.wait

    @property
    def next_event(self) -> float:
        """The virtual time at which to ask for the `outcome` of a pending entry again."""
        return min([self._ticking.next_event, *(one.synced for one in self.members if one.synced > self.now)])

    def save(self) -> None:
        """Write all that the transaction changed; the last thing that is done in it."""
        if has_messages(self.members):
            latency.discard_orphans(self.wires.by_id, self.now)
        is_settled = self._ticking.is_settled
        if self._had_quorum != (is_settled or has_quorum(self.members, self.wires.conditions)):
            found = self.verdict()
            self.record(QuorumChanged(found.quorum, found.alive, found.needed, found.but))
        self._ticking.save(is_settled=is_settled)
        self._keyspace.save()
        if self.wires.opened:
            history.write_empty(self.cluster.pk, self.wires.opened, self.now)
        self.wires.flush()
        self._roster.save()
        self._roster.is_settled = is_settled
        self._note_members(is_settled=is_settled)
        self.minutes.save()
        if self.changes or self.minutes:
            store.save_counters(self.cluster)

    def _note_members(self, *, is_settled: bool) -> None:
        """Keep what cannot be worked out later: how the members were before this transaction.

        Growth needs no record, unless nothing else tells other processes that the rows have changed (`roster`).
        """
        before, after = self._found, self._roster.rows
        is_plain = is_settled and self._was_settled and (self.changes or self.minutes)
        if (is_plain and member_history.has_only_grown(before, after)) or list(before) == after:
            return
        self.record(Before(member_history.MEMBERS, member_history.noted(before, after)))


def _move(wires: Wires, keyspace: KeySpace) -> None:
    """Carry messages until nothing moves, and apply what became committed on the way."""
    wires.pump()
    logs = [member.log for member in wires.members]
    newest = max(logs, key=attrgetter("commit"))
    if newest.commit > keyspace.applied:
        keyspace.apply(newest, logs)
