"""A terminal whose workstation belongs to another web process. Both ends of the relay run in the test's process."""

import asyncio
import socket
from contextlib import AsyncExitStack, closing

import pytest
from asgiref.sync import sync_to_async
from channels.routing import URLRouter
from channels.testing import WebsocketCommunicator

from core.lib.instance.peers import Peers
from core.lib.instance.sockets import private_directory
from core.models import AssignmentWork
from core.terminal.workstation.workstation import _workstations
from core.web.dashboard import socket_guard
from core.web.dashboard.routing import SOCKETS
from core.web.dashboard.terminal import base, relay
from tests.support.teaching.classroom.people import gather
from tests.support.teaching.classroom.rate_limits import nobody_was_here  # noqa: F401
from tests.support.terminal.workstation.sockets import connected, output
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


class ForeignClaims(dict):
    """Hides the claims from new terminals, which then relay."""

    def get(self, path):
        return None


@pytest.fixture(autouse=True)
def relaying(monkeypatch, tmp_path):
    monkeypatch.setattr(relay, "peers", Peers())
    monkeypatch.setattr(relay, "_claims", ForeignClaims())
    relay.peers.join(tmp_path)
    yield
    assert not _workstations
    assert not list(private_directory().glob(f"{relay.peers.instance}-*"))


async def test_a_relayed_terminal_keeps_the_workstation_and_counts_once(monkeypatch):
    monkeypatch.setattr(base, "OPEN_MAX", base._open.total() + 2)
    await sync_to_async(World)("lab", workers=0)
    async with AsyncExitStack() as stack:
        async with connected("lab", "terminal") as first:
            await output(first, "echo kept > /tmp/note")
            await stack.enter_async_context(connected("lab", "workstation"))
        async with connected("lab", "terminal") as reloaded:
            assert len(relay._tasks) == 2
            assert await output(reloaded, "cat /tmp/note") == "kept\n"
            assert await output(reloaded, "wc -c", ("x" * 999 + "\n") * 400) == "400000\n"


async def test_a_cluster_gets_two_terminals_when_other_clusters_have_taken_all(monkeypatch):
    monkeypatch.setattr(base, "OPEN_MAX", 1)
    await sync_to_async(World)("lab", workers=0)
    with base._open.counting("other"):
        async with connected("lab", "terminal"), connected("lab", "terminal"):
            third = WebsocketCommunicator(URLRouter(SOCKETS), "/ws/clusters/lab/terminal/")
            await third.connect(30)
            assert (await third.receive_output(30))["code"] == base.TOO_MANY
            await third.disconnect()


async def test_a_students_silent_job_ends_with_the_permission(settings, monkeypatch):
    settings.IS_SHARED = True
    eve = (await sync_to_async(gather)()).browsers["eve"]
    name = (await AssignmentWork.objects.select_related("cluster").aget()).cluster.name
    monkeypatch.setattr(base, "HEARTBEAT_SECONDS", 0.01)
    async with connected(name, "terminal", eve), connected(name, "terminal", eve) as relayed:
        await output(relayed, "sleep 1000 &")
        [shell] = relay._tasks
        await sync_to_async(eve.logout)()
        monkeypatch.setattr(socket_guard, "RECHECK_SECONDS", 0)
        assert await relayed.receive_json_from(30) == {"t": "shut"}
        await asyncio.wait_for(shell, 30)


async def test_a_terminal_takes_over_from_an_owner_that_leaves_during_the_handshake():
    async with AsyncExitStack() as second:
        async with AsyncExitStack() as first:
            await relay.claim_or_relay("one", {}, None, first)
            opening = asyncio.create_task(relay.claim_or_relay("one", {}, None, second))
            await asyncio.sleep(0)
        assert await opening is None
        assert len(relay._claims) == 1


async def test_a_terminal_runs_locally_if_the_owner_hangs(monkeypatch, caplog):
    monkeypatch.setattr(relay, "OWNER_SECONDS", 0.05)
    path = private_directory() / f"{relay.peers.instance}-one.sock"
    with socket.create_server(str(path), family=socket.AF_UNIX):
        assert await relay.claim_or_relay("one", {}, None, AsyncExitStack()) is None
    path.unlink()
    assert "cannot share its jobs" in caplog.text


async def test_a_sender_waits_for_its_reader():
    sender, reader = [relay.Relay(*await asyncio.open_unix_connection(sock=end)) for end in socket.socketpair()]
    message = {"text": "x" * (4 << 20)}
    with closing(sender), closing(reader):
        sending = asyncio.create_task(sender.send(message))
        for _ in range(100):
            await asyncio.sleep(0)
        assert not sending.done()
        assert await reader.receive() == message
        await sending
