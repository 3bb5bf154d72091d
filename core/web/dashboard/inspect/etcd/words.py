"""Why groups are odd, answered for the size there is. The numbers are those by which the quorum is judged."""

from core.lib.language import tr, trc, trn
from core.simulator.engine.lifecycle.etcd_status import SIZES, Size
from core.web.dashboard.inspect.etcd.facts import Group
from core.web.dashboard.inspect.panel import Why, well, wrong


def why(group: Group) -> Why:
    """The sentence on top."""
    if not group.has_quorum:
        return wrong(
            tr(
                "Why do writes fail? etcd has lost quorum ({state}). A write is committed only when a majority of "
                "the members has stored it. Any two majorities share a member, so a committed write survives a "
                "change of leader.",
                state=group.summary,
            )
        )
    size = SIZES[group.total - 1]
    if size.members == 1:
        return well(
            tr(
                "Why run more than one member? A single member commits writes on its own, but if it fails, the "
                "cluster state cannot be read or written. Three members tolerate the failure of any one of them."
            )
        )
    if size.members % 2:
        return well(tr("Why an odd number of members? {answer}", answer=odd(size)))
    return well(tr("Why avoid an even number of members? {answer}", answer=even(size, SIZES[group.total - 2])))


def odd(size: Size) -> str:
    """What one member fewer would cost, and one more not bring."""
    return tr(
        "Each write needs a quorum, which is a majority of the members: {quorum} of {members}. The cluster "
        "tolerates {bears}. One more member would raise the quorum to {next_quorum} of {next_members}, so "
        "the cluster would still tolerate only {bears}.",
        quorum=size.quorum,
        members=size.members,
        bears=bears(size),
        next_quorum=size.quorum + 1,
        next_members=size.members + 1,
    )


def even(size: Size, smaller: Size) -> str:
    """What the last member brought."""
    return tr(
        "Each write needs a quorum, which is a majority of the members: {quorum} of {members}. The cluster "
        "tolerates {bears}, the same as with {fewer}. The extra member adds a machine that can fail, but no "
        "fault tolerance.",
        quorum=size.quorum,
        members=size.members,
        bears=bears(size),
        fewer=smaller.members,
    )


def bears(size: Size) -> str:
    """Return the object of "tolerates": `no failures`, `one failure`, `2 failures`."""
    few = {0: trc("tolerates …", "no failures"), 1: trc("tolerates …", "one failure")}
    return few.get(size.spare) or trc("tolerates …", "{count} failures", count=size.spare)


def survives(size: Size) -> str:
    """`1 failure`"""
    return trn("{count} failure", "{count} failures", size.spare)
