"""Reports the status of an etcd cluster for the dashboard and `manage.py status`, without taking the cluster's lock."""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from django.db.models import QuerySet

from core.journal.reading import rows_as_of
from core.kubernetes.etcd import member_history
from core.kubernetes.etcd.conditions import Conditions, conditions_now, conditions_of
from core.kubernetes.etcd.connectivity import are_connected, committed_configuration, leader_of, voter_states
from core.kubernetes.etcd.election_timers import hears_leader, timer_of
from core.kubernetes.etcd.envelopes import Envelope
from core.kubernetes.etcd.impact import quorum_with_caveat, slowdown
from core.kubernetes.etcd.member_store import members_of, read_rows
from core.kubernetes.etcd.members import Member
from core.kubernetes.etcd.raft import Configuration, Log
from core.kubernetes.etcd.raft.quorum import followers
from core.lib.language import noted
from core.models import Cluster, Fault, Revision
from core.models.prepared import prepared

GONE = noted("a removed member")
TAIL = 12  # log entries shown of each member
LEARNER = "learner"  # also how a member whose disk was replaced is shown until it is filled again


def group_status(cluster_id: int) -> dict[str, Any]:
    """Return the current quorum, leader and members of a cluster's etcd, as JSON values.

    say, tone   the summary and the status color of the quorum of the `total` voters (`quorum_state`)
    leader      the leader that reaches a majority; a partitioned member can also consider itself the leader
    in_flight   the Raft messages that have not arrived
    slowdown    how slow links and disks affect a write (`impact`)

    For each member, `follows` is the leader that it knows, `hears` lists the members that it reaches, including itself,
    `timer` is its election timer (`election_timers`), and `tally` has the votes of its last campaign.
    """
    members = members_of(read_rows(cluster_id), seed=0)  # no election runs here, so the seed is unused
    return status_of(cluster_id, members, conditions_now(cluster_id, members))


def group_status_then(cluster_id: int, seq: int, last: int | None, faults: Iterable[Fault]) -> dict[str, Any]:
    """Return the quorum, leader and members as they were at the journal's sequence number `seq`.

    `last` is the last Raft log index at that time, or None if the log has not grown since. `faults` were active then.
    """
    return status_of(cluster_id, *members_at(cluster_id, seq, last, faults))


def members_at(cluster_id: int, seq: int, last: int | None, faults: Iterable[Fault]) -> tuple[list[Member], Conditions]:
    """Return the members as they were at the journal's sequence number `seq`, and the effects of `faults` on them."""
    present = read_rows(cluster_id)  # read first, so that a concurrent change is in the undo records
    notes = rows_as_of(cluster_id, seq, member_history.MEMBERS, notes=1)
    rows = [member_history.row_of(note) for note in notes.values() if note is not None]
    members = members_of(rows or present, seed=0)
    conditions = conditions_of(members, faults)
    if last is not None:
        member_history.truncate_logs(members, last, conditions)
    return members, conditions


def status_of(cluster_id: int, members: Sequence[Member], conditions: Conditions) -> dict[str, Any]:
    """Return the quorum, the leader and each member's Raft state as JSON values. See `group_status` for the fields."""
    names = {member.id: member.name for member in members}
    keys = _keys(cluster_id, members)
    cut = conditions.cut
    voters, learners = voter_states(members, conditions), committed_configuration(members).learners
    leading = [id for id, one in voters.items() if one.leads and followers(id, voters)]
    leader = max(leading, key=lambda id: voters[id].term, default=None)
    found = quorum_with_caveat(members, conditions)
    is_ticking = found.quorum or leader_of(members) is not None or conditions.needs_heartbeats  # see `ticker`
    led = {member.id for member in members if member.id in leading or hears_leader(member, members, cut)}
    in_flight = sorted((envelope for member in members for envelope in member.inbox), key=lambda one: one.id)
    return {
        "quorum": found.quorum,
        "total": found.total,
        "needed": found.needed,
        "alive": found.alive,
        "together": found.together,
        "say": found.summary,
        "tone": found.tone,
        "leader": names[leader] if leader is not None else None,
        "held": conditions.is_held,
        "pre_vote": conditions.pre_vote,
        "slowdown": slowdown(members, conditions),
        "in_flight": [_message(envelope, names, is_held=conditions.is_held) for envelope in in_flight],
        "members": [
            _member(member, names, keys, votes=member.id not in learners)
            | {
                "hears": [other.name for other in members if are_connected(member, other, cut)],
                "timer": timer_of(member, is_led=member.id in led, is_ticking=is_ticking),
                "fsync": conditions.fsync.get(member.id, 0.0),
            }
            for member in members
        ],
    }


