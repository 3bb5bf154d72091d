"""The simulated peer network, like etcd's `rafthttp`. It delivers Raft messages, and journals votes and role changes.

On a healthy link, a message arrives within the transaction that sent it. If the link is cut or the receiver does not run,
the message is lost. If it takes time or is held (`latency`), it waits in the receiver's inbox for a later transaction.
"""

from collections import deque
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import replace

from core.journal.events import Committed, Dropped, RaftMessage, RoleChanged, VoteCast
from core.kubernetes.etcd import latency
from core.kubernetes.etcd.conditions import Conditions, Direction, conditions_now
from core.kubernetes.etcd.election_timers import ElectionTimer, elected, election_timers
from core.kubernetes.etcd.envelopes import Envelope
from core.kubernetes.etcd.journal_writer import JournalWriter
from core.kubernetes.etcd.member_store import MemberStore
from core.kubernetes.etcd.members import Member
from core.kubernetes.etcd.raft import Message, Raft, ReadState, Role, Type
from core.models import Cluster

JOURNALED_MAX = 24  # messages of one transaction; further ones are only counted
VOTE_RESPONSES = frozenset({Type.VOTE_RESP, Type.PRE_VOTE_RESP})
HEARTBEATS = frozenset({Type.HEARTBEAT, Type.HEARTBEAT_RESP})


