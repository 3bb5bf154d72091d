"""The Raft panel: the members' logs side by side, the messages in flight, and the buttons that drive both."""

from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.impairments import ETCD
from core.lib.language import tr
from core.models import State
from core.web.dashboard.inspect.panel import Act, Panel
from core.web.dashboard.inspect.raft import logs, words

MESSAGES_SHOWN = 12
LEADER = "leader"


class MemberRow(NamedTuple):
    """A member's status, the end of its log, and its buttons."""

    member: Mapping[str, Any]
    cells: list[logs.Cell]
    acts: tuple[Act, ...]


class MessageRow(NamedTuple):
    """A message in flight, its meaning, and its buttons."""

    message: Mapping[str, Any]
    meaning: str
    acts: tuple[Act, ...]


def raft(view: ClusterView, subject: str) -> Panel:
    """Return the panel of the one Raft group. `subject` is empty."""
    etcd = view.status["etcd"]
    members, in_flight = [member for member in etcd["members"] if "fog" not in member], etcd["in_flight"]
    shown = logs.indexes(members)
    return Panel(
        kick="etcd",
        title=tr("Raft by hand"),
        tone="etcd",
        why=words.why({**etcd, "members": members}),
        commands=("etcdctl endpoint status --cluster -w table", "etcdctl move-leader MEMBER_ID"),
        rows={
            "switches": tuple(_switches(etcd)),
            "is_held": etcd["held"],
            "is_paused": view.status["clock"]["paused"],
            "indexes": shown,
            "members": [
                MemberRow(each, logs.cells(each, members, shown), _member_acts(each, etcd)) for each in members
            ],
            "in_flight": [_message(message) for message in in_flight[:MESSAGES_SHOWN]],
            "count": len(in_flight),
            "more": max(0, len(in_flight) - MESSAGES_SHOWN),
            "for_all": (
                Act("deliver", ETCD, "", tr("Deliver next")),
                Act("deliver", ETCD, "all", tr("Deliver all")),
                Act("discard", ETCD, "all", tr("Drop all")),
            ),
        },
    )


def _switches(etcd: Mapping[str, Any]) -> Iterator[Act]:
    if etcd["held"]:
        yield Act("release", ETCD, label=tr("Release messages"))
    else:
        yield Act("hold", ETCD, label=tr("Hold messages"))
    if etcd["pre_vote"]:
        yield Act("prevote", ETCD, "off", tr("Disable PreVote"))
    else:
        yield Act("prevote", ETCD, "on", tr("Enable PreVote"))


def _member_acts(member: Mapping[str, Any], etcd: Mapping[str, Any]) -> tuple[Act, ...]:
    name = member["name"]
    if member["state"] != State.RUNNING or not member["votes"] or member["blank"]:
        return ()
    if member["role"] == LEADER:
        return Act("campaign", name, label=tr("Heartbeat")), Act("propose", name, label=tr("New entry"))
    can_transfer = etcd["leader"] and member["role"] == "follower"
    transfer = (Act("transfer", name, label=tr("Make leader")),) if can_transfer else ()
    return Act("campaign", name, label=tr("Time out")), *transfer


def _message(message: Mapping[str, Any]) -> MessageRow:
    id = str(message["id"])
    acts = Act("deliver", ETCD, id, tr("Deliver")), Act("discard", ETCD, id, tr("Drop"))
    return MessageRow(message, words.meaning(message), acts)
