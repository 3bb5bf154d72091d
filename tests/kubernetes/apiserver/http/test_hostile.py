"""Nothing a client sends is answered with a 5xx or a traceback."""

from concurrent.futures import Executor, ThreadPoolExecutor
from contextlib import suppress
from typing import Any

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from core.kubernetes.apiserver.http import application
from core.kubernetes.apiserver.http.application import KubernetesApplication
from core.kubernetes.apiserver.http.incoming import Incoming
from core.kubernetes.apiserver.http.negotiation import negotiate
from core.kubernetes.apiserver.http.paths import NoSuchPath, resource_path, segments
from core.kubernetes.apiserver.http.protobuf import MAGIC, decode
from core.kubernetes.apiserver.http.query import options
from core.kubernetes.apiserver.http.responses import Response
from core.lib.kube.errors import BadRequest, NotAcceptable
from tests.support.kubernetes.apiserver.http.client import Client
from tests.support.soak import sweep
from tests.support.work import costing_less_than

MAPS = "/api/v1/namespaces/default/configmaps"


@pytest.mark.parametrize(
    "path",
    [
        b"/api/v1//pods",
        b"/api/v1/./pods",
        b"/api/v1/namespaces/default/../kube-system/secrets",
        b"/api/v1/namespaces/default/%2e%2e/kube-system/secrets",
        b"/api/v1/namespaces/default%2fpods",
        b"/api/v1/namespaces/%00/pods",
        b"/api/v1/%ff%fe",
        b"//api/v1/pods",
        b"/api/v1/pods//",
        b"/" + b"a" * 5000,
        b"",
        b"api",
    ],
    ids=repr,
)
def test_path_with_a_trick_names_nothing(path: bytes) -> None:
    with pytest.raises(NoSuchPath):
        segments(path)


def test_escaped_name_stays_one_segment() -> None:
    parts = segments(b"/api/v1/namespaces/default/pods/a%20b%3Ac")
    found = resource_path(parts)
    assert found is not None
    assert found.name == "a b:c"


@pytest.mark.parametrize(
    ("path", "expected"),
    [
        ("/api/v1/namespaces", ("", "namespaces", "", "", "")),
        ("/api/v1/namespaces/a", ("", "namespaces", "", "a", "")),
        ("/api/v1/namespaces/a/status", ("", "namespaces", "", "a", "status")),
        ("/api/v1/namespaces/a/finalize", ("", "namespaces", "", "a", "finalize")),
        ("/api/v1/namespaces/a/pods", ("", "pods", "a", "", "")),
        ("/api/v1/namespaces/a/pods/b/log", ("", "pods", "a", "b", "log")),
        ("/apis/apps/v1/deployments", ("apps", "deployments", "", "", "")),
    ],
)
def test_paths_of_resources(path: str, expected: tuple[str, ...]) -> None:
    found = resource_path(segments(path.encode()))
    assert found is not None
    assert (found.group, found.plural, found.namespace, found.name, found.subresource) == expected


@pytest.mark.parametrize(("text", "value"), [("", True), ("1", True), ("yes", True), ("0", False), ("FALSE", False)])
def test_booleans_are_as_the_real_server_reads_them(text: str, value: bool) -> None:
    assert options(f"watch={text}".encode()) == {"watch": value}


@given(st.binary(max_size=200).map(lambda raw: bytes(byte for byte in raw if byte < 128)))
def test_any_query_is_options_or_a_400(query: bytes) -> None:
    with suppress(BadRequest):
        options(query)


@given(st.text(max_size=100))
def test_any_accept_header_is_a_form_or_a_406(accept: str) -> None:
    with suppress(NotAcceptable):
        negotiate(accept)


@given(st.binary(max_size=300))
def test_any_protobuf_is_an_object_or_a_400(body: bytes) -> None:
    for start in (b"", MAGIC, MAGIC + b"\x0a\x09\x0a\x02v1\x12\x03Pod\x12"):
        with suppress(BadRequest):
            assert decode(start + body)["kind"]


