"""Where clients depend on the details of Go's encoding packages."""

import pytest

from tests.support.kubernetes.apiserver.http.client import Client

pytestmark = pytest.mark.quick

REVISIONS = "/apis/apps/v1/namespaces/default/controllerrevisions"


def test_the_data_of_a_revision_has_the_bytes_that_go_would_write(api: Client) -> None:
    template = {"spec": {"containers": [{"name": "c", "args": ["a && b > c"]}]}, "$patch": "replace"}
    created = api.post(REVISIONS, {"metadata": {"name": "r"}, "revision": 1, "data": {"spec": {"template": template}}})
    expected = (
        rb'"data":{"spec":{"template":{"$patch":"replace","spec":{"containers":[{"args":["a \u0026\u0026 b \u003e c"],'
        rb'"name":"c"}]}}}}'
    )
    for reply in (created, *(api.get(REVISIONS + rest) for rest in ("", "/r", "?watch=1&timeoutSeconds=1"))):
        assert expected in reply.body
    other = api.post(REVISIONS, {"metadata": {"name": "own"}, "revision": 1, "data": {"b": 1, "a": 2}})
    assert b'"data":{"b":1,"a":2}' in other.body


def test_invalid_base64_is_reported_at_its_offset(api: Client) -> None:
    offsets = {"QUJD!A==": 4, "QUJDQQ": 4, "QQ=": 3, "QQ=x": 2, "QQ==x": 4, "QUI=\nx": 5, "QUJDQ=": 5, "Q\nUJ": 1}
    for plural, field in (("configmaps", "binaryData"), ("secrets", "data")):
        for text, offset in offsets.items():
            reply = api.post(f"/api/v1/namespaces/default/{plural}", {"metadata": {"name": "x"}, field: {"x": text}})
            assert reply.json["message"].endswith(f"illegal base64 data at input byte {offset}"), text
