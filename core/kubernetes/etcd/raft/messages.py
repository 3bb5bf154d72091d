"""The messages that Raft members exchange, like etcd's `raftpb`.

An index and a term identify an entry (log matching, §5.3). So a message carries no payloads, only *runs*: ranges of
consecutive entries with the same term. The payloads are stored once for the whole cluster.
"""

from dataclasses import dataclass
from enum import StrEnum

from core.kubernetes.etcd.raft.configuration import ConfigurationEntry

Run = tuple[int, int, int]  # term, first index, last index


class Type(StrEnum):
    """The types of Raft messages, with etcd's names. The response to a snapshot is a `MsgAppResp`."""

    PRE_VOTE = "MsgPreVote"
    PRE_VOTE_RESP = "MsgPreVoteResp"
    VOTE = "MsgVote"
    VOTE_RESP = "MsgVoteResp"
    APP = "MsgApp"
    APP_RESP = "MsgAppResp"
    HEARTBEAT = "MsgHeartbeat"
    HEARTBEAT_RESP = "MsgHeartbeatResp"
    SNAP = "MsgSnap"
    TIMEOUT_NOW = "MsgTimeoutNow"


FROM_LEADER = frozenset({Type.APP, Type.HEARTBEAT, Type.SNAP})


@dataclass(slots=True)  # not frozen, which would triple the cost of creating one
class Message:
    """One Raft message. The entry that `index` and `log_term` refer to depends on the type:

    vote, pre-vote   the candidate's last entry
    append           the entry before `entries`
    append response  the last entry now held, or the rejected one; `hint`, `hint_term`: where the logs may match
    snapshot         the last entry the snapshot covers

    `configurations` are those that the entries brought, or the one that a snapshot ends with. `context` numbers a round of
    heartbeats that confirms reads. `blank` says that the sender's disk was replaced, so that what the leader remembers of
    it no longer holds.
    """

    type: Type
    sender: int
    receiver: int
    term: int
    index: int = 0
    log_term: int = 0
    entries: tuple[Run, ...] = ()
    commit: int = 0
    reject: bool = False
    hint: int = 0
    hint_term: int = 0
    context: int = 0
    transfer: bool = False
    blank: bool = False
    configurations: tuple[ConfigurationEntry, ...] = ()
