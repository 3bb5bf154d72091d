"""The text view says in a word what the panels say at length."""

import pytest

from core.analysis.readmodel.cluster_view import ClusterView
from core.journal.events import ComponentChanged, Intervened
from core.web.dashboard.inspect.pod.brief import brief
from core.web.dashboard.inspect.silence import unreachable_nodes
from core.web.dashboard.inspect.text_view import log, tables
from tests.support.builders import make_node, make_pod
from tests.support.volumes import make_claim
from tests.support.web.dashboard.demo import working_world
from tests.support.web.dashboard.scene import member, past, scene
from tests.support.world import World

pytestmark = pytest.mark.quick


def test_nodes_are_machines_and_objects() -> None:
    objects = make_node("worker-1").obj(), make_node("ghost").obj(), make_pod("a").on("worker-1").obj()
    moment = scene(*objects, machines=("worker-1", "worker-2"), states={"kubelet/worker-1": "paused"})
    rows = [(row.name, row.word, row.state, row.pods, row.broken, len(row.acts)) for row in tables.nodes(moment)]
    assert rows == [
        ("worker-1", "Ready", "running", 1, "kubelet paused", 2),
        ("worker-2", "not registered", "running", 0, "", 2),
        ("ghost", "Ready", "", 0, "", 0),
    ]


def test_pods_that_nobody_hears_of_are_as_they_were_when_last_heard() -> None:
    pods = make_pod("a").on("worker-1").phase("Running").obj(), make_pod("b").on("worker-2").phase("Running").obj()
    moment = scene(*pods, machines=("worker-1", "worker-2"), cuts=[("node/worker-1", "apiserver")])
    unheard = unreachable_nodes(moment)
    assert [(brief(pod, unheard).status_text, brief(pod, unheard).tone) for pod in pods] == [
        ("Running (last reported)", "gone"),
        ("Running", "ok"),
    ]
    assert tables.nodes(moment)[0].broken == "partitioned from the API server"


@pytest.mark.django_db(transaction=True)
def test_volumes_say_where_they_are_and_who_uses_them() -> None:
    world = World(workers=1)
    world.run(5)
    assert tables.tables(ClusterView.of(world.cluster))["volumes"] == []
    world.create("persistentvolumeclaims", make_claim(storageClassName="standard-immediate"))
    world.run(5)
    ((one, tally, lacks),) = tables.tables(ClusterView.of(world.cluster))["volumes"]
    assert (one.subject, one.size, tally, lacks) == ("claim/default/data", "1Gi", "Bound", False)


def test_old_leader_that_is_cut_off_is_a_leader_nobody_follows() -> None:
    rows = [member("etcd-0", "leader", hears=["etcd-0"]), member("etcd-1", "leader", term=3), member("etcd-2", term=3)]
    moment = scene(members=rows)
    assert [tables.member(moment, name)[1] for name in ("etcd-0", "etcd-1")] == ["leader without followers", "leader"]


def test_cut_wire_can_be_joined() -> None:
    ends, (join,) = tables.cut(frozenset(("node/worker-1", "apiserver")))
    assert (ends, join.verb, join.target, join.peer) == (
        "node/worker-1 – apiserver",
        "heal",
        "node/worker-1",
        "apiserver",
    )


def test_log_is_in_the_order_of_the_cluster_own_time() -> None:
    journal = [past(ComponentChanged("scheduler", "stopped"), 9), past(Intervened("kill", "scheduler"), 10)]
    assert log.lines(scene(journal=journal), 100) == [
        ("00:01:31", "scheduler is stopped", "?at=91.00"),
        ("00:01:30", "scheduler was killed", "?at=90.00"),
    ]


@pytest.mark.django_db(transaction=True)
def test_every_table_is_filled_from_a_cluster_at_work() -> None:
    found = tables.tables(ClusterView.of(working_world("lab").cluster))
    empty = {name for name, rows in found.items() if not rows}
    problems = {"notes", "cuts", "impairments", "failures", "unmet_references", "undone_work", "more_undone_work"}
    assert empty == problems | {"more_pods", "noticed_objects", "pools", "requests", "tunnels", "volumes"}
    assert [tally for _, tally, _ in found["workloads"]] == ["4 of 4 ready"]
    assert found["simulated"].startswith(
        "Container processes are simulated: no real program runs, and their output and resource usage are generated."
    )
