"""What is recorded of a typed call."""

import pytest

from core.lib.kube.typed_requests import ENCODED_MAX, TypedRequest

pytestmark = pytest.mark.quick

WEB = TypedRequest("web", 80)


def test_a_request_keeps_its_method_path_and_host():
    request = WEB.with_message("HEAD /shop HTTP/1.1\r\nHost: a.test:8080\r\nAccept: */*\r\n\r\n")
    assert TypedRequest.decode(request.encode()) == WEB._replace(method="HEAD", path="/shop", authority="a.test:8080")


@pytest.mark.parametrize(
    "message",
    [
        "GET /?s3cret HTTP/1.1\r\n\r\n",
        "GET / HTTP/1.1\r\nCookie: s3cret\r\n\r\n",
        "POST / HTTP/1.1\r\n\r\ns3cret",
        "DELETE / HTTP/1.1\r\nAuthorization: Bearer s3cret\r\n\r\n",
    ],
)
def test_what_is_left_out_makes_a_request_partial(message):
    request = WEB.with_message(message, token="s3cret")
    assert request.is_partial
    assert not request.uses_token
    assert "s3cret" not in request.encode()


def test_an_oversized_request_is_not_recorded():
    assert WEB._replace(trusted="a" * ENCODED_MAX).encode() == ""


@pytest.mark.parametrize("text", ["", "[]", "7", '{"port":"80"}', '{"unknown":1}', "[" * 5000])
def test_other_text_is_no_request(text):
    assert TypedRequest.decode(text) is None
