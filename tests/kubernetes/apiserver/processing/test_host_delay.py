"""A client's request waits for a server that is behind, and names it if that does not help. The wall clock is simulated."""

import threading
from functools import partial

import pytest

from core.kubernetes.apiserver.processing.batcher import Batcher
from core.kubernetes.apiserver.processing.host_delay import SERVER_BUSY, HostDelay
from core.kubernetes.apiserver.processing.webhook_calls import StoredDispatcher
from core.lib.kube.requests import ADMIN, Request
from core.models import Cluster, JournalEntry, RoleState, WebhookCall
from core.simulator.faults import act
from tests.support.kubernetes.apiserver.webhooks.cluster import configure, creation, hook, names
from tests.support.world import World

pytestmark = pytest.mark.django_db

POD = {"metadata": {"name": "web"}, "spec": {"containers": [{"name": "web", "image": "nginx"}]}}


class Waiting(threading.Condition):
    """Replaces the batcher's condition. Each wait takes one wall second, and then calls `meanwhile` with the time."""

    def __init__(self, meanwhile):
        super().__init__()
        self.seconds, self.meanwhile = 0, meanwhile

    def wait(self, timeout=None):
        self.seconds += 1
        self.meanwhile(self.seconds)


def submit(world, request, meanwhile=lambda second: None):
    """Return the answer and the wall seconds that it took."""
    server, waiting = world.host.server, Waiting(meanwhile)
    batcher = Batcher(server, lambda: waiting.seconds, host_delay=partial(HostDelay, server.cluster_id, server.now))
    batcher._changed = waiting
    try:
        return batcher.submit(request), waiting.seconds
    finally:
        batcher.close()


def note_drive():
    """Record, as a worker does, that it has done all that there is to do."""
    revision = Cluster.objects.get().revision
    RoleState.objects.update_or_create(
        cluster=Cluster.objects.get(),
        defaults={"driven_at": 1, "seen_revision": revision, "due_at": None},
    )


@pytest.fixture
def world():
    world = World(workers=0)
    world.run(5)
    note_drive()
    return world


def pod_in_a_new_namespace(world, meanwhile):
    world.host.server.execute([Request("create", "namespaces", body={"metadata": {"name": "new"}}, user=ADMIN)])
    return submit(world, Request("create", "pods", "new", body=POD, user=ADMIN), meanwhile)


def test_a_pod_waits_for_the_service_account_of_a_late_worker(world):
    answer, seconds = pod_in_a_new_namespace(world, lambda second: second == 12 and world.run(1))
    assert (answer["metadata"]["name"], seconds) == ("web", 12)


def test_a_worker_that_stays_behind_is_named(world):
    answer, seconds = pod_in_a_new_namespace(world, lambda second: None)
    assert (answer.code, SERVER_BUSY in answer.status["message"], seconds) == (403, True, 30)


def test_a_controller_that_is_down_is_the_clusters_fault(world):
    answer, seconds = pod_in_a_new_namespace(world, lambda second: note_drive())
    assert (answer.code, SERVER_BUSY in answer.message, seconds) == (403, False, 1)


def lose_quorum(world):
    for member in ("etcd-0", "etcd-1"):
        act(world.cluster, "kill", member, now=world.clock.now)
    world.run(10)


@pytest.mark.soak
@pytest.mark.parametrize(
    ("held_for", "is_paused", "expected"),
    [(0, False, (7, False)), (10, False, (17, False)), (99, False, (30, True)), (99, True, (7, False))],
    ids=["on time", "held for a while", "held", "paused"],
)
def test_an_etcd_timeout_takes_cluster_time(world, held_for, is_paused, expected):
    lose_quorum(world)
    Cluster.objects.update(paused=is_paused)

    def tick(second):
        world.clock.time += second > held_for

    answer, seconds = submit(world, creation(), tick)
    assert answer.message.startswith("etcdserver: request timed out")
    assert (seconds, SERVER_BUSY in answer.message) == expected


@pytest.mark.parametrize("lost", [0.02, 0.06, 0.9])
def test_the_journal_never_shows_an_etcd_timeout_before_seven_seconds(world, lost):
    lose_quorum(world)
    Cluster.objects.update(watched_until=1e12)

    def tick(second):
        world.clock.time += 1 - lost * (second == 1)

    submit(world, creation(), tick)
    answered = JournalEntry.objects.filter(kind="request").latest("seq").data
    assert answered["code"] == 500
    assert 7 <= round(answered["waited"], 1) < 8


def test_a_webhook_that_no_worker_calls_is_not_skipped(world):
    configure(world, hook("/always-deny", failurePolicy="Ignore"))
    world.host.server.webhooks = StoredDispatcher(world.host.server.group)
    answer, seconds = submit(world, creation())
    assert (answer.code, answer.message, seconds) == (503, SERVER_BUSY, 60)
    assert "cm" not in names(world, "configmaps")
    assert not WebhookCall.objects.exists()
