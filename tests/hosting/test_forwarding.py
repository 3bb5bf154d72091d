"""Forwarded requests: refused by a private instance, and corrected by one with a public URL."""

import json

import pytest

from cluster_viz import asgi
from core.hosting.forwarding import NOT_SHARED, behind_proxy
from core.web.common.origins import OTHER_ORIGIN, same_origin_only
from tests.support.hosting.asgi import request, scope_of

URL = "https://k8s.example:8443"
PROXIED = {"X-Forwarded-For": "198.51.100.7"}
FORM = {"Content-Type": "application/x-www-form-urlencoded"}


async def handshake(application, headers):
    """The application's first message on a WebSocket."""
    sent = []

    async def receive():
        return {"type": "websocket.connect"}

    async def send(message):
        sent.append(message)

    await application(scope_of("/ws/clusters/demo/", headers, type="websocket"), receive, send)
    return sent[0]


async def accept(scope, receive, send):
    await send({"type": "websocket.accept"})


async def seen(headers, **more):
    """The scheme, host and client address with which a request reaches the application."""
    scopes = []

    async def application(scope, receive, send):
        scopes.append(scope)

    await behind_proxy(application)(scope_of("/", headers, type="http", scheme="http", **more), None, None)
    return scopes[0]["scheme"], dict(scopes[0]["headers"])[b"host"].decode(), scopes[0]["client"][0]


@pytest.mark.parametrize(
    "header",
    ["X-Forwarded-For", "X-Forwarded-Proto", "X-Forwarded-Host", "Forwarded", "X-Real-IP", "Via", "CF-Connecting-IP"],
)
async def test_private_instance_refuses_forwarded_requests(header):
    page, api = [await request("DELETE", path, {header: "x"}) for path in ("/class/", "/api/clusters/demo")]
    assert (page.status, page.text.strip()) == (403, NOT_SHARED)
    assert (api.status, json.loads(api.text)) == (403, {"error": NOT_SHARED})
    assert await handshake(asgi.sockets, {header: "x"}) == {"type": "websocket.close", "reason": NOT_SHARED}


async def test_private_instance_recognizes_a_bare_proxy_pass():
    path = "/static/js/commands.js"
    assert (await request("GET", path, {"Connection": "close"}, http_version="1.0")).status == 403
    assert (await request("GET", path, {"Connection": "close"}, http_version="1.1")).status == 200


@pytest.mark.parametrize("host", ["k8s.example:8443", "k8s.example", "127.0.0.1:8000"])
async def test_proxied_request_has_the_public_origin_whichever_host_the_proxy_sends(configure, host):
    configure(PUBLIC_URL=URL)
    assert await seen({"Host": host, **PROXIED}) == ("https", "k8s.example:8443", "198.51.100.7")


async def test_direct_and_misdirected_requests_keep_their_host(configure):
    configure(PUBLIC_URL=URL)
    assert await seen({}) == ("http", "127.0.0.1:8000", "127.0.0.1")
    assert (await seen({"Host": "evil.example", **PROXIED}))[1] == "evil.example"


@pytest.mark.parametrize(
    ("peer", "forwarded_for", "client"),
    [
        ("127.0.0.1", "203.0.113.1, 198.51.100.7", "198.51.100.7"),
        ("::ffff:127.0.0.1", "[2001:db8::7]:4711", "2001:db8::7"),
        ("192.0.2.9", "198.51.100.7:4711", "198.51.100.7"),
        ("127.0.0.1", "unknown", "127.0.0.1"),
        ("203.0.113.1", "198.51.100.7", "203.0.113.1"),
    ],
)
async def test_client_address_is_the_last_entry_from_a_trusted_proxy(configure, peer, forwarded_for, client):
    configure(PUBLIC_URL=URL, PROXIES="192.0.2.0/24")
    assert (await seen({"X-Forwarded-For": forwarded_for}, peer=peer))[2] == client


@pytest.mark.parametrize("variables", [{"HOSTS": "k8s.example"}, {"HOST": "0.0.0.0"}])
async def test_forwarded_headers_count_only_with_a_public_url(configure, variables):
    configure(**variables)
    headers = {"Host": "k8s.example", "X-Forwarded-Proto": "https", "X-Forwarded-Host": "evil.example", **PROXIED}
    assert await seen(headers) == ("http", "k8s.example", "127.0.0.1")


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("variables", [{"PUBLIC_URL": URL}, {"HOSTS": "k8s.example"}])
async def test_forms_work_on_any_port_and_only_from_the_own_origin(configure, variables):
    configure(**variables)
    headers = {"Host": "k8s.example:8443", **PROXIED}
    cookies = (await request("GET", "/login/?lang=en", headers)).cookies
    assert {bool(cookie["secure"]) for cookie in cookies.values()} == {"PUBLIC_URL" in variables}
    token = cookies["csrftoken"].value
    headers |= FORM | {"Cookie": f"csrftoken={token}", "X-CSRFToken": token}
    for origin, status in ((URL, 200), ("https://k8s.example:9443", 403), ("https://evil.example", 403)):
        assert (await request("POST", "/login/", headers | {"Origin": origin}, b"username=")).status == status


@pytest.mark.parametrize(
    ("variables", "host", "origin", "is_accepted"),
    [
        ({}, "localhost:8000", "http://localhost:8000", True),
        ({}, "localhost:8000", "http://localhost:3000", False),
        ({}, "evil.example:8000", "http://evil.example:8000", False),
        ({"HOST": "0.0.0.0"}, "192.0.2.1:8000", "http://192.0.2.1:8000", True),
        ({"HOST": "0.0.0.0"}, "192.0.2.1:8000", "http://evil.example", False),
        ({"HOST": "0.0.0.0"}, "192.0.2.1:8000", "null", False),
        ({"HOSTS": "k8s.example"}, "k8s.example:8443", URL, True),
        ({"HOSTS": "k8s.example,k8s.example:8443"}, "k8s.example", URL, True),
        ({"PUBLIC_URL": URL}, "k8s.example:8443", URL, True),
        ({"PUBLIC_URL": URL}, "k8s.example:8443", "http://k8s.example:8443", False),
        ({"PUBLIC_URL": URL}, "k8s.example:8443", "https://k8s.example", False),
    ],
)
async def test_websocket_origin_must_match_its_host(configure, variables, host, origin, is_accepted):
    configure(**variables)
    message = await handshake(behind_proxy(same_origin_only(accept)), {"Host": host, "Origin": origin})
    assert message.get("reason") == (None if is_accepted else OTHER_ORIGIN)
