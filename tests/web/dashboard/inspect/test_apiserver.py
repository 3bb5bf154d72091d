"""The API server and its requests: one row each, with the time its client waited first."""

from typing import Any

import pytest

from core.analysis.readmodel.cluster_view import Past
from core.journal.events import Line, RequestAnswered
from core.web.dashboard.inspect.apiserver import words
from core.web.dashboard.inspect.apiserver.facts import ApiServer
from core.web.dashboard.inspect.apiserver.panel import apiserver
from core.web.dashboard.inspect.request.facts import Request, each_once, newest, stages
from core.web.dashboard.inspect.request.words import label, took
from core.web.dashboard.inspect.silence import FailurePoint, Unavailability
from tests.support.web.dashboard.scene import past, scene

pytestmark = pytest.mark.quick

CLOCK = {"speed": 1.0, "paused": False}


def request(age: float = 1.0, seq: int = 1, **more: Any) -> Request:
    return Past(seq, age, RequestAnswered("kubernetes-admin", "create", "configmaps", **{"code": 500} | more))


WHYS = {
    "at work": (
        ApiServer("running"),
        (
            "What does it do? The API server authenticates, authorizes, admits and validates each request. It is "
            "the only component that talks to etcd. All other components read, write and watch objects through "
            "it."
        ),
        False,
    ),
    "stopped": (
        ApiServer("stopped", Unavailability(FailurePoint.APISERVER, "the API server", "stopped", 4)),
        (
            "Why do all requests fail? The API server has been stopped for 4 s. Running containers keep running, "
            "but no component can read or change the cluster state."
        ),
        True,
    ),
    "without a quorum": (
        ApiServer(
            "running", Unavailability(FailurePoint.STORE, "the etcd group", "without a quorum", 4), has_leader=False
        ),
        (
            "The etcd group has been without a quorum for 4 s, so the API server cannot store anything. A write "
            "waits 7 s and then fails with “etcdserver: request timed out”."
        ),
        True,
    ),
    "without a leader": (
        ApiServer("running", has_leader=False),
        "A write waits up to 7 s for a new leader to be elected.",
        True,
    ),
}


@pytest.mark.parametrize(("server", "says", "is_wrong"), WHYS.values(), ids=WHYS)
def test_server_says_whether_it_answers(server: ApiServer, says: str, is_wrong: bool) -> None:
    assert says in words.why(server).text
    assert words.why(server).is_wrong is is_wrong


WAITS: dict[str, tuple[Request, dict[str, Any], str]] = {
    "it waits": (request(3.2, waits="etcd", patience=7.0), CLOCK, "waiting for etcd, 3.2 of 7 s"),
    "at sixty times": (
        request(120, waits="etcd", patience=7.0),
        {"speed": 60, "paused": False},
        "waiting for etcd, 120.0 s so far; the request times out after 7 s of real time",
    ),
    "while the clock stands": (
        request(1, waits="etcd", patience=7.0),
        {"speed": 1, "paused": True},
        "waiting for etcd, 1.0 s so far; the cluster is paused, but the client's timeout keeps running",
    ),
    "a component": (
        request(31, waits="etcd", patience=0.0),
        CLOCK,
        "waiting for etcd, 31.0 s so far; the client keeps retrying",
    ),
    "its server ended before it answered": (
        request(40, waits="etcd", patience=7.0),
        CLOCK,
        "waited for etcd; no response was recorded",
    ),
    "answered": (request(3, of=1, waited=7.0), CLOCK, "answered after 7.0 s"),
    "answered immediately": (request(0), CLOCK, "answered immediately"),
}


@pytest.mark.parametrize(("row", "clock", "says"), WAITS.values(), ids=WAITS)
def test_row_tells_how_long_its_client_waited(row: Request, clock: dict[str, Any], says: str) -> None:
    assert took(row, clock) == says


def test_request_that_waited_is_one_row() -> None:
    found = [
        request(seq=9),
        request(seq=8, of=3, waited=7.0),
        request(seq=5, waits="etcd"),
        request(seq=3, waits="etcd"),
    ]
    assert [row.seq for row in each_once(found)] == [9, 8, 5]
    assert [row.seq for row in newest(scene(journal=found), 2)] == [9, 8]


def test_stage_has_the_lines_of_all_its_plugins() -> None:
    lines = (
        Line("authentication", "client certificate", "kubernetes-admin", 10),
        Line("admission", "passed", "ServiceAccount", 20),
        Line("admission", "exceeds its quota", "ResourceQuota", 70),
    )
    first, second = stages(request(stages=lines, micros=100, refused="admission").event)
    assert (first.verdict, first.left, first.share, first.is_refusal) == ("client certificate", 0, 10, False)
    assert [label(stage) for stage in (first, second)] == ["authentication: client certificate", "admission: rejected"]
    assert (second.verdict, second.who) == ("passed; exceeds its quota", "ServiceAccount; ResourceQuota")
    assert (second.left, second.share, second.micros, second.is_refusal) == (10, 90, 90, True)


def test_stage_that_passed_is_named_alone() -> None:
    (passed,) = stages(request(stages=(Line("decode", "read", "", 1),)).event)
    assert label(passed) == "decode"


def test_panel_has_a_row_for_each_request() -> None:
    panel = apiserver(scene(journal=[past(request(2, namespace="default").event, 2)]), "")
    ((row, subject, waited, way),) = panel.rows["requests"]
    assert (row.age, subject, waited, way) == (2, "default", "answered immediately", [])
    assert ("revision", 100) in panel.figures
