"""An etcd member, and the conversion between its database row and its Raft state machine.

The row holds both the member's simulated disk and its volatile state, and is written when a transaction commits. So a
member loses its volatile state only when a fault kills it, and not when a process of the simulator crashes.
"""

from collections.abc import Iterable
from functools import lru_cache
from typing import Any

import orjson

from core.kubernetes.etcd.envelopes import Envelope
from core.kubernetes.etcd.fsyncs import NO_FSYNCS, Fsyncs
from core.kubernetes.etcd.raft import (
    Configuration,
    ConfigurationEntry,
    HardState,
    Log,
    Memory,
    Progress,
    ProgressState,
    Raft,
    Role,
    Timers,
)
from core.models import Cluster, EtcdMember, State

Row = tuple[Any, ...]

DISK = 'term, vote, "commit", snapshot_index, snapshot_term, runs, configurations, blank'
COLUMNS = f"id, name, node_id, state, {DISK}, memory"
PK, NODE_ID, STATE, COMMIT, RUNS, MEMORY = map(
    COLUMNS.split(", ").index, ("id", "node_id", "state", '"commit"', "runs", "memory")
)

MEMBERS_MAX = 7  # each additional member makes every write slower
CONFIGURATIONS_CACHED = 64  # most clusters never change their members, and share one
SNAPSHOT_COUNT = 10_000  # entries after which a member compacts its log
SNAPSHOT_CATCH_UP_ENTRIES = 5_000  # entries kept for slow followers; both are etcd's defaults


class Member:
    """One etcd member, loaded from a database row in the order of COLUMNS. `raft` is None while it is stopped.

    runs     whether it takes part: it is neither stopped nor paused
    ticked   virtual seconds up to which its Raft has seen time pass; None while that makes no difference
    heard    virtual seconds at which it last heard a leader; None while it goes on hearing one
    inbox    the messages in flight to it, oldest first
    synced   virtual seconds at which its last slow fsync ends
    numbered the highest message ID that it knows of
    leader_changes   how often it has seen a new leader since it started
    """

    def __init__(self, row: Row, seed: str) -> None:
        self.pk, self.name, self.id, self.state, term, vote, commit, snapshot_index, snapshot_term, runs = row[:10]
        configurations, blank, memory = row[10:]
        self.seed = seed
        self.runs: bool = self.state == State.RUNNING
        self.log = Log(
            orjson.loads(runs),
            snapshot_index=snapshot_index,
            snapshot_term=snapshot_term,
            commit=commit,
            configurations=_parse_configurations(configurations),
        )
        self._disk = HardState(term, vote, self.log.commit, bool(blank))
        self.raft: Raft | None = None
        self.ticked: float | None = None
        self.heard: float | None = None
        self.inbox: list[Envelope] = []
        self.synced = 0.0
        self.numbered = 0
        self.leader_changes = 0
        self.fsyncs = NO_FSYNCS
        if self.state != State.STOPPED:
            stored = orjson.loads(memory)
            self.start(_decode_memory(stored) if stored else None)
            self.ticked, self.heard = stored.get("ticked"), stored.get("heard")
            self.inbox = [Envelope.restored(stored) for stored in stored.get("inbox", ())]
            self.synced, self.numbered = stored.get("synced", 0.0), stored.get("numbered", 0)
            self.leader_changes = stored.get("leader_changes", 0)
            if "fsyncs" in stored:
                self.fsyncs = Fsyncs(*stored["fsyncs"])

    @property
    def hard_state(self) -> HardState:
        """The member's persistent Raft state: its term, vote and commit index, and whether its disk was wiped."""
        return self.raft.hard_state if self.raft is not None else self._disk

    @property
    def leads(self) -> bool:
        """Whether the member considers itself the leader, even if it is paused or has been replaced."""
        return self.raft is not None and self.raft.role is Role.LEADER

    @property
    def is_established(self) -> bool:
        """Whether the member is a leader that has committed an entry of its own term."""
        return self.leads and self.log.term(self.log.commit) == self.hard_state.term

    @property
    def is_led(self) -> bool:
        """Whether the member is the leader, or has received a message from the leader since the last tick."""
        return self.raft is not None and (self.leads or (self.raft.leader != 0 and self.raft.election_elapsed == 0))

    def set_state(self, state: State) -> None:
        """Kill, start, pause or resume the member so that it is in `state`."""
        if state == State.STOPPED:
            self.kill()
        elif self.raft is None:
            self.start()
            self.fsyncs = Fsyncs(self.log.commit)
        self.state, self.runs = state, state == State.RUNNING

    def start(self, memory: Memory | None = None) -> None:
        """Create the member's Raft state machine from its disk. With `memory`, also restore its role and timers."""
        term, vote, _, blank = self._disk
        self.raft = Raft(self.id, (), seed=self.seed, log=self.log, term=term, vote=vote, blank=blank, memory=memory)

    def kill(self) -> None:
        """Simulate a crash: discard the member's volatile state and incoming messages, and keep its disk."""
        self._disk = self.hard_state
        self.raft = None
        self.ticked = self.heard = None
        self.inbox, self.synced, self.leader_changes = [], 0.0, 0

    def wipe(self) -> None:
        """Replace the member's disk with an empty one.

        The term and vote are kept, so that it cannot vote twice in a term. A real replacement gets a new member ID
        instead.
        """
        self.log = Log()
        self._disk = HardState(self._disk.term, self._disk.vote, 0, True)

    def restore(self, log: Log) -> None:
        """Give a stopped member the data directory of a restored snapshot."""
        self.log = log
        self._disk = HardState(log.last_term, 0, log.commit, False)

    def refresh_log(self, before: Row, row: Row) -> bool:
        """Update this cached member with the log entries that another process stored, and return whether that worked.

        The rows may differ only in `commit`, `runs` and `memory`. If the volatile state differs, as a leader's does,
        this returns False and you must rebuild the member.
        """
        log = self.log
        if self.raft is None or row[MEMORY] != before[MEMORY] or row[COMMIT] < log.commit or log.is_changing:
            return False
        log.runs, log.commit = [(term, first, last) for term, first, last in orjson.loads(row[RUNS])], row[COMMIT]
        self.raft.ready()  # the other process has already handled this Ready
        return True

    def take_snapshot(self) -> None:
        """Compact the log once it exceeds SNAPSHOT_COUNT committed entries, keeping the latest ones for slow followers."""
        if self.log.commit - self.log.snapshot_index > SNAPSHOT_COUNT:
            self.log.compact(self.log.commit - SNAPSHOT_CATCH_UP_ENTRIES)

    def row(self) -> Row:
        """Serialize the member as a database row, in the order of COLUMNS."""
        log, raft = self.log, self.raft
        term, vote, commit, blank = self._disk if raft is None else (raft.term, raft.vote, log.commit, raft.blank)
        return (
            self.pk, self.name, self.id, self.state, term, vote, commit, log.snapshot_index, log.snapshot_term,
            canonical_json(log.runs), _configurations_text(*log.configurations), blank,
            "{}" if raft is None else canonical_json(self._stored_memory(raft.memory)),
        )  # fmt: skip

    def _stored_memory(self, memory: Memory) -> dict[str, Any]:
        """Serialize the member's volatile state, which it loses in a crash, as JSON values."""
        role, leader, votes, progress, timers, transferee = memory
        stored: dict[str, Any] = {
            "heard": self.heard,
            "leader": leader,
            "leader_changes": self.leader_changes,
            "progress": {},
            "role": role,
            "ticked": self.ticked,
            "timers": tuple(timers),
            "votes": {str(voter): granted for voter, granted in votes.items()} if votes else {},
        }
        for id, one in progress.items():
            stored["progress"][str(id)] = (one.match, one.next, one.state, one.waiting, one.pending, one.active)
        if self.fsyncs is not NO_FSYNCS:
            stored["fsyncs"] = tuple(self.fsyncs)
        if transferee:
            stored["transferee"] = transferee
        if self.numbered or self.synced:
            inbox = [envelope.stored() for envelope in self.inbox]
            stored |= {"inbox": inbox, "synced": self.synced, "numbered": self.numbered}
        return stored


