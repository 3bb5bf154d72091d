"""Why a member is what it is: from what it hears now, and from the votes that led here."""

from collections.abc import Iterator

from core.analysis.why.leader import LEADS
from core.journal.terms import term
from core.lib.language import marked, tr, translate_noted, trc, trn
from core.models import State
from core.web.dashboard.inspect.member.facts import Entry, Member
from core.web.dashboard.inspect.panel import Why, well, wrong
from core.web.dashboard.templatetags.formatting import ago

REPLACE = marked(
    "A member with an empty disk refuses to start. Run etcdctl member remove and etcdctl member add, and then start it "
    "with --initial-cluster-state=existing."
)


def standing(member: Member) -> str:
    """Its role in a word; of a leader that can commit nothing, also why it is none: `leader, nobody follows`."""
    if not member.role:
        return term(member.state)
    if member.role == "leader" and is_deposed(member):
        return tr("leader without quorum") if member.followers else tr("leader without followers")
    return term(member.role)


def is_deposed(member: Member) -> bool:
    """Whether a leader leads in its own eyes only: it reaches too few, or a majority has another."""
    return len(member.hears) + 1 < member.group.needed or member.group.leader != member.name


def payload(entry: Entry) -> str:
    """What an entry writes."""
    if entry.voters:
        vote = tr("membership change, voters: {members}", members=", ".join(map(translate_noted, entry.voters)))
        learners = ", ".join(map(translate_noted, entry.learners))
        learn = trn("learner: {members}", "learners: {members}", len(entry.learners), members=learners)
        return f"{vote}; {learn}" if entry.learners else vote
    if entry.key is None:
        if entry.is_committed:
            return tr("no longer on record: it changed no key")
        return tr("discarded: the other members have a different entry at this index")
    return entry.key or tr("no-op that starts the term")


def why(member: Member) -> Why:
    """The sentence on top."""
    if member.state == State.STOPPED:
        return wrong(tr("Why is it not responding? {answer}", answer=stopped(member)))
    if member.state == State.PAUSED:
        return wrong(
            tr(
                "Why is it not responding? Its process is paused, so it does not send or receive messages. To the "
                "other members, this looks the same as a crash."
            )
        )
    if member.is_blank:
        return wrong(
            tr(
                "Why is it not voting? Its disk was wiped, so it has lost the log entries that it acknowledged "
                "earlier. It does not vote or start elections until a leader has restored its data."
            )
        )
    if member.is_learner:
        return learning(member)
    if member.role == "leader":
        return leading(member)
    if member.is_led:
        return well(
            tr(
                "Why is it a follower? It receives heartbeats from {leader}, the leader of term {term}, and "
                "replicates the leader's log.",
                leader=member.follows,
                term=member.term,
            )
        )
    return leaderless(member)


def notes(member: Member) -> tuple[str, ...]:
    """How to repair a wiped member, or in the `managed` layout how its repair differs from etcd."""
    if member.is_kubeadm:
        return (tr(REPLACE),) if member.is_blank else ()
    if not member.is_blank and not member.was_wiped:
        return ()
    return (
        tr(
            "Simulated: a member with an empty disk rejoins by itself here. Real etcd refuses to start it. On a real "
            "cluster, you run etcdctl member remove and etcdctl member add, and then start the member with "
            "--initial-cluster-state=existing."
        ),
    )


def learning(member: Member) -> Why:
    """It joined a group that ran already."""
    if not member.is_led:
        return wrong(
            tr(
                "Why can it not vote? It joined as a learner and cannot reach a leader right now. It must catch up "
                "with the leader's log before you can promote it."
            )
        )
    return well(
        tr(
            "Why can it not vote? It joined as a learner: it replicates the log from {leader} but does not "
            "count toward the quorum. You can promote it once it has caught up. A new member that voted "
            "immediately could raise the quorum before it had any data.",
            leader=member.follows,
        )
    )


