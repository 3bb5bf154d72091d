"""What happened: revisions, requests, Raft messages, decisions, faults; the live tail and the replay.

Everything is recorded inside the transaction that did it (`etcd.Section.record`), numbered under the cluster's lock.
This package declares what can happen, reads it back, and tells the world that there is something new (`announce`). May
import: `kube`, `language`, `models`. Start with: `events.py`.
"""

from core.journal.announce import Announcement, announce, announce_end, heard, on_announcement, on_commit
from core.journal.events import KINDS

__all__ = [
    "KINDS",
    "Announcement",
    "announce",
    "announce_end",
    "heard",
    "on_announcement",
    "on_commit",
]
