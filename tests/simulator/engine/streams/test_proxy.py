"""The proxy subresources of Pods and Services."""

from collections import deque

import pytest

from core.lib.kube.streams import STDOUT, End, Output
from tests.support.simulator.engine.streams.api import PODS

SERVICES = "/api/v1/namespaces/default/services"


def serve(api, *pieces):
    """Let every Pod respond with `pieces`. Return a list that gets the request."""
    sent, left = [], deque(pieces)

    class Server:
        async def write(self, data):
            sent.append(data)

        async def read(self):
            return Output(STDOUT, left.popleft()) if left else End()

        def close(self):
            """There is nothing to release."""

    async def open_stream(cluster_id, target):
        return Server()

    api.application.streams = open_stream
    return sent


def test_a_pod_and_a_service_serve_their_page(api):
    for path in (f"{PODS}/web", f"{PODS}/http:web:80", f"{SERVICES}/web:http", f"{SERVICES}/web:8080"):
        reply = api.get(f"{path}/proxy/?limit=x", accept="text/html")
        assert (reply.code, reply.header("content-type")) == (200, "text/html; charset=utf-8")
        assert b"Welcome to nginx" in reply.body
    plain = api.get(f"{PODS}/web/proxy/", accept="*/*")  # only a browser gets the simulated page
    assert (plain.code, plain.header("content-type"), b"Welcome to nginx" in plain.body) == (200, "text/html", True)
    assert api.get(f"{PODS}/web/proxy/missing").code == 404
    head = api.request("HEAD", f"{PODS}/web/proxy/")
    assert (head.code, head.body) == (200, b"")
    assert api.get(f"{PODS}/web/proxy?a=b").header("location") == f"/clusters/test{PODS}/web/proxy/?a=b"


def test_a_request_that_leads_nowhere_says_why(api, live):
    address = live.get("pods", "default", "web")["status"]["podIP"]
    expected = {
        f"{PODS}/web:81": (503, f"error trying to reach service: dial tcp {address}:81: connect: connection refused"),
        f"{PODS}/a:b:c:d": (400, 'invalid pod request "a:b:c:d"'),
        f"{SERVICES}/ftp:web:81": (400, 'invalid service request "ftp:web:81"'),
        f"{SERVICES}/web:81": (503, 'no service port 81 found for service "web"'),
        f"{SERVICES}/web": (503, 'no endpoints available for service "web"'),
        f"{SERVICES}/none:http": (503, 'no endpoints available for service "none:http"'),
    }
    assert {path: ((reply := api.get(f"{path}/proxy/")).code, reply.json["message"]) for path in expected} == expected
    denied = api.request("DELETE", f"{SERVICES}/web:http/proxy/", headers={"impersonate-user": "ada"})
    assert 'cannot delete resource "services/proxy"' in denied.json["message"]


def test_a_pod_gets_the_request_without_credentials(api):
    sent = serve(api, b"HTTP/1.1 204 No Content\r\n\r\n")
    headers = {
        "cookie": "sessionid=1",
        "impersonate-user": "admin",
        "impersonate-group": "system:masters",
        "x-mine": "1",
    }
    assert api.request("POST", f"{PODS}/web/proxy/a//b?c=d", b"body", headers).code == 204
    first, *lines, _, body = sent[0].split(b"\r\n")
    assert (first, body) == (b"POST /a//b?c=d HTTP/1.1", b"body")
    names = [line.partition(b":")[0].decode() for line in lines]
    assert names == ["Host", "X-Mine", "Content-Type", "X-Forwarded-Uri", "Connection", "Content-Length"]


def test_a_response_cannot_set_cookies_or_run_scripts(api):
    unsafe = (
        "Set-Cookie",
        "Clear-Site-Data",
        "Strict-Transport-Security",
        "Content-Security-Policy",
        "Access-Control-Allow-Origin",
        "Service-Worker-Allowed",
        "WWW-Authenticate",
        "X-Content-Type-Options",
    )
    head = "".join(f"{name}: theirs\r\n" for name in unsafe).encode()
    start = b"HTTP/1.1 302 Found\r\nLocation: /login\r\nTransfer-Encoding: chunked\r\n"
    serve(api, start, head + b"\r\n2\r\nhi\r", b"\n0\r\nX-Late: theirs\r\n\r\nHTTP/1.1 200 OK\r\n\r\nmore")
    reply = api.get(f"{PODS}/web/proxy/")
    assert (reply.code, reply.body, reply.header("location")) == (302, b"hi", f"/clusters/test{PODS}/web/proxy/login")
    assert [name for name, value in reply.headers if value == "theirs"] == []
    assert reply.header("content-security-policy").startswith("sandbox;")


@pytest.mark.parametrize(
    "pieces",
    [
        [],
        [b"-ERR unknown command\r\n"],
        [b"HTTP/1.1 101 Switching\r\n\r\n"],
        [b"HTTP/1.1 200 OK\r\n", *[b"A: b\r\n" * 999] * 99],
    ],
    ids=["nothing", "not HTTP", "no final status", "an endless head"],
)
def test_a_malformed_response_is_an_error_of_the_service(api, pieces):
    serve(api, *pieces)
    reply = api.get(f"{PODS}/web/proxy/")
    assert (reply.code, reply.json["message"].partition(":")[0]) == (503, "error trying to reach service")


def test_options_reaches_the_pod(api):
    sent = serve(api, b"HTTP/1.1 204 No Content\r\n\r\n")
    assert api.request("OPTIONS", f"{PODS}/web/proxy/a").code == 204
    assert sent[0].startswith(b"OPTIONS /a ")


@pytest.mark.parametrize(("kind", "prefix"), [("html", f"/clusters/test{PODS}/web/proxy"), ("plain", "")])
def test_the_links_of_a_page_stay_behind_the_proxy(api, kind, prefix):
    page = """<a href="{0}/next" title="/a"> href="/b" <IMG SRC={0}/c><a href='d'><a href="//example.com/"> 1 <2"""
    sent = page.format("").encode()
    serve(api, f"HTTP/1.1 200 OK\r\nContent-Type: text/{kind}\r\n\r\n".encode(), sent[:6], sent[6:])
    assert api.get(f"{PODS}/web/proxy/").body.decode() == page.format(prefix)
