"""Wake-ups in a real Redis: a long line makes no more of them, and moves no cluster away from its caches."""

import asyncio
from collections.abc import Iterator

import pytest
from celery import Celery
from channels.layers import channel_layers, get_channel_layer

from core.journal import Announcement
from core.lib.instance.broker import SHARED_QUEUE
from core.simulator.processes import placement
from core.simulator.processes.announcements import GROUP, LAYER, from_message
from core.simulator.processes.placement import own_queue
from core.simulator.processes.wakeups import Wakeups
from core.simulator.processes.worker_status import ask_redis
from tests.support.machine import eventually
from tests.support.scaleout import redis_server
from tests.support.simulator.processes.wakeups import answers

CLUSTERS = range(200)


@pytest.fixture
def line(monkeypatch) -> Iterator[Wakeups]:
    """That of a worker which is the home of all CLUSTERS, each of which was woken."""
    for name in ("WAKE", "TAKE"):  # marks expire only when a test lets time pass
        monkeypatch.setattr(placement, name, getattr(placement, name).replace("'EX', seconds", "'EX', seconds + 100"))
    with redis_server() as url:
        made = Wakeups(url)
        eventually(lambda: answers(made))
        for cluster in CLUSTERS:
            made.placement.send_heartbeat()
            made.wake(cluster)
        yield made
        made.redis.close()


def let_pass(line: Wakeups, seconds: int) -> None:
    for key in line.redis.scan_iter():
        if (left := line.redis.ttl(key)) > 0:
            line.redis.expire(key, left - seconds)


def waiting(line: Wakeups) -> tuple[int, int]:
    """Tasks for this worker, and for any."""
    return line.redis.llen(own_queue()), line.redis.llen(SHARED_QUEUE)


def test_one_task_waits_and_clusters_keep_their_places(line: Wakeups) -> None:
    line.wake(CLUSTERS[0])
    assert waiting(line) == (1, 0)
    taken = []
    while line.redis.rpop(own_queue()):
        taken.append(list(line.take(own_queue())))
    assert [cluster for task in taken for cluster in task] == list(CLUSTERS)
    assert set(map(len, taken)) == {placement.TAKEN_MAX}


def test_the_workers_panel_counts_the_waiting_clusters(line: Wakeups, settings) -> None:
    settings.REDIS_URL = line.url
    line.placement.send_heartbeat()
    broker = ask_redis(CLUSTERS[0])
    assert broker is not None
    assert (broker.queues, broker.is_woken) == ({SHARED_QUEUE: 0, own_queue(): len(CLUSTERS)}, True)


def test_who_waits_for_a_dead_worker_goes_to_any_once(line: Wakeups) -> None:
    let_pass(line, 30)
    line.wake(CLUSTERS[-1])
    line.wake(CLUSTERS[-1])
    assert waiting(line) == (1, 1)


def test_a_lost_task_is_sent_again(line: Wakeups) -> None:
    line.redis.delete(own_queue())
    let_pass(line, placement.MARK_SECONDS + 100)
    line.placement.send_heartbeat()
    line.wake(CLUSTERS[0])
    assert waiting(line) == (1, 0)


def test_a_wakeup_is_a_celery_task(line: Wakeups) -> None:
    with Celery(broker=line.url, set_as_current=False, fixups=[]) as app, app.connection_for_read() as broker:
        message = broker.default_channel.basic_get(own_queue(), no_ack=True)
    assert message.headers["task"] == placement.DRIVE_TASK
    assert message.decode()[0] == [own_queue()]
    assert message.headers["origin"], "only Celery's own sender sets it"


async def test_the_channel_layer_receives_an_announcement(line: Wakeups, settings) -> None:
    configured = settings.CHANNEL_LAYERS[LAYER]
    settings.CHANNEL_LAYERS = {LAYER: configured | {"CONFIG": configured["CONFIG"] | {"hosts": [line.url]}}}
    channel_layers.backends.clear()
    layer, said = get_channel_layer(LAYER), Announcement(1, 5, 9, frozenset({"pods"}))
    channel = await layer.new_channel()
    await layer.group_add(GROUP, channel)
    eventually(lambda: len(line.redis.pubsub_channels()) == 2)
    line.publish(said)
    assert from_message(await asyncio.wait_for(layer.receive(channel), 30)) == [said]
    await layer.flush()


def test_a_task_that_a_stopping_worker_returns_is_sent_again_to_the_shared_queue(line: Wakeups) -> None:
    with Celery(broker=line.url, set_as_current=False, fixups=[]) as app:
        app.conf.broker_transport_options = {"ack_emulation": False}
        with app.connection_for_read() as broker:
            broker.default_channel.basic_get(own_queue())
            assert broker.default_channel.qos.restore_unacked() == []
    line.redis.delete(placement.ALIVE + own_queue())
    line.wake(CLUSTERS[0])
    assert waiting(line) == (1, 1)
