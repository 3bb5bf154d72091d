"""exec, attach and port forwarding over the `channel.k8s.io` protocols, and who may use them."""

import orjson
import pytest
from asgiref.sync import sync_to_async

from core.kubernetes.apiserver.http.streams.channels import V4, V4_BASE64, V5
from tests.support.simulator.engine.streams.api import PODS, WebSocket

CAT = "box/exec?command=sh&command=-c&command=cat%3B+echo+oops+>%262%3B+exit+3&stdin=1&stdout=1"
ECHO = "box/exec?command=echo&command=hi&stdout=true"
SUCCESS = b'{"metadata":{},"status":"Success"}'


def channel(messages, number):
    return b"".join(message[1:] for message in messages if message[0] == number)


async def test_version_5_closes_the_input_and_reports_the_exit_code(api):
    data = bytes(range(256)) * 1500
    async with WebSocket(api, f"{CAT}&stderr=1", "other", V5, V4) as socket:
        for message in (b"", b"\x04{}", b"\x09?", b"\0" + data, b"\xff\0"):
            socket.send(message)
        messages = await socket.rest()
    assert (socket.first["subprotocol"], messages[0]) == (V5, b"\x01")
    assert (channel(messages, 1), channel(messages, 2)) == (data, b"oops\n")
    status = orjson.loads(channel(messages, 3))
    assert (status["reason"], status["details"]["causes"]) == (
        "NonZeroExitCode",
        [{"reason": "ExitCode", "message": "3"}],
    )


async def test_each_version_has_its_form(api):
    expected = {
        (V4,): [b"\x01", b"\x01hi\n", b"\x03" + SUCCESS],
        (V4_BASE64,): ["1", "1aGkK", "3eyJtZXRhZGF0YSI6e30sInN0YXR1cyI6IlN1Y2Nlc3MifQ=="],
        (): [b"\x01", b"\x01hi\n"],
    }
    for protocols, messages in expected.items():
        async with WebSocket(api, ECHO, *protocols) as socket:
            assert await socket.rest() == messages
    async with WebSocket(api, CAT, V5) as socket:
        socket.send(b"\xff\0")
        assert channel(await socket.rest(), 2) == b""  # it did not ask for stderr


async def test_the_kubelets_refusal_follows_the_handshake_only_in_version_5(api):
    message = 'unable to upgrade connection: container not found ("c")'
    async with WebSocket(api, "done/attach?stdout=1", V5) as socket:
        assert orjson.loads(channel(await socket.rest(), 3))["message"] == f"Internal error occurred: {message}"
    async with WebSocket(api, "done/attach?stdout=1", V4) as socket:
        assert await socket.refusal() == (500, message)


async def test_a_bad_handshake_is_refused(api):
    for path, protocol, words in (
        ("box/exec?command=ls", V5, "you must specify at least 1 of stdin, stdout, stderr"),
        (ECHO, "v9.channel.k8s.io", "none of the requested WebSocket protocols is supported"),
        ("web/portforward", V4, 'query parameter "port" is required'),
        ("web/portforward?ports=80,x", V4, 'parsing "x": invalid syntax'),
        ("web/portforward?ports=70000", V4, "value out of range"),
        ("web/proxy/", V4, "the proxy does not pass on WebSocket connections"),
    ):
        async with WebSocket(api, path, protocol) as socket:
            code, message = await socket.refusal()
        assert (code, words in message) == (400, True), message


@pytest.mark.parametrize("path", [ECHO, "web/portforward"])
def test_a_client_that_only_has_spdy_is_told_the_version_it_needs(api, path):
    reply = api.post(f"{PODS}/{path}", None, upgrade="SPDY/3.1")
    assert (reply.code, "use kubectl 1.31 or later" in reply.json["message"]) == (400, True)


async def test_a_handshake_needs_create_and_from_other_clients_than_kubectl_also_get(api, live):
    def grant(user, *verbs):
        meta, rule = (
            {"name": user, "namespace": "default"},
            {"apiGroups": [""], "resources": ["pods/exec"], "verbs": list(verbs)},
        )
        live.create("roles.rbac.authorization.k8s.io", {"metadata": meta, "rules": [rule]})
        binding = {"roleRef": {"kind": "Role", "name": user}, "subjects": [{"kind": "User", "name": user}]}
        live.create("rolebindings.rbac.authorization.k8s.io", {"metadata": meta, **binding})

    async def missing(user, agent, path=ECHO):
        headers = [(b"impersonate-user", user.encode()), (b"user-agent", agent)]
        async with WebSocket(api, path, V5, headers=headers) as socket:
            return (await socket.refusal())[1].split(" cannot ")[1].split(" in ")[0] if "status" in socket.first else ""

    for user in ("get", "create", "get.create"):
        await sync_to_async(grant)(user, *user.split("."))
    for agent, needs_get in ((b"kubectl/v1.32.0", ""), (b"python", 'get resource "pods/exec"')):
        found = [await missing(user, agent) for user in ("get", "create", "get.create")]
        assert found == ['create resource "pods/exec"', needs_get, ""]
    for name in ("attach", "portforward"):
        assert await missing("get.create", b"kubectl", f"box/{name}?stdout=1") == f'create resource "pods/{name}"'


async def test_each_forwarded_port_has_two_channels_that_start_with_its_number(api):
    async with WebSocket(api, "web/portforward?ports=80,81", V4) as socket:
        socket.send(b"\0GET / HTTP/1.0\r\n\r\n")
        messages = await socket.rest()
    assert messages[:4] == [b"\0P\0", b"\x01P\0", b"\x02Q\0", b"\x03Q\0"]
    assert channel(messages[4:], 0).startswith(b"HTTP/1.1 200 OK")
    assert channel(messages[4:], 3).startswith(b"error forwarding port 81 to pod ")