class Transport:
    """Delivers Raft messages between the members during one transaction.

    confirmed       the ReadIndex requests that a majority has confirmed
    empty_entries   the (term, index) of new entries that change no key: no-ops and membership changes
    by_id           the members; a message to any other ID, such as that of a removed member, is lost
    """

    def __init__(self, cache: MemberStore, cluster: Cluster, journal: JournalWriter, *, watched: bool = False) -> None:
        self.member_store = cache
        self.members = members = cache.members
        self.by_id = {member.id: member for member in members}
        self.cluster = cluster
        self.journal = journal
        self.record = journal.record
        self.watched = watched
        self.confirmed: list[ReadState] = []
        self.empty_entries: list[tuple[int, int]] = []
        self._sent = 0
        self._losses: set[Direction] = set()  # directions in which this transaction has journaled a lost heartbeat
        self._commits: dict[str, int] = {}
        self._timers: dict[int, ElectionTimer] = {}
        if cache.conditions_at != cluster.topology:
            self.load()

    def load(self) -> None:
        """Reload the active faults from the database. Call this after you change them within a transaction."""
        self.member_store.conditions = conditions_now(self.cluster.pk, self.members)
        self.member_store.conditions_at = self.cluster.topology
        self.member_store.is_settled = False

    @property
    def conditions(self) -> Conditions:
        """The faults that affect the members."""
        return self.member_store.conditions

    @property
    def cut(self) -> frozenset[Direction]:
        """The (sender, receiver) pairs between which no message arrives."""
        return self.member_store.conditions.cut

    @contextmanager
    def undelayed(self) -> Iterator[None]:
        """Let the messages that are sent within the block arrive at once, unless they are held or cut off."""
        conditions = self.conditions
        self.member_store.conditions = replace(conditions, impaired={}, fsync={})
        try:
            yield
        finally:
            self.member_store.conditions = conditions

    # -- Delivery -----------------------------------------------------------------------------------------------------

    def tick(self, time: float) -> None:
        """Let one tick pass at every running member, up to `time`. As in etcd, a member misses ticks during an fsync."""
        self._timers = {} if self.conditions.is_timed else election_timers(self.members, time)
        for member in self.members:
            if member.runs and member.raft is not None and member.synced <= time:
                member.raft.pre_vote = self.conditions.pre_vote
                self._run_timer(member, member.raft.tick)

    def time_out(self, member: Member) -> None:
        """Let a member's election timer expire now."""
        assert member.raft is not None
        member.raft.pre_vote = self.conditions.pre_vote
        self._run_timer(member, member.raft.time_out)

    def deliver(self, envelope: Envelope) -> None:
        """Let a message in flight arrive. Its link may have been cut since it was sent."""
        receiver = self.by_id[envelope.message.receiver]
        receiver.inbox.remove(envelope)
        if receiver.raft is not None and receiver.runs and (envelope.message.sender, receiver.id) not in self.cut:
            self._step(receiver, envelope.message)

    def drop(self, envelope: Envelope) -> None:
        """Discard a message in flight without delivering it."""
        self.by_id[envelope.message.receiver].inbox.remove(envelope)

    def exchange_messages(self) -> None:
        """Send the members' outgoing messages, and deliver those without a delay, until no member has more to send."""
        queue: deque[Message] = deque()
        for member in self.members:
            self._handle_ready(member, queue)
        while queue:
            message = queue.popleft()
            receiver = self.by_id[message.receiver]
            self._step(receiver, message)
            self._handle_ready(receiver, queue)
        self._timers = {}

    def _handle_ready(self, member: Member, queue: deque[Message]) -> None:
        """Process a member's Raft `Ready`: simulate its fsync, and send its messages. Undelayed ones go into `queue`.

        Nothing is persisted here, because the member's row is written when the transaction commits.
        """
        ready = member.raft.ready() if member.raft else None
        if ready is None:
            return
        if ready.reads:
            self.confirmed += ready.reads
        conditions = self.member_store.conditions
        if ready.must_sync and member.id in conditions.fsync:
            latency.start_fsync(member, conditions.fsync[member.id], self.journal.time)
        if ready.committed and member.id in conditions.fsync:
            first, last = ready.committed
            member.fsyncs = member.fsyncs.with_slow(last - first + 1, conditions.fsync[member.id])
        is_timed = conditions.is_timed
        for message in ready.messages:
            if (receiver := self.by_id.get(message.receiver)) is None:
                continue
            if message.type in VOTE_RESPONSES:
                is_pre = message.type is Type.PRE_VOTE_RESP
                self.record(VoteCast(member.name, receiver.name, message.term, granted=not message.reject, pre=is_pre))
            arrives = member.runs and receiver.runs and (member.id, receiver.id) not in conditions.cut
            if arrives and is_timed:
                arrives = self._send_delayed(message, queue)
            elif arrives:
                queue.append(message)
            if self.watched and not (conditions.needs_heartbeats and self._is_routine(message, arrives=arrives)):
                self._record_message(message, is_lost=not arrives)
        if self.watched and ready.committed:
            self._commits[member.name] = ready.committed[1]

    def _send_delayed(self, message: Message, queue: deque[Message]) -> bool:
        """Send a message over a link that may delay or lose it. Return False if it is lost."""
        time = self.journal.time
        envelope = latency.schedule(message, self.by_id, self.conditions, time)
        if envelope is None:
            return False
        if envelope.due > time or self.conditions.is_held:
            self.by_id[message.receiver].inbox.append(envelope)
        else:
            queue.append(message)
        return True

    def _is_routine(self, message: Message, *, arrives: bool) -> bool:
        """Return whether a message is a heartbeat to leave out of the journal.

        Heartbeats continue for as long as a fault lasts, so a transaction journals only the first that each link loses.
        """
        if message.type not in HEARTBEATS or self.conditions.is_held:
            return False
        if arrives or (message.sender, message.receiver) in self._losses:
            return True
        self._losses.add((message.sender, message.receiver))
        return False

    # -- Journal ------------------------------------------------------------------------------------------------------

    def _step(self, member: Member, message: Message) -> None:
        """Give a member a message, and journal a change of its role or its leader."""
        raft = member.raft
        assert raft is not None
        role, leader = raft.role, raft.leader
        raft.step(message)
        if raft.role is not role or raft.leader != leader:
            self._record_role(member, raft, role)

    def _run_timer(self, member: Member, action: Callable[[], None]) -> None:
        """Call `action`, which ticks or expires a member's timer, and journal any change of the member's role or leader."""
        raft = member.raft
        assert raft is not None
        role, leader = raft.role, raft.leader
        action()
        if raft.role is not role or raft.leader != leader:
            self._record_role(member, raft, role)

    def _record_role(self, member: Member, raft: Raft, before: Role) -> None:
        is_elected = raft.role is Role.LEADER and before is not Role.LEADER
        if is_elected:
            self.empty_entries.append((raft.term, raft.log.last_index))
        if raft.leader:
            member.leader_changes += 1
        leader = self.by_id[raft.leader].name if raft.leader in self.by_id else None
        self.record(RoleChanged(member.name, raft.role, raft.term, leader))
        if is_elected:
            self.record(elected(member, self.by_id, self._timers, self.cut, self.journal.time))

    def flush(self) -> None:
        """Journal each member's new commit index, and the number of messages left out. Call this once per transaction."""
        if not self.watched:
            return
        if self._sent > JOURNALED_MAX:
            self.record(Dropped(RaftMessage.kind, self._sent - JOURNALED_MAX))
        for member in self.members:
            if commit := self._commits.get(member.name):
                data = {"member": member.name, "commit": commit, "term": member.raft.term if member.raft else 0}
                self.journal.record_packed(Committed.kind, data)

    def _record_message(self, message: Message, *, is_lost: bool) -> None:
        self._sent += 1
        if self._sent > JOURNALED_MAX:
            return
        data = {
            "type": message.type,
            "from": self.by_id[message.sender].name,
            "to": self.by_id[message.receiver].name,
            "term": message.term,
            "index": message.index,
            "log_term": message.log_term,
            "entries": sum(last - first + 1 for _, first, last in message.entries) if message.entries else 0,
            "commit": message.commit,
            "reject": message.reject,
            "lost": is_lost,
        }
        self.journal.record_packed(RaftMessage.kind, data)