def initial_members(cluster: Cluster, count: int) -> list[EtcdMember]:
    """Return unsaved rows for the `count` members of a new etcd cluster."""
    ids = list(range(1, count + 1))
    return [EtcdMember(cluster=cluster, name=f"etcd-{id - 1}", node_id=id, configurations=[[0, ids, []]]) for id in ids]


def decode_configurations(stored: Iterable[tuple[int, list[int], list[int]]]) -> list[ConfigurationEntry]:
    """Convert stored (log index, voters, learners) triples to Raft configurations with their indexes."""
    return [(index, Configuration(tuple(voters), tuple(learners))) for index, voters, learners in stored]


def canonical_json(value: Any) -> str:
    """Return `value` as JSON with sorted keys, so that rows can be compared as text."""
    return orjson.dumps(value, option=orjson.OPT_SORT_KEYS).decode()


@lru_cache(CONFIGURATIONS_CACHED)
def _parse_configurations(stored: str) -> tuple[ConfigurationEntry, ...]:
    return tuple(decode_configurations(orjson.loads(stored)))


@lru_cache(CONFIGURATIONS_CACHED)
def _configurations_text(*configurations: ConfigurationEntry) -> str:
    return canonical_json([(index, *held) for index, held in configurations])


def _decode_memory(stored: dict[str, Any]) -> Memory:
    return Memory(
        role=Role(stored["role"]),
        leader=stored["leader"],
        votes={int(voter): granted for voter, granted in stored["votes"].items()},
        progress={
            int(voter): Progress(match, following, ProgressState(state), waiting, pending, active)
            for voter, (match, following, state, waiting, pending, active) in stored["progress"].items()
        },
        timers=Timers(*stored["timers"]),
        transferee=stored.get("transferee", 0),
    )