@given(
    st.sampled_from(["GET", "POST", "PUT", "PATCH", "DELETE", "HEAD", "TRACE"]),
    st.binary(max_size=80),
    st.binary(max_size=60),
    st.binary(max_size=200),
    st.sampled_from(
        [
            "application/json",
            "application/yaml",
            "application/merge-patch+json",
            "x/y",
            "application/vnd.kubernetes.protobuf",
        ]
    ),
)
@settings(max_examples=150, deadline=None, suppress_health_check=[HealthCheck.function_scoped_fixture])
def test_any_request_is_answered_with_less_than_500(
    api: Client, application: KubernetesApplication, method: str, path: bytes, query: bytes, body: bytes, kind: str
) -> None:
    headers = [(b"authorization", f"Bearer {api.token}".encode()), (b"content-type", kind.encode())]
    for prefix in (b"/clusters/test/", b"/clusters/test/api/v1/namespaces/default/configmaps/", b""):
        ascii_query = bytes(byte for byte in query if byte < 128)
        incoming = Incoming(method, prefix + path, ascii_query, headers, body)
        answer = application.writers.submit(application.router.answer, incoming).result()
        assert not isinstance(answer, Response) or answer.code < 500, (method, path, answer.body)


HOSTILE_BODIES = {
    "deep json": b"[" * 100_000,
    "deep object": b'{"a":' * 3000 + b"1" + b"}" * 3000,
    "deep yaml": b"[" * 5000,
    "billion laughs": b"a: &a [x,x]\nb: &b [*a,*a]\nc: &c [*b,*b]\nd: [*c,*c]\n",
    "long integer": b'{"metadata":{"name":"x"},"data":{"a":' + b"9" * 5000 + b"}}",
    "not a number": b'{"metadata":{"name":"x"},"data":{"a":NaN}}',
    "infinity": b'{"metadata":{"name":"x"},"data":{"a":1e999}}',
    "lone surrogate": b'{"metadata":{"name":"x"},"data":{"a":"\\ud800"}}',
    "NUL": b'{"metadata":{"name":"x"},"data":{"a":"\\u0000"}}',
    "bad utf-8": b'{"metadata":{"name":"\xff"}}',
    "bad date": b"a: 2026-13-45\n",
    "list as key": b"? [a, b]\n: c\n",
    "tag": b"!!python/object/apply:os.system [id]\n",
    "a list": b"[]",
    "a number": b"1",
    "null": b"null",
    "metadata is a list": b'{"metadata":[]}',
    "name is an object": b'{"metadata":{"name":{"a":1}}}',
    "labels are numbers": b'{"metadata":{"name":"x","labels":{"a":1}}}',
    "kind is a list": b'{"kind":[],"metadata":{"name":"x"}}',
    "namespace is a number": b'{"metadata":{"name":"x","namespace":5}}',
    "finalizers is text": b'{"metadata":{"name":"x","finalizers":"abc"}}',
}


@pytest.mark.parametrize("kind", ["application/json", "application/yaml"])
def test_hostile_body_is_a_4xx(api: Client, kind: str) -> None:
    for name, body in HOSTILE_BODIES.items():
        for method, path in (("POST", MAPS), ("PUT", f"{MAPS}/x"), ("DELETE", f"{MAPS}/x")):
            reply = api.request(method, path, body, {"content-type": kind})
            assert reply.code < 500, (name, method, reply.body[:300])
            assert reply.json["kind"], (name, method)
        api.delete(f"{MAPS}/x")


@pytest.mark.parametrize(
    "kind",
    [
        "application/json-patch+json",
        "application/merge-patch+json",
        "application/strategic-merge-patch+json",
        "application/apply-patch+yaml",
    ],
)
def test_hostile_patch_is_a_4xx(api: Client, kind: str) -> None:
    for name, body in HOSTILE_BODIES.items():
        assert api.post(MAPS, {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "x"}}).code == 201
        reply = api.patch(f"{MAPS}/x", body, kind)
        assert reply.code < 500, (name, reply.body[:300])
        api.delete(f"{MAPS}/x")


@pytest.mark.parametrize(
    "query",
    [
        "limit=-1",
        "limit=99999999999999999999999999",
        "continue=AAAA",
        "continue=%00",
        "continue=" + "A" * 9000,
        "resourceVersion=-1",
        "resourceVersion=99999999999999999999",
        "resourceVersionMatch=Foo&resourceVersion=1",
        "labelSelector=((((",
        "labelSelector=a%20in%20(",
        "fieldSelector==,,=",
        "timeoutSeconds=x",
        "&".join(f"a{n}=1" for n in range(500)),
        "dryRun=Some",
        "%zz=%zz",
        "fieldSelector=%ff",
    ],
    ids=lambda query: query[:30],
)
def test_hostile_option_is_no_5xx(api: Client, query: str) -> None:
    code = api.get(f"{MAPS}?{query}").code
    # A revision that has not come yet is answered as the real server does: 504, ask again.
    assert code < 500 or ("resourceVersion=9" in query and code == 504)


DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments"


def workload(containers: list[dict]) -> dict:
    labels = {"app": "web"}
    template = {"metadata": {"labels": labels}, "spec": {"containers": containers}}
    return {"metadata": {"name": "web"}, "spec": {"selector": {"matchLabels": labels}, "template": template}}


def with_variables(count: int) -> dict:
    env = [{"name": f"E{number}", "value": "x"} for number in range(count)]
    return workload([{"name": "c", "image": "i", "env": env}])


HEAVY = {
    "update of many fields": ("PUT", f"{DEPLOYMENTS}/web", with_variables(38_000), "application/json"),
    "update of too many": ("PUT", f"{DEPLOYMENTS}/web", with_variables(80_000), "application/json"),
    "patch": ("PATCH", f"{DEPLOYMENTS}/web", with_variables(80_000), "application/strategic-merge-patch+json"),
    "apply": (
        "PATCH",
        f"{DEPLOYMENTS}/web?fieldManager=me&force=true",
        with_variables(80_000),
        "application/apply-patch+yaml",
    ),
    "many faults": ("POST", DEPLOYMENTS, workload([{"name": "c"}] * 100_000), "application/json"),
    "bad labels": (
        "POST",
        MAPS,
        {"metadata": {"name": "x", "labels": {f"k {number}": "" for number in range(100_000)}}},
        "application/json",
    ),
}


@pytest.mark.parametrize("name", sweep(HEAVY, checked=["patch", "apply", "bad labels"]))
def test_heavy_body_is_answered_in_time(api: Client, name: str) -> None:
    """Within the 3 MiB of a body: each of these kept the cluster's lock for five to thirteen seconds.
    Counted is CPU, since a busy machine is no fault."""
    api.post(DEPLOYMENTS, with_variables(1))
    method, path, body, kind = HEAVY[name]
    with costing_less_than(400):
        reply = api.request(method, path, body, {"content-type": kind, "user-agent": "curl/8"})
        assert reply.code < 500


def test_header_text_cannot_break_out_of_a_warning(api: Client) -> None:
    body = b'{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"w"},"a\\r\\nx-evil: 1":1,"a\\r\\nx-evil: 1":2}'
    reply = api.request("POST", MAPS, body)
    assert all("\r" not in value and "\n" not in value for _, value in reply.headers)


def test_websockets_are_closed_where_a_handshake_cannot_be_answered(application: KubernetesApplication) -> None:
    import asyncio

    sent: list[dict] = []

    async def receive() -> dict:
        return {"type": "websocket.connect"}

    async def send(message: dict) -> None:
        sent.append(message)

    asyncio.run(application({"type": "websocket"}, receive, send))
    assert sent == [{"type": "websocket.close", "code": 1008}]


def test_bulky_bodies_wait_for_one_another_and_small_ones_do_not(api: Client, monkeypatch: pytest.MonkeyPatch) -> None:
    """Each may become fifty times as large in memory when it is read."""

    def bulky(name: str) -> dict[str, Any]:
        return {"metadata": {"name": name}, "data": {"text": "a" * application.BULKY}}

    monkeypatch.setattr(application, "BODIES_MAX", 3 * application.BULKY)
    api.application.bodies = application.BULKY  # of another request
    refused = api.request("POST", MAPS, {"data": {"text": "a" * 3 * application.BULKY}})
    assert (refused.code, refused.json["reason"], refused.header("retry-after")) == (429, "TooManyRequests", "1")
    assert api.request("POST", MAPS, {"metadata": {"name": "small"}}).code == 201
    assert api.request("POST", MAPS, bulky("fitting")).code == 201
    assert api.application.bodies == application.BULKY


def test_bulky_bodies_are_read_by_threads_of_their_own(api: Client, threads: Executor) -> None:
    api.application.bulky, api.application.writers = threads, ThreadPoolExecutor(1)
    api.application.writers.shutdown()
    body = {"metadata": {"name": "bulky"}, "data": {"text": "a" * application.BULKY}}
    assert api.request("POST", MAPS, body).code == 201
