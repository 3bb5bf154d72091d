"""The frames between a web process and a worker: flow control, and what happens when a side or a frame is lost."""

import asyncio

import pytest
from asgiref.sync import sync_to_async

from core.lib.kube.errors import ApiError
from core.lib.kube.streams import WINDOW, End, Exec, Output
from core.linux.kernel.limits import PIPE_CAPACITY
from core.simulator.engine.loop.fence import Fenced
from core.simulator.processes.streams import client, worker
from core.simulator.processes.streams.frames import WORKER_LOST, Kind
from tests.support.simulator.engine.streams.inline import InlineBridge

CAT = Exec("default", "box", "", ("cat",), stdin=True)


@pytest.fixture
async def bridge(live):
    made = InlineBridge(live)
    yield made
    await made.settle()


def commands(bridge):
    tasks = bridge.world.host.tasks.kernel.tasks.values()
    return [each.argv for task in tasks if task.pod.name == "default/box" for each in task.state.processes[1:]]


async def test_a_client_that_does_not_read_gets_one_window(bridge):
    sizes = []
    bridge.drop = lambda frame: frame.kind == Kind.DATA and sizes.append(len(frame.payload))
    stream = await bridge.open(1, Exec("default", "box", "", ("cat", "/dev/zero")))
    await bridge.work(60)
    assert sum(sizes) == WINDOW
    size = 0
    while size < 10 * WINDOW:
        size += len((await stream.read()).data)
    stream.close()
    await bridge.settle()
    assert (commands(bridge), bool(bridge.relay), bridge.streams) == ([], False, {})


async def test_a_writer_waits_until_the_command_reads(bridge):
    stream = await bridge.open(1, Exec("default", "box", "", ("sh", "-c", "sleep 5; wc -c"), stdin=True))
    writing = asyncio.ensure_future(stream.write(bytes(size := 2 * WINDOW + PIPE_CAPACITY)))
    await bridge.work()
    await bridge.settle()
    assert not writing.done()
    await bridge.work(6)
    await writing
    stream.close_input()
    assert [await stream.read(), await stream.read()] == [Output(1, b"%d\n" % size), End(0)]


@pytest.mark.parametrize("channel", [0, 1], ids=["input", "output"])
async def test_a_lost_frame_ends_the_stream(bridge, channel):
    stream = await bridge.open(1, CAT)
    bridge.drop = lambda frame: (frame.value, frame.payload) == (channel, b"lost")
    await stream.write(b"lost")
    await bridge.settle()
    await stream.write(b"next")
    assert await stream.read() == End(error=WORKER_LOST)
    await bridge.settle()
    assert commands(bridge) == []


async def test_a_new_worker_ends_the_streams_that_it_does_not_know(bridge):
    stream = await bridge.open(1, CAT)
    bridge.relay = worker.Relay(bridge.relay._send)
    bridge.ping()
    assert await stream.read() == End(error=WORKER_LOST)


async def test_each_side_gives_up_when_the_other_is_silent(bridge, monkeypatch):
    stream = await bridge.open(1, CAT)
    bridge.drop = lambda frame: True
    for side in (client, worker):
        monkeypatch.setattr(side, "SILENCE_MAX", -1)
    bridge.ping()
    assert await stream.read() == End(error=client.NO_WORKER)
    await bridge.settle()
    assert commands(bridge) == []


async def test_output_is_not_sent_if_its_effects_cannot_be_saved(bridge, monkeypatch):
    def refuse():
        raise Fenced

    stream = await bridge.open(1, Exec("default", "box", "", ("sh", "-c", "sleep 1; touch /tmp/a; echo done")))
    monkeypatch.setattr(bridge.world.host.fence, "check", refuse)
    bridge.world.clock.time += 2
    with pytest.raises(Fenced):
        await bridge.work()
    monkeypatch.undo()  # the client still sends a last frame
    await sync_to_async(bridge.relay.abandon)()
    assert await stream.read() == End(error=WORKER_LOST)


async def test_one_cluster_cannot_take_all_streams(bridge, monkeypatch):
    monkeypatch.setattr(client, "INSTANCE_STREAMS_MAX", 5)
    streams = [await bridge.open(1, CAT) for _ in range(4)]
    with pytest.raises(ApiError, match="a cluster can have 4 open streams"):
        await bridge.open(1, CAT)
    streams.append(await bridge.open(2, CAT))
    for stream in streams:
        stream.close()


async def test_an_instance_has_a_limit_of_streams(bridge, monkeypatch):
    monkeypatch.setattr(client, "INSTANCE_STREAMS_MAX", 1)
    first = await bridge.open(1, CAT)
    with pytest.raises(ApiError, match="an instance can have 1 open streams"):
        await bridge.open(2, CAT)
    first.close()
    (await bridge.open(2, CAT)).close()
