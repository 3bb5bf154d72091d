"""A Pod behind a forwarded port can neither read nor set the dashboard's cookies."""

import asyncio

import pytest
from django.conf import settings
from django.contrib.messages.storage.cookie import CookieStorage
from django.test import Client

from core.kubernetes.apiserver.http.streams.cookies import LINE_MAX, CookieFilter
from core.kubernetes.apiserver.http.streams.portforward import Forwarded
from core.lib.kube.errors import BadRequest
from core.lib.kube.streams import STDOUT, End, Output
from core.teaching.campus.login_state import LOGIN_COOKIE, STATE_COOKIE
from core.web.common.access import links

NAMES = (
    settings.SESSION_COOKIE_NAME,
    settings.CSRF_COOKIE_NAME,
    settings.LANGUAGE_COOKIE_NAME,
    CookieStorage.cookie_name,
    LOGIN_COOKIE,
    f"{STATE_COOKIE}abc",
)
OURS = [*(f"{name}=secret".encode() for name in NAMES), f"{links.COOKIE}={links.key_of('door')}".encode()]
GET = b"GET / HTTP/1.1\r\nHost: localhost\r\n%s\r\n"
OK = b"HTTP/1.1 200 OK\r\n%sContent-Length: 2\r\n\r\nhi"


def in_pieces(filter_piece, data, size):
    return b"".join(filter_piece(data[at : at + size]) for at in range(0, len(data), size))


@pytest.mark.parametrize("size", [1, 7, 10_000])
def test_each_message_of_a_connection_keeps_only_the_cookies_of_the_application(size):
    cookies = CookieFilter()
    body = GET % b"Cookie: sessionid=in-a-body\r\n" + b"no line end"
    post = b"POST / HTTP/1.1\r\ncontent-length: %d\r\n%%s\r\n%s" % (len(body), body)
    sent = b"Cookie: %s; cart=1; key=value\r\n" % b"; ".join(OURS)
    set_ours = b"".join(b"set-cookie: %s; Path=/\r\n" % each for each in OURS) + b'Clear-Site-Data: "cookies"\r\n'
    set_own = b"Set-Cookie: cart=2\r\n"
    for request, interim in ((GET, b""), (post, b"HTTP/1.1 100 Continue\r\n\r\n"), (GET, b"")):
        assert in_pieces(cookies.to_pod, request % sent, size) == request % b"Cookie: cart=1; key=value\r\n"
        assert in_pieces(cookies.to_client, interim + OK % (set_ours + set_own), size) == interim + OK % set_own


@pytest.mark.parametrize(
    "sent", [b"PING", b"*1\r\n$4\r\nPING\r\n" + GET % b"Cookie: sessionid=1\r\n", bytes(range(256))]
)
def test_another_protocol_passes_at_once_and_unchanged(sent):
    cookies, received = CookieFilter(), b"+OK\r\nSet-Cookie: sessionid=1\r\n> "
    assert (cookies.to_pod(sent), cookies.to_client(received)) == (sent, received)


def test_a_header_that_is_too_long_to_check_does_not_pass():
    with pytest.raises(BadRequest, match="delete the host's cookies"):
        CookieFilter().to_pod(GET % b"Cookie: a=%s; sessionid=secret\r\n" % bytes(LINE_MAX))


class Pod:
    """Responds to a complete request, and then closes the connection."""

    def __init__(self, response):
        self.received, self.response, self.output = b"", response, asyncio.Queue()
        self.read = self.output.get

    async def write(self, data):
        self.received += data
        if self.received.endswith(b"\r\n\r\n"):
            self.output.put_nowait(Output(STDOUT, self.response))
            self.output.put_nowait(End())

    def close(self):
        pass


@pytest.mark.parametrize(
    ("response", "expected"), [(OK % b"Set-Cookie: sessionid=planted\r\n", OK % b""), (b"not\nHTTP", b"not\nHTTP")]
)
async def test_a_forwarded_connection_is_filtered(response, expected):
    pod, client = Pod(response), asyncio.Queue()
    connection = Forwarded(asyncio.sleep(0, pod), client.put, asyncio.Queue().put)
    await connection.write(GET % b"Cookie: sessionid=secret\r\n")
    await connection.task
    assert pod.received == GET % b""
    assert b"".join(client.get_nowait() for _ in range(client.qsize())) == expected


@pytest.mark.django_db
def test_scripts_read_no_cookie_and_only_the_dashboards_can_post():
    browser = Client(enforce_csrf_checks=True)
    cookies = browser.get("/join/?lang=en").cookies
    assert {name for name, cookie in cookies.items() if cookie["httponly"]} == {"csrftoken", "django_language"}

    def post(**headers):
        return browser.post("/editor/check", {"text": ""}, headers=headers).status_code

    script = {"X-CSRFToken": "from-cookie"}
    assert [post(**script), post(), post(**script, Origin="http://testserver:8080")] == [200, 403, 403]
