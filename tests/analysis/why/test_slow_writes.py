"""Why writes are slow or do not commit, while every member runs."""

from dataclasses import replace

import pytest

from core.analysis.readmodel.cluster_view import ClusterView
from tests.support.analysis.why.asked import asked
from tests.support.simulator.engine.faults import fault
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.mark.parametrize(
    ("faults", "sentences"),
    [
        (
            ["slow etcd-0 200ms", "slow etcd-1 200ms", "slow etcd-2 200ms"],
            ["A quorum must store each write, and the fastest one", "0.4 s. [fails] A fault affects etcd-"],
        ),
        (["lose etcd 10%"], ["can be lost or late. [fails] A fault affects etcd: "]),
        (
            ["delay etcd 5s"],
            [
                "and no quorum is that fast. [fails] A fault affects etcd: a delay of 5s.",
                "once the links and disks of a quorum are fast enough",
            ],
        ),
        (["block etcd-0 etcd-1", "block etcd-1 etcd-2", "block etcd-2 etcd-0"], ["the link from etcd-2 to etcd-0"]),
        (["hold etcd"], ["Raft messages are held, so no entry", "when you deliver its messages or release them all"]),
    ],
)
def test_why_names_the_cause(faults, sentences):
    world = World()
    for line in faults:
        fault(world, line)
    world.run(3)
    world.cluster.refresh_from_db()
    text, _ = asked(replace(ClusterView.bare(world.cluster), now=world.now), "etcd/")
    assert [sentence for sentence in sentences if sentence not in text] == []
