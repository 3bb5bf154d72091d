"""Handles incoming Raft messages, with one handler for each role and message type.

`Raft.step` compares terms first, and then looks up the handler. It drops a message that the current role has no handler
for. That is safe, because Raft tolerates lost messages.
"""

from collections.abc import Callable

from core.kubernetes.etcd.raft.memory import Role
from core.kubernetes.etcd.raft.messages import FROM_LEADER, Message, Type
from core.kubernetes.etcd.raft.node import ELECTION_TICKS, Member
from core.kubernetes.etcd.raft.progress import ProgressState

VOTES = frozenset({Type.VOTE, Type.PRE_VOTE})


class Raft(Member):
    """A complete Raft member: the state machine of `Member`, plus the handling of incoming messages."""

    def step(self, message: Message) -> None:
        """Process one Raft message from another member."""
        if message.term > self.term and not self._handle_newer_term(message):
            return
        if message.term < self.term:
            self._handle_older_term(message)
            return
        if message.type in VOTES:
            self._handle_vote(message)
        elif self.role is Role.LEADER and message.sender not in self.progress:
            return  # a response from a member that has been removed
        elif handler := HANDLERS[self.role].get(message.type):
            handler(self, message)

    def _handle_newer_term(self, message: Message) -> bool:
        """Become a follower in a message's higher term, except for a pre-vote. Return False to ignore the message."""
        if message.type in VOTES and not message.transfer and self._in_lease():
            return False  # leader stickiness: a member with a live leader ignores candidates (thesis §4.2.3)
        hypothetical = message.type is Type.PRE_VOTE or (message.type is Type.PRE_VOTE_RESP and not message.reject)
        if not hypothetical:
            self.become_follower(message.term, message.sender if message.type in FROM_LEADER else 0)
        return True

    def _handle_older_term(self, message: Message) -> None:
        """Tell a stale leader or pre-candidate of the newer term, so that it steps down and can rejoin."""
        if message.type in FROM_LEADER:
            self.send(Type.APP_RESP, message.sender, reject=True)
        elif message.type is Type.PRE_VOTE:
            self.send(Type.PRE_VOTE_RESP, message.sender, reject=True)

    def _in_lease(self) -> bool:
        return self.leader != 0 and self.election_elapsed < ELECTION_TICKS

    def _handle_vote(self, message: Message) -> None:
        """Respond to a vote or pre-vote request.

        A member grants one vote per term, to the first candidate whose log is at least as up to date (§5.2, §5.4.1).
        """
        pre = message.type is Type.PRE_VOTE
        # The member can repeat its vote, or cast it while it knows no leader. A pre-vote does not use up the vote.
        free = (
            self.vote == message.sender or (self.vote == 0 and self.leader == 0) or (pre and message.term > self.term)
        )
        granted = free and not self.blank and self.log.is_up_to_date(message.index, message.log_term)
        self.send(
            Type.PRE_VOTE_RESP if pre else Type.VOTE_RESP,
            message.sender,
            term=message.term if granted else self.term,
            reject=not granted,
        )
        if granted and not pre:
            self.vote = message.sender
            self.election_elapsed = 0


# -- Followers ------------------------------------------------------------------------------------------------------------


def handle_append_entries(raft: Raft, message: Message) -> None:
    """Append the leader's entries if the preceding entry matches, and otherwise reject them with a hint (§5.3)."""
    _follow(raft, message)
    log = raft.log
    if message.index < log.commit:  # a stale append, which starts within the committed entries
        raft.send(Type.APP_RESP, message.sender, index=log.commit)
        return
    if log.term(message.index) != message.log_term:
        hint = log.find_conflict_by_term(message.index, message.log_term)
        raft.send(
            Type.APP_RESP, message.sender, index=message.index, reject=True, hint=hint, hint_term=log.term(hint) or 0
        )
        return
    if message.entries or message.configurations:
        raft.merge(message.entries, message.configurations)
    last = message.entries[-1][2] if message.entries else message.index
    raft.commit_to(min(message.commit, last))
    # An append always reaches to the end of the leader's log, so a replaced disk now holds all that it ever confirmed.
    raft.blank = False
    raft.send(Type.APP_RESP, message.sender, index=last)


