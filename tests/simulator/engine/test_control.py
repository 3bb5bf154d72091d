"""The hand on the clock."""

import re

import pytest

from core.lib.kube.objects import is_true
from core.lib.kube.requests import PatchType
from core.lib.kube.resources import LEASES
from core.models import Cluster, JournalEntry, Revision
from core.simulator.engine.clock import WallClock
from core.simulator.engine.creation import clusters
from core.simulator.engine.loop import control
from core.simulator.engine.loop.host import Host
from core.simulator.faults import act
from tests.support.world import START, World

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def cluster():
    cluster = World(workers=1).cluster
    control.pause(cluster)
    return cluster


def deployment(replicas):
    labels = {"app": "web"}
    template = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "c", "image": "nginx"}]}}
    return {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": {"name": "web", "namespace": "default"},
        "spec": {"replicas": replicas, "selector": {"matchLabels": labels}, "template": template},
    }


def test_paused_time_stands_still(cluster):
    assert cluster.virtual_time(WallClock().wall() + 100) == cluster.clock_base


def test_speed_changes_pace_without_a_jump(cluster):
    control.resume(cluster)
    before = cluster.virtual_time(WallClock().wall())
    control.set_speed(cluster, 20)
    wall = WallClock().wall()
    assert cluster.virtual_time(wall) - before < 5
    assert cluster.virtual_time(wall + 10) - cluster.virtual_time(wall) == pytest.approx(200)


@pytest.mark.parametrize("speed", [0, -1, 0.01, 1000, float("nan"), float("inf")])
def test_impossible_speeds_are_refused_in_a_sentence(cluster, speed):
    with pytest.raises(ValueError, match=r"the speed must be from 0\.05 to 100"):
        control.set_speed(cluster, speed)


def test_a_running_cluster_cannot_be_stepped(cluster):
    control.resume(cluster)
    with pytest.raises(ValueError, match="pause it before you step"):
        control.step(cluster)


def test_steps_unfold_a_deployment_one_change_at_a_time(cluster):
    world = World("stepped", workers=1)
    world.run(5)
    control.pause(world.cluster)
    world.create("deployments.apps", deployment(1))
    told = [control.step(world.cluster) for _ in range(12)]
    story = " ".join(told)
    assert story.index("create replicasets.apps") < story.index("create pods") < story.index("create pods/binding")


def test_what_a_step_did_is_told_with_that_step(cluster):
    world = World("told", workers=1)
    control.pause(world.cluster)
    Cluster.objects.filter(pk=world.cluster.pk).update(watched_until=1e12)
    world.create("deployments.apps", deployment(2))
    notes = []
    for _ in range(6):
        before = Cluster.read(world.cluster.pk).journal_seq
        said = control.step(world.cluster)
        told = JournalEntry.objects.filter(cluster=world.cluster, kind="reconcile", seq__gt=before)
        notes.append((said, [data["note"] for data in told.values_list("data", flat=True)]))
    assert "created 2 Pods" in next(told for said, told in notes if said.startswith("replicaset: create pods"))


def test_stepping_moves_the_clock_to_the_next_timer(cluster):
    before = cluster.clock_base
    for _ in range(3):
        control.step(cluster)
    assert cluster.clock_base > before
    assert cluster.paused


def test_what_is_done_to_the_clock_is_journaled(cluster):
    control.resume(cluster)
    kinds = JournalEntry.objects.filter(cluster=cluster, kind="clock").order_by("seq").values_list("data", flat=True)
    assert [entry["paused"] for entry in kinds] == [True, False]


def test_taking_a_cluster_over_to_step_it_restarts_nothing_in_it():
    world = World("taken-over", workers=2, profile="realistic")
    world.run(60)
    before = {event["metadata"]["name"] for event in world.all("events")}
    control.pause(world.cluster)
    world.cluster.clock_base = world.now  # the test's own clock was ahead of the row's
    world.cluster.save(update_fields=["clock_base"])
    for _ in range(8):
        control.step(world.cluster)
    told = [event["reason"] for event in world.all("events") if event["metadata"]["name"] not in before]
    assert "Starting" not in told
    assert "NodeNotReady" not in told
    assert all(is_true(node, "Ready") for node in world.all("nodes"))


