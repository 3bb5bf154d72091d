"""What a running drill hides. docs/reference/drills.md has the rules.

A drill adds two keys to its run's hidden components, each with the reason: `EXPLANATIONS` until the debrief, and
`INTERNALS` until the diagnosis. Every drill hides the same, so what is hidden reveals nothing about its fault.
"""

from collections.abc import Collection
from dataclasses import replace
from typing import Any

from core.journal import events
from core.journal.events.base import JournalEvent
from core.journal.reading import Entry
from core.lib.language import marked, noted
from core.models import State
from core.models.labs import EXPLANATIONS as EXPLANATIONS
from core.models.labs import INTERNALS as INTERNALS
from core.simulator.engine.lifecycle.status import Status

BUTTONS = "buttons"
"""The buttons and forms that change the cluster. An exam adds this key, and keeps `INTERNALS` until the debrief."""

TERMINAL_ONLY = noted("in an exam, you change the cluster only from the terminal or with your own kubectl")
CAUSE_HIDDEN = marked("This exercise hides the cause.")
UNTIL_DEBRIEF = noted("hidden until the debrief of this drill")
CAUSES = "causes"
"""The key that `hide_cause` adds. It names no component, but the dashboard offers no cause while any key is hidden."""
CLOSED = noted("this could give the cause away, so it is unavailable until the debrief of this drill")

FROM_OUTSIDE = (
    *(events.Written, events.Bound, events.Reported, events.RequestsCounted, events.Dropped),
    *(events.Continued, events.ClockSet, events.Intervened, events.ComponentChanged, events.DrainChanged),
    events.PortForwarded,
)
"""The journal events that repeat what the API shows, or what a person did."""
OF_ETCD = (
    *(events.RaftMessage, events.RoleChanged, events.VoteCast),
    *(events.Elected, events.Committed, events.QuorumChanged),
)


def is_disclosed(event: JournalEvent, hidden: Collection[str]) -> bool:
    """Return whether a drill shows this journal event. A kind that is not listed here is hidden."""
    if EXPLANATIONS not in hidden or isinstance(event, FROM_OUTSIDE):
        return True
    if isinstance(event, events.RequestAnswered):
        return not event.actor.startswith("system:") and not (INTERNALS in hidden and event.waits is not None)
    return INTERNALS not in hidden and isinstance(event, OF_ETCD)


def redacted(entry: Entry[Any], hidden: Collection[str]) -> Entry[Any]:
    """Return a disclosed entry without what a drill hides: retries, and the NetworkPolicies that dropped requests."""
    if EXPLANATIONS not in hidden or not isinstance(entry.event, events.RequestsCounted):
        return entry
    edges = tuple(edge._replace(policy="", retries=0) for edge in entry.event.edges)
    return entry._replace(event=replace(entry.event, edges=edges))


def without_internals(status: Status, why: str) -> Status:
    """Return a status in which everything runs and is marked as hidden, and no fault is active."""
    since = min(row["since"] for row in status["components"])
    shown = {"state": State.RUNNING, "since": since, "fog": why}
    return status | {
        "components": [_placement(row) | shown for row in status["components"]],
        "nodes": [row | {"state": State.RUNNING, "fog": why} for row in status["nodes"]],
        "etcd": hidden_etcd(status["etcd"], why),
        "faults": [],
    }


def hidden_etcd(etcd: Status, why: str) -> Status:
    """Return an etcd status that depends only on the membership."""
    names = [member["name"] for member in etcd["members"]]
    numbers = dict.fromkeys(("term", "commit", "applied", "last_index", "snapshot_index"), 0)
    empty: Status = {"tally": {}, "match": {}, "next": {}, "sending": {}, "runs": [], "groups": [], "log": []}
    unknown = dict.fromkeys(("follows", "vote", "timer", "client_url"))
    follower: Status = {"role": "follower", "blank": False, "votes": True, "hears": names, "fsync": 0.0}
    member = numbers | empty | unknown | follower
    return etcd | {
        **dict.fromkeys(("total", "alive", "together"), len(names)),
        "quorum": True,
        "held": False,
        "pre_vote": True,
        "slowdown": None,
        "in_flight": [],
        "leader": names[0],
        "say": why,
        "tone": "wait",
        "fog": why,
        "members": [member | _placement(row) | {"state": State.RUNNING, "fog": why} for row in etcd["members"]],
    }


def _placement(row: Status) -> Status:
    return {key: row[key] for key in ("name", "kind", "node", "machine") if key in row}