def stopped(member: Member) -> str:
    """What is left of a member whose process is gone."""
    since = tr("It was stopped") if member.killed is None else tr("It was stopped {ago}", ago=ago(member.killed))
    if member.is_blank and member.is_kubeadm:
        return tr("{stopped} and its disk was wiped.", stopped=since)
    if member.is_kubeadm and not member.last_index:
        return tr("It was added to the cluster, but etcd has not started on its node yet.")
    if member.is_blank:
        return tr(
            "{stopped} and its disk was wiped. After a restart, it has no data and cannot vote until a leader "
            "has restored it.",
            stopped=since,
        )
    return tr(
        "{stopped}. Its data is still on disk. After a restart, it catches up from the leader's log as soon "
        "as there is a leader.",
        stopped=since,
    )


def leading(member: Member) -> Why:
    """Who elected it; and whether it still reaches those it leads."""
    group = member.group
    if is_deposed(member) and len(member.hears) + 1 >= group.needed:
        return wrong(
            tr(
                "Why does it still act as the leader? It has not learned yet that {leader} was elected in a newer "
                "term. It steps down when the next message from the new leader arrives.",
                leader=group.leader or trc("member", "another member"),
            )
        )
    if is_deposed(member):
        return wrong(
            tr(
                "Why does it still act as the leader? It has not detected yet that it lost quorum. It reaches "
                "{reached} of {total} members, including itself, but a write needs {needed}, so it cannot commit "
                "anything. It steps down after an election timeout without quorum, or when it sees a newer term.",
                total=group.total,
                reached=len(member.hears) + 1,
                needed=group.needed,
            )
        )
    if len(member.voters) < group.needed:
        return well(
            tr(
                "Why is it the leader? It won the election for term {term}, but the votes are no longer on record. "
                "All writes go through the leader.",
                term=member.term,
            )
        )
    return well(" ".join(election(member)))


def election(member: Member) -> Iterator[str]:
    """How it became leader, sentence by sentence."""
    votes = {
        "term": member.term,
        "votes": len(member.voters),
        "total": member.group.total,
        "voters": ", ".join(member.voters),
    }
    yield tr(LEADS.question)
    if member.elected is None:
        yield tr("It was elected in term {term} with {votes} of {total} votes: {voters}.", **votes)
    else:
        yield tr(
            "It was elected {ago} in term {term}, with {votes} of {total} votes: {voters}.",
            ago=ago(member.elected),
            **votes,
        )
    if member.waited:
        yield tr("It was the first eligible member to request votes: {reason}.", reason=member.waited)
    yield tr("All writes go through the leader.")


def isolation(member: Member) -> Iterator[str]:
    """Whom it hears, who are too few, sentence by sentence."""
    if member.hears:
        heard = tr("It can reach only {members}", members=", ".join(member.hears))
    else:
        heard = tr("It cannot reach any other member")
    yield tr("Why does it have no leader?")
    if member.follows:
        yield tr(
            "{hears}, so it cannot form a quorum and its election attempts fail. It last followed {leader} in "
            "term {term}.",
            hears=heard,
            leader=member.follows,
            term=member.term,
        )
    else:
        yield tr(
            "{hears}, so it cannot form a quorum and its election attempts fail. Its latest term is {term}.",
            hears=heard,
            term=member.term,
        )
    if member.group.leader:
        yield tr(
            "{leader} is the leader on the other side of the partition, and its writes do not reach this member.",
            leader=member.group.leader,
        )


def leaderless(member: Member) -> Why:
    """A follower that hears no leader, or a candidate."""
    group = member.group
    if len(member.hears) + 1 < group.needed:
        return wrong(" ".join(isolation(member)))
    if not group.has_quorum:
        return wrong(
            tr(
                "Why is there no leader? The members that still have their data and can reach each other do not "
                "form a quorum. No member can win an election after term {term}, so all writes fail.",
                term=member.term,
            )
        )
    if group.leader in member.hears:
        return well(
            tr(
                "Why is it not a follower yet? {leader} is the leader. This member becomes its follower when the "
                "next heartbeat arrives.",
                leader=group.leader,
            )
        )
    return well(
        tr(
            "Why is it a {role}? It received no heartbeat from a leader within the election timeout, and an "
            "election is in progress (term {term}).",
            role=term(member.role),
            term=member.term,
        )
    )
