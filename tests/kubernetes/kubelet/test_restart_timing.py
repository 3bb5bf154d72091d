"""When a container restarts after a kill, a crash or a change, and what its Pod shows meanwhile."""

from itertools import groupby

import pytest

from core.kubernetes.kubelet.pod.plan import plan
from core.lib.kube.podsummary import summary
from core.lib.kube.requests import PatchType
from core.simulator.engine.loop.drive import Driver
from core.simulator.engine.loop.host import Host
from tests.support.kubernetes.kubelet.containers import Worker
from tests.support.kubernetes.kubelet.pod import looks
from tests.support.kubernetes.kubelet.pods import container, make_pod, sh, status
from tests.support.world import World

CLOSED = {"tcpSocket": {"port": 81}}
CRASH = {"image": "busybox", "command": sh("sleep 1; exit 1")}


def seconds_of_starts(worker):
    return [round(at) for at in worker.times("Started")]


def watch(world, seconds):
    """Run, and return each restart count and STATUS that a watch shows."""
    revision = world.host.server.revision
    world.run(seconds)
    events = world.host.transport.events_since(revision)
    rows = (summary(event.object) for event in events if event.resource == "pods" and event.key.name == "web")
    return [shown for shown, _ in groupby((row.restarts, row.word) for row in rows)]


@pytest.mark.parametrize("probe", ["livenessProbe", "startupProbe"])
def test_a_killed_container_waits_only_once_its_back_off_is_longer_than_its_life(probe):
    worker = Worker(**{probe: CLOSED})
    worker.run(200)
    assert seconds_of_starts(worker) == [0, 20, 50, 80, 110, 180]
    assert [round(at) for at in worker.times("BackOff")] == [140]


def test_at_the_longest_back_off_killed_containers_restart_in_pairs():
    worker = Worker(livenessProbe=CLOSED)
    worker.run(1300)
    assert seconds_of_starts(worker)[6:] == [290, 480, 810, 840, 1170, 1200]


def test_after_a_back_off_on_failure_goes_by_the_exit_code():
    worker = Worker(livenessProbe=CLOSED, spec={"restartPolicy": "OnFailure"})
    worker.run(200)
    assert (worker.status["phase"], worker.container()["restartCount"]) == ("Succeeded", 4)


def test_a_pod_stays_running_while_its_sidecar_backs_off():
    worker = Worker(inits=[{"name": "sidecar", "restartPolicy": "Always", **CRASH}])
    worker.run(8)
    assert worker.container("sidecar")["state"]["waiting"]["reason"] == "CrashLoopBackOff"
    assert worker.status["phase"] == "Running"


def test_a_reboot_clears_the_back_off():
    record = looks.container(ended=looks.NOW - 5, code=1, reported=True, backoff=160.0)
    _, created, *_ = plan(looks.look(looks.pod(), record, sandbox=looks.sandbox(id="new", boot=2)))
    assert created.backoff == 10


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("policy", ["IfNotPresent", "Always"])
def test_a_watch_shows_only_running_until_the_back_off(policy):
    world = World(workers=1, profile="classroom")
    world.create("pods", make_pod(livenessProbe=CLOSED, imagePullPolicy=policy))
    world.run(15)
    expected = [(1, "Running"), (2, "Running"), (3, "Running"), (4, "Running"), (4, "CrashLoopBackOff"), (5, "Running")]
    assert watch(world, 180) == expected


@pytest.mark.soak
@pytest.mark.django_db(transaction=True)
def test_a_kubelet_that_loses_its_memory_has_the_same_timeline():
    world = World(workers=1, profile="classroom")
    world.create("pods", make_pod(livenessProbe=CLOSED))
    world.run(15)
    for _ in range(5):
        world.run(5)
        for _ in range(10):  # around each kill
            world.run(0.5)
            world.host = Host(world.cluster.pk, world.clock, "test")
            world.driver = Driver(world.host)
        world.run(20)
    assert container(world)["restartCount"] == 4
    assert container(world)["state"]["waiting"]["message"].startswith("back-off 40s")


@pytest.mark.django_db(transaction=True)
def test_a_failed_post_start_hook_never_shows_as_completed():
    world = World(workers=1, profile="classroom")
    world.create("pods", make_pod(lifecycle={"postStart": {"exec": {"command": ["false"]}}}))
    expected = [(0, "PostStartHookError"), (1, "PostStartHookError"), (1, "CrashLoopBackOff")]
    assert watch(world, 12)[-3:] == expected


@pytest.mark.django_db(transaction=True)
def test_a_new_image_shows_as_one_more_restart():
    world = World(workers=1, profile="classroom")
    world.create("pods", make_pod())
    world.run(15)
    patch = {"spec": {"containers": [{"name": "c", "image": "httpd:2.4"}]}}
    world.api("patch", "pods", "default", "web", patch, patch_type=PatchType.STRATEGIC)
    assert watch(world, 20)[-2:] == [(0, "Running"), (1, "Running")]
    assert status(world)["containerStatuses"][0]["image"].endswith("httpd:2.4")


@pytest.mark.django_db(transaction=True)
def test_a_resize_clears_the_back_off():
    world = World(workers=1)
    world.create("pods", make_pod(**CRASH, resources={"limits": {"memory": "32Mi"}}))
    world.run(45)
    assert container(world)["state"]["waiting"]["message"].startswith("back-off 40s")
    patch = {"spec": {"containers": [{"name": "c", "resources": {"limits": {"memory": "48Mi"}}}]}}
    world.api("patch", "pods", "default", "web", patch, subresource="resize", patch_type=PatchType.STRATEGIC)
    world.run(3)
    assert container(world)["restartCount"] == 4
    assert container(world)["state"]["waiting"]["message"].startswith("back-off 10s")
