"""The output of a Raft member, like etcd's `Ready`: state to persist, messages to send, and entries to apply."""

from dataclasses import dataclass
from typing import NamedTuple

from core.kubernetes.etcd.raft.configuration import ConfigurationEntry
from core.kubernetes.etcd.raft.messages import Message, Run


class HardState(NamedTuple):
    """The Raft state that survives a crash, besides the log. `blank` means that a wiped disk has not caught up yet."""

    term: int
    vote: int
    commit: int
    blank: bool


@dataclass(frozen=True, slots=True)
class ReadState:
    """A confirmed ReadIndex request: the read with the ID `context` can be served once log index `index` is applied."""

    context: int
    index: int


@dataclass(slots=True)  # not frozen, which would triple the cost of making one
class Ready:
    """The work that a Raft member hands to its caller.

    In this order: persist `snapshot`, `entries` and `hard_state`, send `messages`, and apply `committed`.

    entries          new entries; they replace everything from their first index on
    snapshot         (index, term) of a snapshot that replaces the whole log
    configurations   the log's membership changes; persist them with the entries or the snapshot
    must_sync        whether an fsync is needed; a new commit index alone needs none
    committed        (first, last) index that became committed
    """

    hard_state: HardState | None
    entries: tuple[Run, ...]
    snapshot: tuple[int, int] | None
    messages: tuple[Message, ...]
    committed: tuple[int, int] | None
    reads: tuple[ReadState, ...]
    configurations: tuple[ConfigurationEntry, ...] = ()
    must_sync: bool = False