def rest(world):
    """Pause as a worker's clock would have it: the test's own clock was ahead of the row's."""
    control.pause(world.cluster)
    world.cluster.clock_base = world.now
    world.cluster.save(update_fields=["clock_base"])


def test_first_step_after_a_worker_drove_is_the_first_thing_to_do():
    world = World("idle", workers=3)
    world.run(64)
    told_before = {event["metadata"]["name"] for event in world.all("events")}
    rest(world)
    world.create("deployments.apps", deployment(1))
    assert control.step(world.cluster).startswith("deployment: create replicasets.apps")
    told = [event["reason"] for event in world.all("events") if event["metadata"]["name"] not in told_before]
    assert "RegisteredNode" not in told


def test_leases_are_renewed_on_time_by_whoever_takes_over():
    world = World("renewed", workers=2)
    world.run(64)
    rest(world)
    told = control.step(world.cluster)
    renewals = Revision.objects.filter(cluster=world.cluster, resource=LEASES, time__gt=START + 64)
    times = {round(time - START, 1) for time in renewals.values_list("time", flat=True)}
    assert times == {70, 80, 90, 100, 110, 120, 130}
    assert "update leases.coordination.k8s.io" in told  # nothing else has happened for a minute


def test_a_step_skips_the_renewals_that_are_due_with_a_change():
    world = World("due", workers=3)
    world.run(69.5)
    world.clock.time += 0.5
    rest(world)
    steps = steps_of(world, 6)
    assert steps[0]["did"].startswith("The deployment controller created ReplicaSet")
    assert not [step for step in steps if "Lease" in step["did"] + step["then"]]
    for first, last in (step["revisions"] for step in steps):
        assert not Revision.objects.filter(cluster=world.cluster, revision__range=(first, last), resource=LEASES)


def test_one_step_reaches_the_end_of_a_grace_period():
    world = World("silent", workers=2)
    world.run(64)
    act(world.cluster, "kill", "kubelet/worker-1", by="test", now=world.clock.now)
    world.run(1)
    rest(world)
    assert control.step(world.cluster).startswith("node: update nodes/status worker-1")


def test_a_step_shows_a_lease_that_changes_its_holder():
    world = World("elected", workers=0)
    world.run(64)
    stolen = {"spec": {"holderIdentity": "another"}}
    world.api("patch", LEASES, "kube-system", "kube-scheduler", stolen, patch_type=PatchType.MERGE)
    rest(world)
    assert "kube-system/kube-scheduler" in control.step(world.cluster)
    assert world.get(LEASES, "kube-system", "kube-scheduler")["spec"]["leaseTransitions"] == 1
    assert world.cluster.clock_base < START + 110


def test_a_restarted_controller_manager_registers_the_nodes_anew():
    world = World("anew", workers=2)
    world.run(5)
    for verb in ("kill", "restart"):
        act(world.cluster, verb, "controller-manager", by="test", now=world.clock.now)
        world.run(5)
    assert [event["reason"] for event in world.all("events")].count("RegisteredNode") == 4


@pytest.mark.parametrize("ahead", [-30 * 86_400.0, 0.0, 86_400.0], ids=["behind", "alike", "ahead"])
def test_a_step_is_told_in_detail_whatever_the_cluster_s_time_is(ahead):
    world = World("watched", workers=1)
    world.run(5)
    control.pause(world.cluster)
    wall = WallClock().wall()
    world.cluster.clock_base, world.cluster.watched_until = wall + ahead, wall + 60
    world.cluster.save(update_fields=["clock_base", "watched_until"])
    world.create("deployments.apps", deployment(1))
    for _ in range(6):
        control.step(world.cluster)
    kinds = set(JournalEntry.objects.filter(cluster=world.cluster).values_list("kind", flat=True))
    assert {"request", "reconcile"} <= kinds


