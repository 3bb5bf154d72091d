"""The page's shell in a container: input and output pass through, and every end has a reason."""

import pytest
from asgiref.sync import async_to_sync, sync_to_async
from channels.testing import WebsocketCommunicator

from core.lib.kube.requests import User
from core.simulator.faults import act
from core.simulator.processes.streams import client
from core.web.dashboard.routing import websocket_application
from tests.support.simulator.engine.streams.inline import opener, with_pods

pytestmark = [pytest.mark.quick, pytest.mark.django_db(transaction=True)]
HEADERS = [(b"host", b"localhost"), (b"origin", b"http://localhost")]


@pytest.fixture
def world(monkeypatch: pytest.MonkeyPatch):
    world = with_pods()
    monkeypatch.setattr(client, "open_stream", opener(world))
    return world


async def session(path: str, *messages: str) -> tuple[str, dict]:
    """Send the messages, and return the output and the last message."""
    socket = WebsocketCommunicator(websocket_application, f"/ws/clusters/test/shell/{path}/", headers=HEADERS)
    assert (await socket.connect())[0]
    for message in messages:
        await socket.send_to(text_data=message)
    output = ""
    while (answer := await socket.receive_json_from(20))["t"] == "out":
        output += answer["text"]
    assert (await socket.receive_output(20))["type"] == "websocket.close"
    await socket.disconnect()
    return output, answer


async def test_a_command_runs_and_the_exit_code_is_reported(world) -> None:
    malformed = ("{", "[]", '{"t": "input", "text": 5}', '{"t": "input", "text": "\\ud800"}')
    output, end = await session("default/box/c", *malformed, '{"t": "input", "text": "echo ä$((6 * 7)); exit 3\\r"}')
    assert "\nä42\r\n" in output
    assert end == {"t": "end", "code": 3, "error": ""}


async def test_a_shell_that_cannot_start_says_why(world) -> None:
    assert (await session("default/nobody/c"))[1]["error"] == 'pods "nobody" not found'
    assert "other" in (await session("default/box/other"))[1]["error"]
    assert "container not found" in (await session("default/done/c"))[1]["error"]


async def test_no_shell_opens_without_the_api_server(world) -> None:
    await sync_to_async(act)(world.cluster, "kill", "apiserver", now=world.clock.now)
    assert "API server of this cluster is not running" in (await session("default/box/c"))[1]["error"]


def test_a_shell_needs_the_permission_to_exec(world, monkeypatch) -> None:
    role, subject = {"kind": "ClusterRole", "name": "view"}, {"kind": "User", "name": "bob"}
    binding = {"metadata": {"name": "bob"}, "roleRef": role, "subjects": [subject]}
    world.create("clusterrolebindings.rbac.authorization.k8s.io", binding)
    monkeypatch.setattr("core.terminal.kubectl.client.user_of", lambda *_, **__: User("bob", ()))
    end = async_to_sync(session)("default/box/c", '{"t": "input", "text": "exit\\r"}')[1]
    assert 'cannot create resource "pods/exec"' in end["error"]