def handle_heartbeat(raft: Raft, message: Message) -> None:
    """Reset the follower's election timer, advance its commit index, and acknowledge the leader's heartbeat."""
    _follow(raft, message)
    raft.commit_to(message.commit)
    raft.send(Type.HEARTBEAT_RESP, message.sender, context=message.context)


def handle_snapshot(raft: Raft, message: Message) -> None:
    """Replace the follower's log with the leader's snapshot (§7), unless it already has those entries."""
    _follow(raft, message)
    if message.index > raft.log.commit:
        if raft.log.term(message.index) == message.log_term:
            raft.commit_to(message.index)
        else:
            raft.restore(message.index, message.log_term, message.configurations)
    raft.send(Type.APP_RESP, message.sender, index=raft.log.commit)


def handle_timeout_now(raft: Raft, message: Message) -> None:
    """Start an election at once for a leadership transfer. Voters respond even though they still have a leader."""
    raft.campaign(transfer=True)


def _follow(raft: Raft, message: Message) -> None:
    if raft.role is not Role.FOLLOWER:
        raft.become_follower(message.term, message.sender)
    raft.leader = message.sender
    raft.election_elapsed = 0


# -- Candidates -----------------------------------------------------------------------------------------------------------


def handle_vote_response(raft: Raft, message: Message) -> None:
    """Count a vote or pre-vote. With a majority, a candidate becomes the leader, and a pre-candidate a candidate."""
    raft.poll(message.sender, granted=not message.reject)


# -- Leaders --------------------------------------------------------------------------------------------------------------


def handle_append_response(raft: Raft, message: Message) -> None:
    """Update a follower's progress. After a success, commit and send more; after a rejection, retry at an earlier index."""
    progress = raft.progress[message.sender]
    progress.active = True
    if message.reject:
        if message.blank:
            progress.reset()
        else:
            match_hint = raft.log.find_conflict_by_term(message.hint, message.hint_term)
            if not progress.maybe_decrease_to(message.index, match_hint):
                return
            if progress.state is ProgressState.REPLICATE:
                progress.become_probe()
        raft.send_append(message.sender)
        return
    was_paused = progress.is_paused()
    if not progress.maybe_update(message.index) and progress.state is not ProgressState.PROBE:
        return
    if (
        progress.state is ProgressState.PROBE or progress.match >= progress.pending > 0
    ):  # the logs match, or the snapshot has arrived
        progress.become_replicate()
    if not raft.advance_commit() and (was_paused or progress.next <= raft.log.last_index):
        raft.send_append(message.sender)
    if raft.transferee == message.sender and progress.match == raft.log.last_index:
        raft.send(Type.TIMEOUT_NOW, message.sender)


def handle_heartbeat_response(raft: Raft, message: Message) -> None:
    """Mark the follower as active, resend the entries that it lacks, and count it toward pending ReadIndex requests."""
    progress = raft.progress[message.sender]
    progress.active = True
    progress.waiting = False
    if message.blank and progress.match:
        progress.reset()
    if progress.match < raft.log.last_index:
        if progress.state is ProgressState.SNAPSHOT:
            progress.become_probe()  # the snapshot or its response may have been lost
        elif progress.state is ProgressState.REPLICATE:
            progress.next = progress.match + 1  # so may an append
        raft.send_append(message.sender)
    if message.context:
        for context, (_, acks) in raft.reads.items():
            if context <= message.context:
                acks.add(message.sender)
        raft.confirm_reads()


Handler = Callable[[Raft, Message], None]

_FROM_LEADER: dict[Type, Handler] = {
    Type.APP: handle_append_entries,
    Type.HEARTBEAT: handle_heartbeat,
    Type.SNAP: handle_snapshot,
}

HANDLERS: dict[Role, dict[Type, Handler]] = {
    Role.FOLLOWER: {**_FROM_LEADER, Type.TIMEOUT_NOW: handle_timeout_now},
    Role.PRE_CANDIDATE: {**_FROM_LEADER, Type.PRE_VOTE_RESP: handle_vote_response},
    Role.CANDIDATE: {**_FROM_LEADER, Type.VOTE_RESP: handle_vote_response},
    Role.LEADER: {Type.APP_RESP: handle_append_response, Type.HEARTBEAT_RESP: handle_heartbeat_response},
}
