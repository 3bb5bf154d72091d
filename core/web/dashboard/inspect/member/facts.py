"""What is so of one member. What it believes (term, vote, whom it follows) is its own; whom it hears is so."""

from dataclasses import dataclass
from typing import Any

from core.analysis.readmodel.cluster_view import ClusterView, NothingThere
from core.journal.events import Elected, Intervened
from core.journal.sentences import reason
from core.lib.language import tr
from core.models import Revision, State
from core.simulator.engine.lifecycle.status import holds

LOG_SHOWN = 9  # entries

NOBODY: tuple[tuple[str, ...], tuple[str, ...]] = ((), ())

Row = dict[str, Any]
"""A member as `core.simulator.engine.lifecycle.status` tells it."""


@dataclass(frozen=True, slots=True)
class Entry:
    """One entry of the member's log, and the members that hold it. `key` is what it writes: empty for the no-op that opens a
    term, None when that is forgotten, because nothing came of it. One that changed the group lists who voted and who
    learned from then on."""

    index: int
    term: int
    key: str | None
    is_committed: bool
    held: tuple[str, ...]
    voters: tuple[str, ...] = ()
    learners: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Peer:
    """Another member as this one has to do with it. `match`: up to which index it holds the log, as far as is known."""

    name: str
    role: str
    state: str
    term: int
    match: int | None
    is_cut: bool  # the wire between the two


@dataclass(frozen=True, slots=True)
class Group:
    """What holds for all members: `needed` of `total` must confirm a write, and `leader` reaches that many."""

    total: int
    needed: int
    has_quorum: bool
    leader: str | None


@dataclass(frozen=True, slots=True)
class Member:
    """
    role         leader, follower, candidate …; empty while it is stopped
    is_learner   it has no vote until it is promoted
    is_blank     its disk was replaced, and no leader has filled it yet
    voted_for    the member it gave its vote of this term, if any
    follows      whom it takes for the leader, if anybody
    is_led       whether whom it follows leads indeed, in its own term, and is heard
    hears        the others it can talk with now
    followers    the others that take it for the leader, of those it hears
    voters       who elected it, if it leads and that is still remembered; itself included
    elected      seconds since it became leader, if that is still remembered
    waited       how long it had waited for a leader then, and others would have, in words; nothing if none can be compared
    timeout      seconds without a leader after which it stands for election, if it may
    killed       seconds since somebody stopped it, if it is stopped
    was_wiped    whether the journal records a wipe of its disk
    """

    name: str
    state: str
    role: str
    is_blank: bool
    term: int
    voted_for: str | None
    follows: str | None
    is_led: bool
    hears: tuple[str, ...]
    followers: tuple[str, ...]
    group: Group
    is_learner: bool = False
    voters: tuple[str, ...] = ()
    elected: float | None = None
    waited: str = ""
    timeout: float | None = None
    killed: float | None = None
    commit: int = 0
    last_index: int = 0
    log: tuple[Entry, ...] = ()
    peers: tuple[Peer, ...] = ()
    was_wiped: bool = False
    is_kubeadm: bool = False


def read(view: ClusterView, name: str) -> Member:
    """Raises NothingThere."""
    etcd = view.status["etcd"]
    members = {row["name"]: row for row in etcd["members"]}
    if name not in members:
        raise NothingThere(tr("unknown etcd member {name}; choose from: {known}", name=name, known=", ".join(members)))
    row, others = members[name], [one for one in etcd["members"] if one["name"] != name]
    hears = tuple(peer for peer in row["hears"] if peer != name)
    leader = members.get(row["follows"] or "")
    leads = row["role"] == "leader"
    won = view.journal(Elected, most=1, member=name, term=row["term"]) if leads else []
    killed = view.journal(Intervened, most=1, target=name, verb="kill") if row["state"] == State.STOPPED else []
    return Member(
        name=name,
        state=row["state"],
        role=row["role"] or "",
        is_blank=row["blank"],
        term=row["term"],
        voted_for=row["vote"],
        follows=row["follows"],
        is_led=leader is not None
        and leader["name"] in hears
        and (leader["role"], leader["term"]) == ("leader", row["term"]),
        hears=hears,
        followers=tuple(one["name"] for one in others if one["name"] in hears and one["follows"] == name),
        group=Group(etcd["total"], etcd["needed"], etcd["quorum"], etcd["leader"]),
        is_learner=not row["votes"],
        voters=won[0].event.voters if won else (),
        elected=won[0].age if won else None,
        waited=reason(won[0].event) if won and len(won[0].event.waits) > 1 else "",
        timeout=row["timer"]["of"] if row["timer"] and not leads else None,
        killed=killed[0].age if killed else None,
        commit=row["commit"],
        last_index=row["last_index"],
        log=log(row, etcd["members"]),
        peers=tuple(peer(view, row, other) for other in others),
        was_wiped=bool(view.journal(Intervened, most=1, target=name, verb="wipe")),
        is_kubeadm=view.cluster.is_kubeadm,
    )


def revision_at(view: ClusterView, index: int) -> int:
    """The revision a member is at that has applied the log up to `index`, as `etcdctl endpoint status` shows it."""
    applied = Revision.objects.filter(cluster=view.cluster, index__lte=index, revision__isnull=False)
    return applied.order_by("-index").values_list("revision", flat=True).first() or 0


def log(row: Row, members: list[Row]) -> tuple[Entry, ...]:
    """The member's newest entries, newest first."""
    groups = {index: (tuple(voters), tuple(learners)) for index, voters, learners in row["groups"]}
    return tuple(
        Entry(
            index=index,
            term=term,
            key=key and key.removeprefix("/registry/"),
            is_committed=index <= row["commit"],
            held=tuple(one["name"] for one in members if holds(one, index, term)),
            voters=groups.get(index, NOBODY)[0],
            learners=groups.get(index, NOBODY)[1],
        )
        for index, term, key in reversed(row["log"][-LOG_SHOWN:])
    )


def peer(view: ClusterView, row: Row, other: Row) -> Peer:
    """Only a leader knows how far another's log matches its own; of others the log's own end is shown."""
    return Peer(
        name=other["name"],
        role=other["role"] or other["state"],
        state=other["state"],
        term=other["term"],
        match=row["match"].get(other["name"]) if row["match"] else other["last_index"],
        is_cut=frozenset((row["name"], other["name"])) in view.cuts,
    )
