"""A role and a disabled controller are stored state: every copy of a cluster has them, and Reset ends them."""

import io

import pytest

from core.lib.kube.manual_roles import ManualRole
from core.models import Cluster
from core.simulator.engine.history import checkpoints, forks
from core.simulator.engine.history.rewind import rewound
from core.simulator.engine.injection import chaos
from core.simulator.engine.lifecycle import checkpoint
from core.simulator.engine.loop.drive import Driver
from core.simulator.engine.loop.host import Host
from core.simulator.faults import NothingToDo
from core.simulator.faults.experiments.parsing import InvalidExperiment
from tests.support.analysis.manual_roles import LAYOUTS, do, faults_of, roles_of, running_loops, view_of, web_world
from tests.support.soak import sweep
from tests.support.world import World

pytestmark = pytest.mark.django_db

ROLES = (ManualRole.REPLICA_SET, ManualRole.SCHEDULER)
LOOPS = {"replicaset", "scheduler", "job"}
TURN_OFF = ("take-over controller/replicaset", "take-over scheduler", "disable controller/job")
TURN_ON = ("hand-back controller/replicaset", "hand-back scheduler", "enable controller/job")


def apply(world, commands):
    for command in commands:
        do(world, command, wait=5)
    Cluster.objects.filter(pk=world.cluster.pk).update(clock_base=world.now, paused=True)
    world.cluster.reread()


def state_of(world):
    return checkpoint.take(world.cluster, now=world.now)


def restarted(world):
    world.host = Host(world.cluster.pk, world.clock, "another")
    world.driver = Driver(world.host)
    return world


def restored(world):
    saved = state_of(world)
    apply(world, TURN_ON)
    forks.reset(world.cluster, saved)
    return World.as_it_was(checkpoint.take(world.cluster, now=saved.time), "copy")


def forked(world):
    return World.as_it_was(checkpoint.take(forks.fork(world.cluster, "fork"), now=world.now), "copy")


def imported(world):
    cluster = forks.unpack(io.BytesIO(forks.pack(world.cluster)), "imported")
    return World.as_it_was(checkpoint.take(cluster, now=world.now), "copy")


def assert_off(world):
    world.run(30)
    assert (roles_of(world), faults_of(world)) == (ROLES, ["disabled controller/job"])
    assert running_loops(world) & {*LOOPS, "deployment"} == {"deployment"}


def assert_on(world):
    world.run(30)
    assert (roles_of(world), faults_of(world)) == ((), [])
    assert running_loops(world) >= LOOPS


@pytest.mark.parametrize("layout", sweep(LAYOUTS, checked=["managed"]))
@pytest.mark.parametrize("copy", [restarted, restored, forked, imported])
def test_a_role_survives_and_can_be_handed_back(layout, copy):
    world = web_world(layout)
    apply(world, TURN_OFF)
    assert_off(world := copy(world))
    apply(world, TURN_ON)
    assert_on(world)


@pytest.mark.parametrize("layout", sweep(LAYOUTS, checked=["kubeadm"]))
def test_a_copy_makes_the_edits_that_were_still_due(layout):
    world = web_world(layout)
    for command in TURN_OFF:
        do(world, command, wait=None)
    assert_off(World.as_it_was(state_of(world), "copy"))


@pytest.mark.parametrize("layout", sweep(LAYOUTS, checked=["kubeadm"]))
def test_reset_ends_the_roles(layout):
    world = web_world(layout)
    saved = state_of(world)
    apply(world, TURN_OFF)
    forks.reset(world.cluster, saved)
    assert_on(World.as_it_was(checkpoint.take(world.cluster, now=saved.time), "copy"))


@pytest.mark.parametrize("layout", sweep(LAYOUTS, checked=["managed"]))
@pytest.mark.parametrize("saved", ["never", "before", "during"])
def test_a_rewind_has_the_roles_of_its_time(layout, saved):
    world, times = web_world(layout), {}
    for period, commands in (("before", ()), ("during", TURN_OFF), ("after", TURN_ON)):
        apply(world, commands)
        if period == saved:
            checkpoints.keep(world.cluster, checkpoints.Why.ASKED, found=state_of(world))
        world.run(10)
        times[period] = world.now - 5
    world.cluster.reread()
    assert_off(World.as_it_was(rewound(world.cluster, times["during"]).checkpoint, "during"))
    assert_on(World.as_it_was(rewound(world.cluster, times["after"]).checkpoint, "after"))


@pytest.mark.parametrize("layout", sweep(LAYOUTS, checked=["managed"]))
def test_an_experiment_enables_a_controller_after_its_duration(layout):
    world = web_world(layout)
    chaos.start(world.cluster, "title Off\nat 1s disable controller/nodelifecycle for 20s", now=world.clock.now)
    world.run(10)
    assert faults_of(world) == ["disabled controller/node"]
    assert_on(world)


def test_an_experiment_names_the_line_of_an_unknown_controller():
    with pytest.raises(InvalidExperiment, match="line 2: unknown controller 'jobs'"):
        chaos.start(web_world().cluster, "title Off\nat 1s disable controller/jobs")


def test_a_blind_experiment_hides_the_controller_and_the_restart():
    world = web_world()
    before = view_of(world).status["components"]
    chaos.start(world.cluster, "title Off\nblind\nat 1s disable controller/job", now=world.clock.now)
    world.run(10)
    assert "job" not in running_loops(world)
    assert (faults_of(world), view_of(world).status["components"]) == ([], before)
    with pytest.raises(NothingToDo, match="while a cause is hidden"):
        do(world, "take-over scheduler")
