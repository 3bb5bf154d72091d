"""The etcd group as a whole: why it is odd, and who belongs to it."""

import pytest

from core.analysis.readmodel.cluster_view import ClusterView
from core.simulator.engine.lifecycle.etcd_status import SIZES
from core.web.dashboard.inspect.etcd import facts, words
from core.web.dashboard.inspect.etcd.facts import Group
from core.web.dashboard.inspect.etcd.panel import etcd
from tests.support.web.dashboard.scene import member, scene
from tests.support.world import World

pytestmark = pytest.mark.quick


def whole(total: int) -> Group:
    return Group(total, SIZES[total - 1].quorum, True, "etcd-0", "all well", (), "etcd-7")


WELL = {
    1: ("A single member commits writes on its own, but if it fails, the cluster state cannot be read or written."),
    2: (
        "Why avoid an even number of members? Each write needs a quorum, which is a majority of the members: "
        "2 of 2. The cluster tolerates no failures, the same as with 1."
    ),
    3: (
        "Why an odd number of members? Each write needs a quorum, which is a majority of the members: 2 of 3. "
        "The cluster tolerates one failure. One more member would raise the quorum to 3 of 4, so the cluster "
        "would still tolerate only one failure."
    ),
    4: (
        "Why avoid an even number of members? Each write needs a quorum, which is a majority of the members: "
        "3 of 4. The cluster tolerates one failure, the same as with 3. The extra member adds a machine that "
        "can fail, but no fault tolerance."
    ),
    7: (
        "Why an odd number of members? Each write needs a quorum, which is a majority of the members: 4 of 7. "
        "The cluster tolerates 3 failures. One more member would raise the quorum to 5 of 8, so the cluster "
        "would still tolerate only 3 failures."
    ),
}


@pytest.mark.parametrize(("total", "says"), WELL.items())
def test_gauge_answers_why_groups_are_odd(total: int, says: str) -> None:
    why = words.why(whole(total))
    assert says in why.text
    assert not why.is_wrong


def test_lost_quorum_is_explained_by_majorities() -> None:
    why = words.why(Group(3, 2, False, None, "1 of 3 running: no writes, quorum needs 2", (), "etcd-3"))
    assert (
        "etcd has lost quorum (1 of 3 running: no writes, quorum needs 2). A write is committed only when a "
        "majority of the members has stored it."
    ) in why.text
    assert why.is_wrong


def test_next_member_takes_no_name_that_was_given() -> None:
    rows = [member("etcd-0", "leader"), member("etcd-4", votes=False)]
    found = facts.read(scene(members=rows))
    assert found.newcomer == "etcd-5"
    assert [(one.name, one.votes) for one in found.members] == [("etcd-0", True), ("etcd-4", False)]


@pytest.mark.django_db(transaction=True)
def test_api_servers_are_all_who_watch_the_store() -> None:
    world = World()
    world.run(5)
    panel = etcd(ClusterView.of(world.cluster), "")
    here, *others = panel.rows["readers"]
    assert [each.process for each in others] == ["worker"]
    assert (here.process, here.prefix, here.delivered) == ("web", "/registry/", here.revision - here.since)
    assert (
        "Each process of this simulator contains one, which reads all changes in order." in panel.rows["about_readers"]
    )
    before = here.revision
    world.run(60)
    here, *_ = etcd(ClusterView.of(world.cluster), "").rows["readers"]
    assert here.delivered == here.revision - here.since > 0
    assert here.revision > before
