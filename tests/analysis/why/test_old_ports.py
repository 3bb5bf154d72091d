"""A changed targetPort has no effect until the EndpointSlices and a node's rules have it."""

import pytest

from core.analysis.gaps import GapKind, Reason, gaps_of
from core.analysis.gaps.model import OldPort
from core.analysis.incidents.typed_call import explain_failure, last_failure
from core.lib.kube.users import USERS
from tests.support.analysis.incidents import readers
from tests.support.analysis.why.asked import asked, told
from tests.support.analysis.why.outlook import get
from tests.support.analysis.why.typed_calls import typed
from tests.support.builders import make_pod
from tests.support.gaps.cases import SERVICES, inject, running_cluster
from tests.support.traffic.clusters import view_of
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)

WEB = "service/default/web"
OPEN, CLOSED = 80, 8080
MANAGER, PROXY = ("kill", "controller-manager"), ("kill", "kube-proxy/worker-1")
FAULTS = {
    "manager": [MANAGER],
    "controller": [("disable", "controller/endpoint-slice")],
    "proxies": [PROXY, ("kill", "kube-proxy/worker-2")],
}
ROUTES = {
    "manager": "The EndpointSlices of web",
    "controller": "The EndpointSlices of web",
    "proxies": "The rules for web on worker-1",
}
WRONG_SPEC = "The Service web has targetPort 8080, but its Pods listen on 80."


@played_once
def with_client() -> World:
    world = running_cluster("managed")
    client = make_pod("client").on("worker-1").image("curlimages/curl").obj()
    client["spec"]["containers"][0]["command"] = ["sleep", "1d"]
    world.create("pods", client)
    world.run(10)
    return world


def set_port(world: World, target: int | str, **more: int | str) -> None:
    world.patch(SERVICES, "default", "web", {"spec": {"ports": [{"port": 80, "targetPort": target, **more}]}})
    world.run(15)


def changed(before: int, faults: list, after: int | str, *, has_users: bool = False) -> World:
    """Return a cluster in which the targetPort has changed during these faults."""
    world = with_client()
    if has_users:
        world.patch(SERVICES, "default", "web", {"metadata": {"annotations": {USERS: "20"}}})
    set_port(world, before)
    inject(world, *faults)
    world.run(1)
    set_port(world, after)
    return world


def why(world: World) -> str:
    return asked(view_of(world), WEB)[0]


def why_typed(world: World) -> str:
    """Return the explanation of a request from worker-1, which is empty if it succeeds."""
    view = view_of(typed(world, "kubectl exec client -- curl -sm 1 web"))
    failure = last_failure(view)
    return told(explain_failure(view, failure)) if failure else ""


@pytest.mark.parametrize(("fault", "target"), [*((each, CLOSED) for each in FAULTS), ("manager", "htp")])
def test_a_wrong_port_that_is_not_applied_refuses_nothing(fault, target):
    world = changed(OPEN, FAULTS[fault], target)
    text, incidents = why(world), readers.why(world)
    assert text.startswith(f"Why is its routing out of date? [fails] {ROUTES[fault]} still lead to the old port 80.")
    assert "After the update, connections will be refused" in text
    assert "target port closed" not in incidents
    assert "can fail" not in incidents
    assert get(world).json()["tones"][WEB] == "wait"
    assert why_typed(world) == ""


def test_a_wrong_port_refuses_connections_once_it_is_applied():
    world = changed(OPEN, [MANAGER], CLOSED)
    inject(world, ("restart", "controller-manager"))
    world.run(20)
    assert why(world) == f"Why are connections refused? [fails] {WRONG_SPEC}"
    assert WRONG_SPEC in why_typed(world)


@pytest.mark.parametrize("fault", FAULTS)
def test_a_corrected_port_that_is_not_applied_still_refuses(fault):
    world = changed(CLOSED, FAULTS[fault], OPEN)
    reason = f"{ROUTES[fault]} still lead to the old port 8080, on which no Pod listens."
    assert why(world).startswith(f"Why are connections refused? [fails] {reason}")
    assert "Requests to web can fail, because they still go to a closed port." in readers.why(world)
    text = why_typed(world)
    assert reason in text
    assert "are not being updated" in text


@pytest.mark.parametrize("fault", [MANAGER, PROXY])
def test_requests_that_fail_at_an_old_port_belong_to_the_stopped_part(fault):
    world = changed(CLOSED, [fault], OPEN, has_users=True)
    assert "still lead to the old port 8080, on which no Pod listens." in why(world)
    assert readers.causes(world) == [f"fault Component {fault[1]}"]


def test_a_stopped_proxy_is_not_blamed_for_the_refusals_on_other_nodes():
    world = changed(OPEN, [PROXY], CLOSED, has_users=True)
    assert WRONG_SPEC in why(world)
    incidents = readers.agreed_incidents(world)
    (failing,) = (each for each in incidents if WEB in (problem["subject"] for problem in each["problems"]))
    assert failing["cause"]["name"] == "web"
    assert why_typed(world) == ""


@pytest.mark.parametrize("mode", ["iptables", "userspace"])
@pytest.mark.parametrize(("port", "reason"), [(80, Reason.TARGET_PORTS), (81, Reason.SETTINGS)])
def test_a_gap_has_the_old_port_of_a_named_service_port(mode, port, reason):
    world = with_client()
    if mode == "userspace":
        inject(world, ("switch", "kube-proxy/worker-1", mode))
    set_port(world, OPEN, name="http")
    inject(world, PROXY)
    set_port(world, CLOSED, name="http", port=port)
    (gap,) = (each for each in gaps_of(view_of(world)) if each.kind is GapKind.RULES)
    assert (gap.reason, gap.old_ports) == (reason, (OldPort("http", "TCP", OPEN),))


def test_a_port_that_is_wrong_before_and_after_is_still_the_mistake():
    assert WRONG_SPEC in why(changed(9090, [MANAGER], CLOSED))


def test_a_setting_that_changes_no_route_harms_no_request():
    world = with_client()
    inject(world, MANAGER)
    set_port(world, OPEN, appProtocol="http")
    assert "can fail" not in readers.why(world)