def applied_revision(cluster: Cluster, member: Member, members: Sequence[Member]) -> int:
    """Return the newest revision that a member has applied."""
    commit = member.log.commit
    if commit == max(each.log.commit for each in members):
        return cluster.revision
    applied = Revision.objects.filter(cluster=cluster, index__lte=commit, revision__isnull=False).order_by("-index")
    return max(applied.values_list("revision", flat=True).first() or 0, cluster.compacted)


def _message(envelope: Envelope, names: Mapping[int, str], *, is_held: bool) -> dict[str, Any]:
    message = envelope.message
    return {
        "id": envelope.id,
        "type": message.type,
        "from": names.get(message.sender, GONE),
        "to": names.get(message.receiver, GONE),
        "term": message.term,
        "index": message.index,
        "log_term": message.log_term,
        "entries": sum(last - first + 1 for _, first, last in message.entries),
        "commit": message.commit,
        "reject": message.reject,
        "due": None if is_held else round(envelope.due, 3),
    }


def _member(
    member: Member, names: Mapping[int, str], keys: Mapping[tuple[int, int], str], *, votes: bool
) -> dict[str, Any]:
    log, (term, vote, commit, blank) = member.log, member.hard_state
    memory = member.raft.memory if member.raft is not None else None
    progress = {names[id]: one for id, one in memory.progress.items() if id in names} if memory is not None else {}
    return {
        "name": member.name,
        "role": None if memory is None else LEARNER if blank or not votes else memory.role,
        "blank": blank,
        "votes": votes,
        "follows": names.get(memory.leader) if memory is not None else None,
        "term": term,
        "vote": names.get(vote),
        "tally": {names[id]: granted for id, granted in memory.votes.items() if id in names} if memory else {},
        "commit": commit,
        "applied": commit,
        "last_index": log.last_index,
        "snapshot_index": log.snapshot_index,
        "runs": log.runs,
        "groups": [(index, *_named(held, names)) for index, held in log.configurations if index],
        "log": [(index, term, keys.get((index, term))) for index, term in _tail(log)],
        "match": {peer: one.match for peer, one in progress.items()},
        "next": {peer: one.next for peer, one in progress.items()},
        "sending": {peer: one.state for peer, one in progress.items()},
        "state": member.state,
        "client_url": None,
    }


def _named(held: Configuration, names: Mapping[int, str]) -> tuple[list[str], list[str]]:
    """Return the names of a configuration's voters and learners, with a placeholder for a removed member."""
    return [names.get(id, GONE) for id in held.voters], [names.get(id, GONE) for id in held.learners]


def _tail(log: Log) -> list[tuple[int, int]]:
    """Return the (index, term) of the log's last entries, oldest first."""
    first = max(log.snapshot_index, log.last_index - TAIL) + 1
    return [(index, term) for term, start, end in log.slice(first, log.last_index) for index in range(start, end + 1)]


def _keys(cluster_id: int, members: Sequence[Member]) -> dict[tuple[int, int], str]:
    """Return the key that each of the members' last log entries wrote, by (index, term), if the entry is still stored."""
    spans = {(tail[0][0], tail[-1][0]) for member in members if (tail := _tail(member.log))}
    return {(index, term): key for span in spans for index, term, key in _entries(cluster_id, *span)}


@prepared
def _entries(cluster_id: int, first: int, last: int) -> QuerySet[Revision, tuple[int, int, str]]:
    return Revision.objects.filter(cluster_id=cluster_id, index__range=(first, last)).values_list(
        "index", "term", "key"
    )
