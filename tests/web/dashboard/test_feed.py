"""The socket: catches up, tells what is new, and orders a fresh start when it cannot."""

import asyncio
from urllib.parse import quote

import pytest
from asgiref.sync import sync_to_async
from channels.testing import WebsocketCommunicator

from core.kubernetes.apiserver.server import ApiServer
from core.lib.kube.requests import ADMIN, Request
from core.models import Cluster
from core.models.refusals import READ_ONLY, NotWritable
from core.models.turns import turn
from core.simulator.engine.lifecycle import suspension
from core.simulator.engine.lifecycle.servers import server_of
from core.web.dashboard.feed import pacing, scribe
from core.web.dashboard.feed.batches import BRIEF, FULL
from core.web.dashboard.feed.broadcast import QUEUE_MAX, RESET, Subscriber
from core.web.dashboard.feed.consumers import NOT_SENT, ClusterConsumer
from tests.support.web.dashboard.sockets import socket, told
from tests.support.world import World


def repr_short(frame: str | bytes) -> str:
    return repr(frame[:12])


pytestmark = pytest.mark.django_db(transaction=True)


async def watched_world() -> tuple[World, WebsocketCommunicator]:
    """A cluster, and a socket that is open at its newest revision."""
    world = await sync_to_async(World)("lab", workers=1)
    cluster = await Cluster.objects.aget(name="lab")
    communicator = socket(f"/ws/clusters/lab/?since={cluster.revision}.{cluster.journal_seq}")
    connected, _ = await communicator.connect()
    assert connected
    return world, communicator


async def test_socket_catches_up_and_then_tells_what_is_new() -> None:
    world, communicator = await watched_world()
    first = await told(communicator, lambda message: True)
    assert first["at"][0] == (await Cluster.objects.aget(name="lab")).revision
    assert len(first["status"]["etcd"]["members"]) == 3
    await sync_to_async(world.create)(
        "services",
        {
            "apiVersion": "v1",
            "kind": "Service",
            "metadata": {"name": "web", "namespace": "default"},
            "spec": {"ports": [{"port": 80}]},
        },
    )
    later = await told(communicator, lambda message: any(row[1] == "default/web" for row in message.get("objects", ())))
    assert later["objects"][0][0] == "services"
    assert later["n"] > first["n"]
    await communicator.disconnect()


async def test_without_news_the_socket_is_told_that_the_server_lives() -> None:
    _, communicator = await watched_world()
    for _ in range(2):
        assert await told(communicator, lambda message: message["t"] == "tick")
    await communicator.disconnect()


async def test_socket_that_cannot_tell_is_closed_so_that_the_page_opens_another(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    async def refuse(self: ClusterConsumer, text_data: str) -> None:
        raise ValueError("too much")

    monkeypatch.setattr(ClusterConsumer, "send", refuse)
    world, communicator = await watched_world()
    await sync_to_async(lambda: server_of(world.cluster.pk).read(Request("list", "pods", user=ADMIN)))()
    assert await communicator.receive_output(5) == {"type": "websocket.close", "code": NOT_SENT}
    await communicator.disconnect()


async def test_what_was_only_read_is_told_too() -> None:
    world, communicator = await watched_world()
    server = await sync_to_async(server_of)(world.cluster.pk)
    read = sync_to_async(lambda: server.read(Request("list", "pods", user=ADMIN)))
    while not (await Cluster.objects.aget(name="lab")).watched_until:
        await asyncio.sleep(0.02)
    await read()
    told_of = await told(communicator, lambda message: any(one["k"] == "request" for one in message.get("journal", ())))
    assert [one["verb"] for one in told_of["journal"] if one["k"] == "request"] == ["list"]
    await communicator.disconnect()


async def test_a_picture_lives_on_while_nothing_can_be_written(monkeypatch: pytest.MonkeyPatch) -> None:
    def refuse(server: ApiServer) -> None:
        raise NotWritable(READ_ONLY)

    monkeypatch.setattr(ApiServer, "flush_traces", refuse)
    _, communicator = await watched_world()
    for _ in range(2):
        assert await told(communicator, lambda message: message["t"] == "tick")
    await communicator.disconnect()


async def test_a_picture_does_not_stand_in_line_with_those_who_write() -> None:
    world, communicator = await watched_world()
    await told(communicator, lambda message: True)
    with turn():
        await sync_to_async(lambda: server_of(world.cluster.pk).read(Request("list", "pods", user=ADMIN)))()
        for _ in range(2):
            assert await told(communicator, lambda message: message["t"] == "tick")
    await told(communicator, lambda message: any(one["k"] == "request" for one in message.get("journal", ())))
    await communicator.disconnect()


def test_one_scribe_marks_all_that_are_watched_and_wakes_those_in_front(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(scribe, "WATCH_EVERY", -1)
    front, back, closed = (World(name, members=1, workers=0).cluster for name in ("front", "back", "closed"))
    for cluster in (front, back, closed):
        suspension.suspend(cluster)
    scribe.Scribe().write([server_of(front.pk), server_of(back.pk)], [front.pk])
    found = {row.name: (bool(row.watched_until), row.asleep is None) for row in Cluster.objects.all()}
    assert found == {"front": (True, True), "back": (True, False), "closed": (False, False)}


async def test_open_socket_marks_the_cluster_as_watched() -> None:
    _, communicator = await watched_world()
    async with asyncio.timeout(5):
        while not (await Cluster.objects.aget(name="lab")).watched_until:
            await asyncio.sleep(0.02)
    await communicator.disconnect()


@pytest.mark.parametrize("since", ["", "?since=nonsense", "?since=999999.0"])
async def test_position_that_means_nothing_is_answered_with_reset(since: str) -> None:
    await sync_to_async(World)("lab", workers=1)
    communicator = socket(f"/ws/clusters/lab/{since}")
    await communicator.connect()
    assert (await told(communicator, lambda message: True))["t"] == "reset"
    await communicator.disconnect()


async def test_unknown_cluster_is_said_to_be_gone() -> None:
    communicator = socket("/ws/clusters/nope/?since=0.0")
    await communicator.connect()
    assert (await told(communicator, lambda message: True))["t"] == "gone"
    await communicator.disconnect()


async def test_page_of_another_host_may_not_open_a_socket() -> None:
    communicator = socket("/ws/clusters/lab/?since=0.0", [(b"host", b"localhost"), (b"origin", b"http://evil.example")])
    connected, _ = await communicator.connect()
    assert not connected


@pytest.mark.parametrize("frame", ["{", '{"t":"reset"}', "\x00" * 70_000, b"\xff\xfe"], ids=repr_short)
async def test_whatever_a_browser_sends_changes_nothing(frame: str | bytes) -> None:
    world, communicator = await watched_world()
    await told(communicator, lambda message: True)
    await communicator.send_to(**({"text_data": frame} if isinstance(frame, str) else {"bytes_data": frame}))
    await sync_to_async(world.create)(
        "namespaces", {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "n"}}
    )
    await told(communicator, lambda message: "counts" in message)
    await communicator.disconnect()


@pytest.mark.parametrize("since", ["²", "1.²", "-1.0", "9" * 5000, "%00", ""])
async def test_position_that_is_none_orders_a_fresh_start(since: str) -> None:
    await sync_to_async(World)("lab", workers=1)
    communicator = socket(f"/ws/clusters/lab/?since={quote(since)}")
    await communicator.connect()
    assert await communicator.receive_from(5) == RESET
    await communicator.disconnect()


async def test_only_what_changed_of_the_status_is_told() -> None:
    world, communicator = await watched_world()
    for _ in range(2):  # where the socket begins, and where the broadcast does
        first = await told(communicator, lambda message: "status" in message)
        assert {"etcd", "components", "faults", "clock"} <= set(first["status"])
    await sync_to_async(world.create)(
        "namespaces", {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "n"}}
    )
    later = await told(communicator, lambda message: "status" in message)
    assert set(later["status"]) == {"etcd"}
    await communicator.disconnect()


