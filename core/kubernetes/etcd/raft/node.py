"""The state of one Raft member, with its timers, elections and log replication. `step` handles incoming messages.

The role changes only in `become_follower`, `become_pre_candidate`, `become_candidate` and `become_leader`. Membership is
stored in the log, and a member uses the latest configuration that it knows to be committed (`switch_to_config`).
"""

import random
from collections.abc import Sequence
from typing import Any

from core.kubernetes.etcd.raft import quorum
from core.kubernetes.etcd.raft.configuration import Configuration, ConfigurationEntry
from core.kubernetes.etcd.raft.log import Log
from core.kubernetes.etcd.raft.memory import Memory, Role, Timers
from core.kubernetes.etcd.raft.messages import Message, Run, Type
from core.kubernetes.etcd.raft.progress import Progress
from core.kubernetes.etcd.raft.ready import HardState, ReadState, Ready

HEARTBEAT_TICKS = 1
ELECTION_TICKS = 10  # the least election timeout; the drawn one is below twice that


class Member:
    """The Raft state machine of one member. IDs start at 1, and 0 means none. `seed` determines its election timeouts.

    voters   the initial voters, if the log has no configuration; empty for a member that joins later
    memory   the volatile state to resume from; without it, the member starts as a follower

    Set `pre_vote` to False to start elections without the PreVote phase.
    """

    def __init__(
        self,
        id: int,
        voters: Sequence[int],
        *,
        seed: str,
        log: Log | None = None,
        term: int = 0,
        vote: int = 0,
        blank: bool = False,
        memory: Memory | None = None,
    ) -> None:
        self.id = id
        self.seed = seed
        self.log = log if log is not None else Log()
        if voters and not self.log.configurations:
            self.log.configurations = [(0, Configuration(tuple(sorted(voters))))]
        self.configuration = self.log.configuration
        self.voters = self.configuration.voters
        self.term = term
        self.vote = vote
        self.blank = blank
        self.role = Role.FOLLOWER
        self.leader = 0
        self.votes: dict[int, bool] = {}
        self.progress: dict[int, Progress] = {}
        self.election_elapsed = 0
        self.heartbeat_elapsed = 0
        self.draws = 0
        self.reads: dict[int, tuple[int, set[int]]] = {}  # context → index to reach, who confirmed
        self.transferee = 0
        self.pre_vote = True
        self._messages: list[Message] = []
        self._entries: list[Run] = []
        self._snapshot: tuple[int, int] | None = None
        self._reads: list[ReadState] = []
        self._hard = self.hard_state
        if memory is None:
            self.reset_election_timeout()
        else:
            self.role, self.leader, self.transferee = memory.role, memory.leader, memory.transferee
            self.votes, self.progress = dict(memory.votes), dict(memory.progress)
            self.election_elapsed, self.heartbeat_elapsed, self.timeout, self.draws = memory.timers

    # -- Public interface ---------------------------------------------------------------------------------------------

    @property
    def hard_state(self) -> HardState:
        """The state that must be on disk before the member sends messages that depend on it (§5, figure 2)."""
        return HardState(self.term, self.vote, self.log.commit, self.blank)

    @property
    def memory(self) -> Memory:
        """The member's volatile state: its role, votes, progress and timers. Read it only after taking the last `Ready`."""
        timers = Timers(self.election_elapsed, self.heartbeat_elapsed, self.timeout, self.draws)
        return Memory(self.role, self.leader, self.votes, self.progress, timers, self.transferee)

    @property
    def ticks_until_timeout(self) -> int | None:
        """The ticks until the member campaigns, or None if it cannot. For a leader, the ticks until its next quorum
        check.
        """
        if self.role is Role.LEADER:
            return ELECTION_TICKS - self.election_elapsed
        return None if self.blank or self.id not in self.voters else self.timeout - self.election_elapsed

    def tick(self) -> None:
        """Advance the member's timers by one tick, which can trigger heartbeats or an election.

        A learner's timer never restarts by itself. Otherwise it would keep the lease of a dead leader, and ignore
        candidates that already count it as a voter.
        """
        self.election_elapsed += 1
        if self.role is Role.LEADER:
            self._tick_heartbeat()
        elif self.election_elapsed >= self.timeout and self.id in self.voters:
            self.time_out()

    def time_out(self) -> None:
        """Handle an election timeout: reset the timer and start a campaign."""
        self.election_elapsed = 0
        self.campaign()

    def expire_lease(self) -> None:
        """Treat the leader as silent for the minimum election timeout, so that this follower responds to vote requests."""
        self.election_elapsed = max(self.election_elapsed, ELECTION_TICKS)

    def campaign(self, *, transfer: bool = False) -> None:
        """Start an election, if this member is eligible.

        A PreVote round comes first (thesis §9.6), unless PreVote is off or this is a leadership transfer.
        """
        if self.blank or self.role is Role.LEADER or self.id not in self.voters:
            return
        if transfer or not self.pre_vote:
            self.become_candidate()
        else:
            self.become_pre_candidate()
        self._request_votes(transfer=transfer)

    def propose(self, count: int = 1) -> Run | None:
        """Append and replicate `count` entries, and return their range. Return None on a non-leader or during a transfer."""
        if self.role is not Role.LEADER or self.transferee:
            return None
        run = self.append(count)
        self.replicate()
        return run

    def reconfigure(self, configuration: Configuration) -> Run | None:
        """Propose a membership change of one member. Return its log entry, or None if the proposal is dropped.

        It is dropped where `propose` would be, while another change is uncommitted, and until the leader has committed
        in its own term. A change from an older term may be pending elsewhere, and the majorities of two concurrent
        changes need not overlap (Ongaro on raft-dev, 2015).
        """
        if self.role is not Role.LEADER or self.transferee or self.log.is_changing or not self._has_committed_in_term():
            return None
        run = self.append(1)
        self.log.configurations.append((run[2], configuration))
        self.replicate()
        return run

    def read_index(self, context: int) -> bool:
        """Ask for a linearizable read; a ReadState follows once a majority confirms the leader (thesis §6.4).

        A leader that has not committed in its own term does not know yet what is committed, so it refuses.
        """
        if self.role is not Role.LEADER or not self._has_committed_in_term():
            return False
        self.reads[context] = (self.log.commit, {self.id})
        self.broadcast_heartbeat(context)
        self.confirm_reads()
        return True

    def transfer_leader(self, to: int) -> None:
        """Transfer the leadership to the voter `to`, once it has the whole log (thesis §3.10).

        Repeating the request has no effect, because it must not postpone the quorum check.
        """
        if self.role is not Role.LEADER or to in (self.id, self.transferee) or to not in self.voters:
            return
        self.transferee = to
        self.election_elapsed = 0
        if self.progress[to].match == self.log.last_index:
            self.send(Type.TIMEOUT_NOW, to)
        else:
            self.send_append(to)

    def ready(self) -> Ready | None:
        """Return the state to persist, the messages to send and the entries to apply since the last call, or None."""
        before, commit = self._hard, self.log.commit
        is_changed = (self.term, self.vote, commit, self.blank) != before
        if not (is_changed or self._messages or self._entries or self._reads or self._snapshot):
            return None
        if is_changed:
            self._hard = self.hard_state
        batch = Ready(
            self._hard if is_changed else None,
            tuple(self._entries),
            self._snapshot,
            tuple(self._messages),
            (before.commit + 1, commit) if commit > before.commit else None,
            tuple(self._reads),
            tuple(self.log.configurations),
            bool(self._entries or self._snapshot) or self.term != before.term or self.vote != before.vote,
        )
        self._messages, self._entries, self._reads, self._snapshot = [], [], [], None
        return batch

    # -- Roles --------------------------------------------------------------------------------------------------------

    def become_follower(self, term: int, leader: int) -> None:
        """Become a follower of `leader`, or 0 if none is known. A new `term` clears the member's vote."""
        self._reset(Role.FOLLOWER, term, leader)

    def become_pre_candidate(self) -> None:
        """Enter the PreVote phase of an election, which changes neither the term nor the vote."""
        assert self.role is not Role.LEADER
        self.role = Role.PRE_CANDIDATE
        self.leader = 0
        self.votes = {}
        self.reset_election_timeout()

    def become_candidate(self) -> None:
        """Become a candidate: increment the term, and vote for this member."""
        assert self.role is not Role.LEADER
        self._reset(Role.CANDIDATE, self.term + 1, 0)
        self.vote = self.id

    def become_leader(self) -> None:
        """Become the leader, and append a no-op entry, whose commit also commits entries of older terms (§5.4.2, §8)."""
        assert self.role is Role.CANDIDATE
        votes = self.votes
        self._reset(Role.LEADER, self.term, self.id)
        self.votes = votes
        last = self.log.last_index
        self.progress = {member: Progress(match=0, next=last + 1) for member in self.configuration.members}
        self.progress[self.id].become_replicate()
        self.append(1)
        self.replicate()

    def _reset(self, role: Role, term: int, leader: int) -> None:
        if term != self.term:
            self.term, self.vote = term, 0
        self.role, self.leader = role, leader
        self.votes, self.progress, self.reads, self.transferee = {}, {}, {}, 0
        self.election_elapsed = self.heartbeat_elapsed = 0
        self.reset_election_timeout()

    def reset_election_timeout(self) -> None:
        """Pick a new random election timeout, which makes split votes rare (§5.2). The seed makes it reproducible."""
        self.draws += 1
        draw = random.Random(f"{self.seed}:{self.id}:{self.term}:{self.draws}")
        self.timeout = draw.randrange(ELECTION_TICKS, 2 * ELECTION_TICKS)

    # -- Votes --------------------------------------------------------------------------------------------------------

    def _request_votes(self, *, transfer: bool = False) -> None:
        pre = self.role is Role.PRE_CANDIDATE
        if self.poll(self.id, granted=True):
            return
        for voter in self.voters:
            if voter != self.id:
                self.send(
                    Type.PRE_VOTE if pre else Type.VOTE,
                    voter,
                    term=self.term + 1 if pre else self.term,
                    index=self.log.last_index,
                    log_term=self.log.last_term,
                    transfer=transfer,
                )

    def poll(self, voter: int, *, granted: bool) -> bool:
        """Record a vote or pre-vote, and change role if that wins or loses the round. Return whether it did."""
        self.votes.setdefault(voter, granted)
        result = quorum.vote_result(self.voters, self.votes)
        if result is quorum.VoteResult.LOST:
            self.become_follower(self.term, 0)
        elif result is quorum.VoteResult.WON and self.role is Role.PRE_CANDIDATE:
            self.become_candidate()
            self._request_votes()
        elif result is quorum.VoteResult.WON:
            self.become_leader()
        return result is not quorum.VoteResult.PENDING

    # -- Replication --------------------------------------------------------------------------------------------------

    def append(self, count: int) -> Run:
        """Append `count` entries to the leader's own log, and count the leader as having acknowledged them."""
        run = self.log.append(self.term, count)
        self._entries.append(run)
        self.progress[self.id].maybe_update(run[2])
        return run

    def merge(self, entries: Sequence[Run], configurations: Sequence[ConfigurationEntry]) -> None:
        """Add the leader's entries and membership changes to this follower's log, and queue the new ones for persisting."""
        new = self.log.merge(entries, configurations)
        if new:
            start = new[0][1]
            kept = [(term, first, min(last, start - 1)) for term, first, last in self._entries if first < start]
            self._entries = kept + new

    def restore(self, index: int, term: int, configurations: Sequence[ConfigurationEntry]) -> None:
        """Replace this follower's log and configuration with the leader's snapshot."""
        self.log.restore(index, term, configurations)
        self._entries = []
        self._snapshot = (index, term)
        self.switch_to_config()

    def commit_to(self, index: int) -> None:
        """Raise the commit index to `index`, but not beyond the end of the log, and apply committed membership changes."""
        if index > self.log.commit:
            self.log.commit = min(index, self.log.last_index)
        self.switch_to_config()

    def maybe_commit(self) -> bool:
        """Commit the highest entry that a majority has, and return whether the commit index advanced.

        The entry must be of the current term, because an older one can still be overwritten (figure 8).
        """
        index = quorum.committed_index([self.progress[voter].match for voter in self.voters])
        if index <= self.log.commit or self.log.term(index) != self.term:
            return False
        self.log.commit = index
        return True

    def advance_commit(self) -> bool:
        """Advance the leader's commit index if possible, notify the followers, and return whether it advanced.

        A committed membership change takes effect after the broadcast, so that a removed member also learns of it.
        """
        if not self.maybe_commit():
            return False
        self.broadcast_append()
        self.switch_to_config()
        return True

    def replicate(self) -> None:
        """Send the newly appended entries to all followers, committing them first if the leader alone is a majority."""
        if not self.advance_commit():
            self.broadcast_append()

    def switch_to_config(self) -> None:
        """Switch to the latest committed membership. A leader that is no longer a voter steps down (thesis §4.2.2)."""
        if (configuration := self.log.configuration) is self.configuration:
            return
        self.configuration, self.voters = configuration, configuration.voters
        if self.role is not Role.LEADER:
            return
        if self.id not in self.voters:
            self.become_follower(self.term, 0)
            return
        if self.transferee not in self.voters:
            self.transferee = 0
        known, next_index = self.progress, self.log.last_index + 1
        self.progress = {
            member: known.get(member) or Progress(match=0, next=next_index, active=True)
            for member in configuration.members
        }
        for member in self.progress.keys() - known.keys():
            self.send_append(member)
        self.advance_commit()  # a smaller quorum may already have the pending entries

    def broadcast_append(self) -> None:
        """Send each follower the entries that it lacks, and the current commit index."""
        for member in self.progress:
            if member != self.id:
                self.send_append(member)

    def send_append(self, to: int) -> None:
        """Send a follower the entries that it lacks, or a snapshot if they are compacted, unless sending to it is paused."""
        progress = self.progress[to]
        if progress.is_paused():
            return
        before = self.log.term(progress.next - 1)
        if before is None:
            index = self.log.commit
            held = ((index, self.log.configuration),)
            self.send(Type.SNAP, to, index=index, log_term=self.log.term(index) or 0, configurations=held)
            progress.become_snapshot(index)
            return
        last, match = self.log.last_index, progress.next - 1
        self.send(
            Type.APP,
            to,
            index=match,
            log_term=before,
            entries=self.log.slice(match + 1, last),
            commit=self.log.commit,
            configurations=self.log.configurations_since(match),
        )
        progress.sent_entries(last)

    def broadcast_heartbeat(self, context: int = 0) -> None:
        """Send each follower a heartbeat, whose commit index is capped at what that follower is known to have."""
        for member, progress in self.progress.items():
            if member != self.id:
                commit = min(progress.match, self.log.commit)
                self.send(Type.HEARTBEAT, member, commit=commit, context=context)

    def confirm_reads(self) -> None:
        """Add the ReadIndex requests that a majority has confirmed, and all older ones, to the next `Ready`."""
        enough = quorum.needed(len(self.voters))
        done = [context for context, (_, acks) in self.reads.items() if len(acks.intersection(self.voters)) >= enough]
        if not done:
            return
        for context in [context for context in self.reads if context <= max(done)]:
            index, _ = self.reads.pop(context)
            self._reads.append(ReadState(context, index))

    def _has_committed_in_term(self) -> bool:
        """Return whether the leader has committed an entry of its term. Until then, its commit index can be stale (§8)."""
        return self.log.term(self.log.commit) == self.term

    # -- The leader's timers------------------------------------------------------------------------------------------

    def _tick_heartbeat(self) -> None:
        self.heartbeat_elapsed += 1
        if self.election_elapsed >= ELECTION_TICKS:
            self.election_elapsed = 0
            self.transferee = 0
            if not self._check_quorum():
                self.become_follower(self.term, 0)
                return
        if self.heartbeat_elapsed >= HEARTBEAT_TICKS:
            self.heartbeat_elapsed = 0
            self.broadcast_heartbeat(max(self.reads, default=0))

    def _check_quorum(self) -> bool:
        """Return whether a majority has responded since the last check, and start a new period (CheckQuorum, thesis
        §6.2).
        """
        heard = sum(self.progress[voter].active for voter in self.voters if voter != self.id)
        for progress in self.progress.values():
            progress.active = False
        return heard + 1 >= quorum.needed(len(self.voters))

    # -- Sending ------------------------------------------------------------------------------------------------------

    def send(self, type: Type, to: int, *, term: int | None = None, **fields: Any) -> None:
        """Queue a message with these `fields` for the next `Ready`. `term` defaults to the member's current term."""
        term = self.term if term is None else term
        self._messages.append(Message(type, self.id, to, term, blank=self.blank, **fields))
