"""The Raft panel's sentences about the group and about each message."""

from collections.abc import Mapping
from typing import Any

from core.lib.language import marked, tr
from core.web.dashboard.inspect.panel import Why, well, wrong
from core.web.dashboard.inspect.raft.logs import first_conflict

MEANINGS = {
    # (type, whether it is a rejection) → its meaning
    ("MsgPreVote", False): marked("Would you vote for me in term {term}?"),
    ("MsgPreVoteResp", False): marked("I would vote for you."),
    ("MsgPreVoteResp", True): marked("I would not vote for you."),
    ("MsgVote", False): marked("Vote for me in term {term}."),
    ("MsgVoteResp", False): marked("You have my vote in term {term}."),
    ("MsgVoteResp", True): marked("You do not get my vote in term {term}."),
    ("MsgApp", False): marked("Append up to index {last}. Committed: {commit}."),
    ("MsgAppResp", False): marked("My term is {term}, and my log matches up to {index}."),
    ("MsgAppResp", True): marked("My log does not match at index {index}."),
    ("MsgHeartbeat", False): marked("I am the leader of term {term}."),
    ("MsgHeartbeatResp", False): marked("I follow you in term {term}."),
    ("MsgSnap", False): marked("Replace your log with this snapshot."),
    ("MsgTimeoutNow", False): marked("Start an election now."),
}


def meaning(message: Mapping[str, Any]) -> str:
    """Return what a message in flight tells its receiver."""
    if message["type"] == "MsgApp" and not message["entries"]:
        return tr("No new entries. Committed: {commit}.", commit=message["commit"])
    text = MEANINGS.get((message["type"], message["reject"])) or MEANINGS[message["type"], False]
    values = {name: message[name] for name in ("term", "index", "commit")}
    return tr(text, last=message["index"] + message["entries"], **values)


def why(etcd: Mapping[str, Any]) -> Why:
    """Return the sentence on top."""
    members = etcd["members"]
    if (index := first_conflict(members)) is not None:
        return wrong(
            tr(
                "Why do the logs differ? Two leaders each appended an entry at index {index}. Only one can be committed, "
                "and the other is overwritten.",
                index=index,
            )
        )
    candidates = [member["name"] for member in members if member["role"] == "candidate"]
    if len(candidates) > 1:
        return wrong(
            tr(
                "Who wins? Each candidate ({names}) has voted for itself. If none gets {needed} votes, the vote is split, "
                "and the next timeout starts a new term.",
                names=", ".join(candidates),
                needed=etcd["needed"],
            )
        )
    if etcd["held"]:
        return well(tr("What happens next? You decide: every message waits, and no timer expires unless you force it."))
    return well(tr("How does Raft work, step by step? Hold the messages, and then deliver or drop each one yourself."))