def test_a_new_cluster_keeps_the_time_of_its_clients():
    cluster = clusters.create("new", members=1, workers=0, profile="instant")
    assert WallClock().offset(cluster) == 0


def test_a_step_takes_the_roles_back_from_a_worker_that_just_finishes():
    world = World("contended", workers=1)
    world.run(5)
    control.pause(world.cluster)
    control.step(world.cluster)
    Host(world.cluster.pk, world.clock, "a worker that saw no pause")
    world.create("deployments.apps", deployment(1))
    assert "deployment" in " ".join(control.step(world.cluster) for _ in range(4))


def steps_of(world, count):
    """What is told of so many steps."""
    world.create("deployments.apps", deployment(1))
    for _ in range(count):
        control.step(world.cluster)
    told = JournalEntry.objects.filter(cluster=world.cluster, kind="clock", data__stepped=True).order_by("seq")
    return list(told.values_list("data", flat=True))


def test_a_step_says_who_did_what_and_who_is_next_and_why():
    world = World("narrated", workers=1)
    world.run(64)
    rest(world)
    steps = steps_of(world, 4)
    assert [step["target"] for step in steps] == ["controller-manager"] * 3 + ["scheduler"]
    assert steps[0]["did"].startswith("The deployment controller created ReplicaSet web-")
    assert steps[0]["wrote"][0].startswith("replicasets.apps/default/web-")
    assert re.fullmatch(
        r"Next, the replicaset controller will create Pod web-\w+-…, because ReplicaSet web-\w+ was created\.",
        steps[0]["then"],
    )
    assert re.search(r"^The scheduler bound Pod web-\S+ to worker-1$", steps[3]["did"])


def test_what_is_said_to_come_next_is_what_the_next_step_does():
    world = World("foretold", workers=1)
    world.run(64)
    rest(world)
    steps = steps_of(world, 8)
    foretold = [re.match(r"Next, (the .+?) will", step["then"]) for step in steps[:-1]]
    assert sum(map(bool, foretold)) > 4
    for said, step in zip(foretold, steps[1:], strict=True):
        assert said is None or step["did"].lower().startswith(said[1])


def test_an_empty_cluster_has_only_the_timers_of_leases():
    world = World("quiet", workers=0)
    world.run(64)
    rest(world)
    for _ in range(3):
        control.step(world.cluster)
    told = JournalEntry.objects.filter(cluster=world.cluster, kind="clock").values_list("data", flat=True)
    assert told.last()["then"] == "Apart from heartbeats and leader elections, no control loop has a timer."


def test_when_nobody_has_anything_to_do_a_timer_is_next():
    world = World("starting", workers=1, profile="classroom")
    world.run(64)
    rest(world)
    announced = [step["then"] for step in steps_of(world, 10)]
    assert any(re.fullmatch(r"Next, in [\d.]+ s, a timer wakes the kubelet on worker-1\.", text) for text in announced)


def test_the_next_timer_is_not_that_of_a_renewal():
    world = World("settled", workers=1)
    world.run(64)
    rest(world)
    announced = [step["then"] for step in steps_of(world, 16) if "timer" in step["then"]]
    apart = r"Apart from heartbeats and leader elections, the next timer wakes the .+ in [\d.]+ s\."
    assert any(re.fullmatch(apart, text) for text in announced), announced
    assert not [text for text in announced if re.search("wakes the (scheduler|(cloud )?controller manager)", text)]


def test_who_is_killed_between_two_steps_does_not_do_what_it_wanted():
    world = World("killed", workers=1)
    world.run(64)
    rest(world)
    (step,) = steps_of(world, 1)
    assert "the replicaset controller will create Pod" in step["then"]
    act(world.cluster, "kill", "controller-manager", by="test", now=world.clock.now)
    for _ in range(4):
        control.step(world.cluster)
    assert world.all("pods", "default") == []