async def test_what_happens_while_the_past_is_read_is_told_after_it() -> None:
    subscriber = Subscriber()
    subscriber.put("new")
    subscriber.begin("past")
    assert [subscriber.queue.get_nowait(), subscriber.queue.get_nowait()] == ["past", "new"]


async def test_slow_browser_is_told_to_start_over_instead_of_buffered() -> None:
    subscriber = Subscriber()
    subscriber.begin("past")
    for number in range(QUEUE_MAX + 1):
        subscriber.put(str(number))
    assert subscriber.queue.qsize() <= 2
    assert subscriber.queue.get_nowait() == RESET


def test_whole_class_that_is_looked_at_leaves_most_of_the_process_to_the_api() -> None:
    assert pacing.interval(0.005, 1) == pacing.INTERVAL_MIN
    assert pacing.interval(0.05, 1) == 0.05 / pacing.SHARE_OF_FEW
    assert pacing.interval(0.05, 100) == 0.05 / pacing.SHARE_OF_MANY
    assert [pacing.interval(0.3, broadcasts) for broadcasts in (1, 20, 40, 60, 200)] == [1, 0.5, 0.5, 0.75, 1]
    assert pacing.interval(0.5, 100) == pacing.INTERVAL_MAX


def test_poll_that_finds_nothing_does_not_delay_the_next_write() -> None:
    assert pacing.interval(0.001, 1, has_sent=False) < pacing.INTERVAL_MIN / 10


def test_batches_lose_detail_only_when_many_dashboards_overload_the_process() -> None:
    assert [pacing.detail_after(*load) for load in ((0.5, 1), (0.05, 100), (0.5, 100))] == [FULL, FULL, BRIEF]


async def test_page_in_the_background_lets_its_cluster_sleep_until_it_is_looked_at() -> None:
    _, communicator = await watched_world()
    await told(communicator, lambda message: True)
    cluster = await Cluster.objects.aget(name="lab")
    await communicator.send_to(text_data="hidden")
    await sync_to_async(suspension.suspend)(cluster)
    assert await told(communicator, lambda message: message.get("status", {}).get("clock", {}).get("asleep"))
    await communicator.send_to(text_data="here")
    assert await told(communicator, lambda message: "clock" in message.get("status", {}))
    await cluster.arefresh_from_db()
    assert cluster.asleep is None
    await communicator.disconnect()


def test_an_expensive_batch_delays_only_its_own_dashboards():
    assert pacing.share_costs([0.002, 0.2, 0.003], 6) == (pytest.approx(0.005), [0, 0.8, 0])
    assert pacing.share_costs([0.002, 0.003], 6) == (0.005, [0, 0])
