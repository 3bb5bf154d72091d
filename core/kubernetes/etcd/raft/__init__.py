"""The Raft consensus algorithm as etcd uses it, without I/O.

Section numbers refer to the paper by Ongaro and Ousterhout (2014), and "thesis" to Ongaro's thesis. A `Raft` is one
member: a state machine without a clock, socket, disk or randomness of its own. To run it:

1. Give it input: `step(message)`, `tick()`, `propose(count)`, `reconfigure(configuration)`, `read_index(context)` or
   `transfer_leader(to)`.
2. Take one `Ready`. In this order, persist its snapshot, entries and hard state, send its messages, and apply the
   committed entries.
3. Repeat. After a crash, build a new `Raft` from the persisted state; the role, timers and progress are lost. To unload
   and reload a running member, save those too (`memory`).

Messages can be lost, duplicated and reordered. The log (`log`) stores only runs of (term, index), and the caller stores
the payloads. `node` has elections (PreVote, randomized timeouts, CheckQuorum). Replication is in `node.send_append`,
`progress` and `step`, majorities are in `quorum`, and membership is in `configuration`.

A member whose disk was replaced starts `blank`: it has its old term and vote, but no log, and its messages in flight
are lost. Because it has forgotten entries that it acknowledged, it does not campaign or vote until a leader has filled
its log. In a real cluster, you get the same effect by removing the member and adding it as a learner. A new member
starts with an empty log, and learns the configuration from the leader.

Upstream: etcd-io/raft (`raft.go`, `log.go`, `tracker` and `quorum`). Here, messages carry no payloads, so there is no
flow control. Membership changes by one member at a time, without joint consensus. Followers do not forward proposals or
reads, CheckQuorum is always on, and `ready` needs no `Advance`.

Start with: `node.py`.
"""

from core.kubernetes.etcd.raft.configuration import Configuration, ConfigurationEntry
from core.kubernetes.etcd.raft.log import Log
from core.kubernetes.etcd.raft.memory import Memory, Role, Timers
from core.kubernetes.etcd.raft.messages import Message, Run, Type
from core.kubernetes.etcd.raft.node import ELECTION_TICKS, HEARTBEAT_TICKS
from core.kubernetes.etcd.raft.progress import Progress, ProgressState
from core.kubernetes.etcd.raft.quorum import needed
from core.kubernetes.etcd.raft.ready import HardState, ReadState, Ready
from core.kubernetes.etcd.raft.step import Raft

__all__ = [
    "ELECTION_TICKS",
    "HEARTBEAT_TICKS",
    "Configuration",
    "ConfigurationEntry",
    "HardState",
    "Log",
    "Memory",
    "Message",
    "Progress",
    "ProgressState",
    "Raft",
    "ReadState",
    "Ready",
    "Role",
    "Run",
    "Timers",
    "Type",
    "needed",
]
