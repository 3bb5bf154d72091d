"""Advances Raft's logical clock to the cluster's virtual time, and skips the ticks that would change nothing.

In a *settled* cluster, every reachable member follows the leader and has its log, so heartbeats are not simulated. After
a fault, each transaction runs the ticks that are due since the previous one, until the cluster settles again or *stalls*
for lack of a quorum. Delayed messages arrive between the ticks, each at its own time. While a user holds the messages,
the timers stand still.
"""

from collections.abc import Callable

from core.kubernetes.etcd import latency
from core.kubernetes.etcd.connectivity import TICK, has_messages, has_quorum, is_in_sync, is_settled, leader_of
from core.kubernetes.etcd.journal_writer import JournalWriter
from core.kubernetes.etcd.transport import HEARTBEATS, Transport

CATCH_UP_MAX = 100  # ticks in one transaction; an election needs about twenty
FIRST_ELECTION_MAX = 200  # ticks
IDLE_INTERVAL = 1.0  # virtual seconds between transactions while members only send heartbeats or fail to elect
MIN_INTERVAL = 0.001  # virtual seconds


class Ticker:
    """Runs the Raft ticks and message deliveries that are due in one transaction.

    `process_ready` sends the members' outgoing messages, and applies the entries that they commit.
    """

    def __init__(
        self, transport: Transport, journal: JournalWriter, now: float, process_ready: Callable[[], None]
    ) -> None:
        self.transport = transport
        self.members = transport.members
        self.journal = journal
        self.now = now
        self._process_ready = process_ready

    @property
    def is_settled(self) -> bool:
        """Whether ticks can be skipped because the members are in sync, and no message or fault can change that."""
        return is_settled(self.members, self.transport.conditions)

    @property
    def is_stalled(self) -> bool:
        """Whether ticks can be skipped until a fault is healed: there is no quorum, and no leader is left to step down."""
        conditions = self.transport.conditions
        if conditions.needs_heartbeats or not conditions.pre_vote or has_messages(self.members):
            return not any(member.runs for member in self.members)
        return not has_quorum(self.members, conditions) and leader_of(self.members) is None

    @property
    def wait(self) -> float | None:
        """The virtual seconds until Raft next needs to tick, or None if only a fault or a user can change anything."""
        conditions = self.transport.conditions
        if conditions.is_held or self.is_settled or self.is_stalled:
            return None
        if conditions.pre_vote and not conditions.needs_heartbeats:
            return TICK
        leader = leader_of(self.members)
        is_idle = leader is not None and leader.log.commit == leader.log.last_index and not self._next_arrivals()
        if is_idle and (conditions.is_timed or is_in_sync(self.members, conditions.cut)):
            return IDLE_INTERVAL
        return TICK if leader is not None or has_quorum(self.members, conditions) else IDLE_INTERVAL

    @property
    def next_event(self) -> float:
        """The earliest virtual time at which an uncommitted entry can make progress without a user."""
        latest = self.now + (IDLE_INTERVAL if self.transport.conditions.is_held else TICK)
        return max(min([latest, *self._next_arrivals()]), self.now + MIN_INTERVAL)

    def catch_up(self) -> None:
        """Run the ticks that are due since the previous transaction. A new cluster elects its first leader at once."""
        if self.transport.conditions.is_held:
            return
        if self.members and all(member.hard_state.term == 0 and member.raft for member in self.members):
            self._run_ticks([self.now] * FIRST_ELECTION_MAX, self.now)
            return
        since = max((member.ticked for member in self.members if member.ticked is not None), default=self.now)
        due = int((self.now - since) / TICK + 1e-6)
        self._run_ticks([min(self.now, since + (step + 1) * TICK) for step in range(min(due, CATCH_UP_MAX))], since)
        self._set_ticked(self.now if due > CATCH_UP_MAX else since + due * TICK)

    def save(self, *, is_settled: bool) -> None:
        """Record in each member the time from which its ticks are due, or clear that time if no ticks are needed."""
        if is_settled or self.transport.conditions.is_held:
            for member in self.members:
                member.ticked = member.heard = None
            return
        for member in self.members:
            if member.raft is not None and member.ticked is None:  # it was unsettled, or started, in this transaction
                member.ticked = member.heard = self.now

    def _run_ticks(self, times: list[float], since: float) -> None:
        """Tick the members at each of `times`, and deliver messages in between. Stop once ticks change nothing."""
        self.journal.time = min(since, self.now)
        for time in times:
            self._deliver(time)
            if self.is_settled or self.is_stalled:
                break
            self.journal.time = time
            self.transport.tick(time)
            self._process_ready()
            self._record_leader_contact()
        self._deliver(self.now)
        self.journal.time = self.now

    def _deliver(self, until: float) -> None:
        """Deliver the messages that are due by `until`, and those that they cause, in the order of their arrival."""
        while due := [envelope for envelope in latency.in_flight(self.transport.by_id) if envelope.due <= until]:
            envelope = min(due, key=lambda envelope: (envelope.due, envelope.id))
            self.journal.time = max(self.journal.time, envelope.due)
            self.transport.deliver(envelope)
            self._process_ready()
            self._record_leader_contact()

    def _next_arrivals(self) -> list[float]:
        """Return the arrival times of the messages in flight, except heartbeats. Empty while a user holds the messages."""
        if self.transport.conditions.is_held:
            return []
        return [one.due for one in latency.in_flight(self.transport.by_id) if one.message.type not in HEARTBEATS]

    def _record_leader_contact(self) -> None:
        for member in self.members:
            if member.is_led:
                member.heard = self.journal.time

    def _set_ticked(self, time: float) -> None:
        for member in self.members:
            if member.raft is not None:
                member.ticked = time
