"""If the requests to a Service fail for several reasons, Why?, the line and the incident name each of them."""

from dataclasses import replace

import pytest
from django.utils.html import escape

from core.analysis.incidents.grouping import CauseState, incidents
from core.analysis.incidents.story import story_of
from core.lib.kube.users import USERS
from tests.support.analysis.incidents.readers import agreed_incidents, why
from tests.support.analysis.why.outlook import get, inject
from tests.support.linux.kernel.load.cluster import create, expose
from tests.support.linux.kernel.load.shop import change
from tests.support.soak import in_soak
from tests.support.traffic.clusters import kubectl, view_of
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)

REASONS = "Requests to web fail for several reasons, the most frequent first:"
ENDPOINT, OVERLOAD = "an endpoint without a running Pod", "overloaded Pods"
STALE = "The EndpointSlices of web still point to"
THROTTLED = "The Pods of web are throttled at their CPU limit (1000m)"


@played_once
def overloaded() -> World:
    """Each of three Pods can serve 20 requests a second, and gets 23."""
    world = World(workers=3, members=1)
    create(world, "configmaps", "image.web", data={"image.toml": 'ports = [80]\n[[responses]]\ncpu = "50ms"'})
    kubectl(world, "create deployment web --image=acme.example/web:1 --replicas=3")
    change(world, "web", resources={"limits": {"cpu": "1"}})
    expose(world, "web")
    world.run(30)
    kubectl(world, f"annotate service web {USERS}=70")
    world.run(30)
    return world


def pod_on(world: World, node: str) -> str:
    return next(pod["metadata"]["name"] for pod in world.all("pods", "default") if pod["spec"].get("nodeName") == node)


def delete_pod(world: World, node: str = "worker-1") -> None:
    kubectl(world, f"delete pod {pod_on(world, node)} --wait=false")


def assert_all_name(world: World, *reasons: str) -> None:
    sentence, report = f"{REASONS} {', '.join(reasons)}.", get(world).json()
    assert sentence in why(world, "service/web")
    assert sentence in report["detail"]
    assert escape(sentence) in report["pane"]


def test_the_steps_of_an_overload_include_a_stale_endpoint():
    inject(world := overloaded(), "disable controller/endpoint-slice")
    kubectl(world, "cordon worker-1 worker-2 worker-3")
    delete_pod(world)
    world.run(25)
    [story] = (each["story"] for each in agreed_incidents(world) if each["story"]["failed_requests"])
    steps = " ".join(step["text"] for step in story["steps"])
    assert STALE in steps.partition(THROTTLED)[2]
    assert "even with more CPU" in story["advice"]
    assert story["reasons"] == f"{REASONS} {OVERLOAD}, {ENDPOINT}."
    assert STALE in why(world, "service/web")


def test_a_stale_endpoint_comes_first_if_most_requests_fail_there():
    inject(world := overloaded(), "take-over controller/endpoint-slice", "take-over scheduler")
    delete_pod(world, "worker-1")
    delete_pod(world, "worker-2")
    inject(world, "kill node/worker-1")
    world.run(25)
    assert_all_name(world, ENDPOINT, OVERLOAD)
    assert "throttled" in why(world, "service/web").partition(STALE)[2]
    assert get(world).json()["detail"].startswith(STALE)
    view = view_of(world)
    without_cause = replace(incidents(view)[0], cause=None, cause_state=CauseState.UNKNOWN)
    first, *others = story_of(view, without_cause).steps
    assert first.text.startswith(STALE)
    assert any(step.text.startswith(THROTTLED) for step in others)


@pytest.mark.parametrize("target", ["kube-proxy/worker-2", in_soak("controller-manager")])
def test_a_stopped_component_is_not_blamed_for_an_overload(target):
    inject(world := overloaded(), f"kill {target}")
    delete_pod(world)
    world.run(25)
    assert_all_name(world, OVERLOAD, ENDPOINT)


def test_a_stopped_node_that_is_still_ready_is_not_blamed_for_an_overload():
    inject(world := overloaded(), "kill node/worker-1")
    world.run(20)
    assert_all_name(world, OVERLOAD, ENDPOINT)


def test_a_policy_is_not_blamed_for_an_overload():
    world = overloaded()
    kubectl(world, f"label pod {pod_on(world, 'worker-1')} isolated=yes")
    selector = {"matchLabels": {"isolated": "yes"}}
    create(world, "networkpolicies.networking.k8s.io", "deny", spec={"podSelector": selector})
    world.run(20)
    assert_all_name(world, OVERLOAD, "a NetworkPolicy")


def test_a_pod_that_is_replaced_during_an_overload_is_no_further_reason():
    delete_pod(world := overloaded())
    world.run(5)
    assert REASONS not in why(world, "service/web")
    assert get(world).json()["detail"].startswith(THROTTLED)
