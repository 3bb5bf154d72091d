"""The record of what happened in a cluster: requests, Raft messages, scheduling decisions and faults.

A journal event is stored by the transaction that caused it (`Transaction.record`), and numbered under the cluster's
lock. This package defines the kinds of events, reads them back, describes them in sentences, and notifies readers of
new entries (`announce.py`).

Upstream: Kubernetes has no counterpart. It spreads this information over the audit log, traces and the logs of its
components. Journal events are not Kubernetes Events: the API does not serve them, and they have one order per cluster.

Start with: `events/base.py`.
"""

from core.journal.announce import (
    Announcement,
    announce,
    announce_creation,
    announce_end,
    notify_listeners,
    on_announcement,
    on_commit,
)
from core.journal.events import KINDS

__all__ = [
    "KINDS",
    "Announcement",
    "announce",
    "announce_creation",
    "announce_end",
    "notify_listeners",
    "on_announcement",
    "on_commit",
]
