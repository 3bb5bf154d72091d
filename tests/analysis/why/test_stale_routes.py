"""Requests follow the EndpointSlices and each node's rules, also when those are out of date."""

from dataclasses import replace

import pytest

from core.analysis.incidents.typed_call import explain_failure, last_failure
from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.objects import key_of
from core.lib.kube.users import USERS
from core.simulator.engine.creation.demo import demo_objects
from tests.support.analysis.why.asked import asked, told
from tests.support.analysis.why.typed_calls import typed
from tests.support.builders import make_pod
from tests.support.gaps.cases import DEPLOYMENTS, SERVICES, Change, case_of, inject, play, pod_on, running_cluster
from tests.support.web.dashboard.demo import moment_of
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db

WEB = "service/default/web"
PROXY, MANAGER = "kube-proxy/worker-1", "controller-manager"
NO_PROXY = "[fails] The rules on worker-1 are not being updated: the kube-proxy on worker-1 has been stopped for"
NO_MANAGER = "[fails] The EndpointSlices are not being updated: the controller manager has been stopped for"
STALE = {
    PROXY: ("A stale rule for web on worker-1 sent the call to", NO_PROXY),
    MANAGER: ("A stale endpoint of web sent the call to", NO_MANAGER),
}
CALLS = "for i in 1 2 3 4 5 6 7 8 9; do kubectl exec client -- curl -sm 1 {host} || break; done"


def why(world: World, address: str = WEB) -> str:
    return asked(moment_of(world), address)[0]


def why_typed(world: World, host: str = "web") -> str:
    view = moment_of(typed(world, CALLS.format(host=host)))
    failure = last_failure(view)
    assert failure is not None
    return told(explain_failure(view, failure))


@played_once
def with_client() -> World:
    world = running_cluster("managed")
    client = make_pod("client").on("worker-1").image("curlimages/curl").obj()
    client["spec"]["containers"][0]["command"] = ["sleep", "1d"]
    world.create("pods", client)
    world.run(10)
    return world


def lose_pod(world: World, target: str) -> str:
    """Stop a component, delete a Pod of the Service, and return the Pod's name."""
    inject(world, ("kill", target))
    name = key_of(pod_on(world, "web")).name
    world.api("delete", "pods", "default", name)
    world.run(25)
    return name


@pytest.mark.parametrize("target", STALE)
def test_counted_requests_to_a_deleted_pod_lead_to_the_stopped_part(target):
    world = running_cluster("managed")
    world.patch(SERVICES, "default", "web", {"metadata": {"annotations": {USERS: "20"}}})
    lose_pod(world, target)
    text = why(world)
    assert text.startswith("Why are requests failing?"), text
    assert "to a deleted Pod (" in text
    assert STALE[target][1] in text
    assert "do not show why" not in text
    assert text.endswith("→ This does not resolve on its own: restart it.")


@pytest.mark.soak
@pytest.mark.parametrize("target", STALE)
def test_the_demo_explains_failed_requests_from_the_start(target):
    world = World("demo", profile="classroom")
    for resource, obj in demo_objects():
        world.create(resource, obj)
    world.run(60)
    inject(world, ("kill", target))
    world.api("delete", "pods", *key_of(pod_on(world, "web")))
    for _ in range(5):
        world.run(5)
        text = why(world)
        assert "a deleted Pod" in text
        assert STALE[target][1] in text


def test_several_deleted_pods_are_named():
    world = running_cluster("managed")
    inject(world, ("kill", PROXY))
    first, second = (key_of(pod_on(world, "web", node)).name for node in ("worker-1", "worker-2"))
    Change(DEPLOYMENTS, "new-image").apply(world)
    world.run(25)
    assert f"The rules for web on worker-1 still point to deleted Pods ({first}, {second})." in why(world)


@pytest.mark.parametrize("target", STALE)
def test_the_past_explains_requests_to_a_deleted_pod(target):
    world = running_cluster("managed")
    world.patch(SERVICES, "default", "web", {"metadata": {"annotations": {USERS: "20"}}})
    lose_pod(world, target)
    world.cluster.refresh_from_db()
    text = asked(ClusterView.at(world.cluster, world.now - 2), WEB)[0]
    assert STALE[target][1] in text


@pytest.mark.parametrize("target", STALE)
def test_a_typed_call_to_a_deleted_pod_leads_to_the_stopped_part(target):
    world = with_client()
    name = lose_pod(world, target)
    text, (cause, part) = why_typed(world), STALE[target]
    assert f"{cause} a deleted Pod ({name}). {part}" in text


def test_the_past_explains_a_typed_call_that_met_a_stale_rule():
    world = with_client()
    lose_pod(world, PROXY)
    typed(world, CALLS.format(host="web"))
    world.cluster.refresh_from_db()
    view = ClusterView.at(world.cluster, world.now)
    assert NO_PROXY in told(explain_failure(view, last_failure(view)))


def test_a_call_is_not_blamed_on_the_proxy_of_another_node():
    world = with_client()
    inject(world, ("kill", "kube-proxy/worker-2"))
    Change(DEPLOYMENTS, "scale-up").apply(world)
    world.run(5)
    lose_pod(world, MANAGER)
    assert "kube-proxy" not in why_typed(world)


def test_a_working_proxy_has_not_removed_the_rule_yet():
    world = with_client()
    inject(world, ("pause", PROXY))
    Change(DEPLOYMENTS, "delete-pod").apply(world)
    world.run(25)
    typed(world, CALLS.format(host="web"))
    inject(world, ("resume", PROXY))
    view = moment_of(world)
    assert "The kube-proxy on worker-1 has not updated its rules yet." in told(
        explain_failure(view, last_failure(view))
    )


def test_a_working_controller_has_not_removed_the_endpoint_yet():
    world = with_client()
    lose_pod(world, MANAGER)
    typed(world, CALLS.format(host="web"))
    inject(world, ("restart", MANAGER))
    view = moment_of(world)
    text = told(explain_failure(view, last_failure(view)))
    assert "The EndpointSlice controller has not updated the endpoints yet." in text


def test_a_service_without_traffic_names_its_stale_endpoint():
    world = running_cluster("managed")
    name = lose_pod(world, MANAGER)
    assert why(world).startswith(
        "Why is its routing out of date? "
        f"[fails] The EndpointSlices of web still point to a deleted Pod ({name}). {NO_MANAGER}"
    )


@pytest.mark.parametrize("address", [WEB, "object/deployments.apps/default/web"])
def test_a_service_and_its_workload_name_a_stale_rule(address):
    world = running_cluster("managed")
    lose_pod(world, PROXY)
    text = why(world, address)
    assert "The rules for web on worker-1 still point to" in text
    assert NO_PROXY in text


def test_a_new_selector_leaves_the_old_endpoints():
    text = why(play(case_of("managed", "kill-controller-manager", SERVICES, "new-selector")))
    assert ", which should no longer get requests." in text
    assert "db-0, db-1 are ready, but have no endpoints in the EndpointSlices of web." in text


def test_a_ready_pod_without_an_endpoint_gets_no_requests():
    world = running_cluster("managed")
    inject(world, ("kill", MANAGER))
    world.create("pods", make_pod("extra").labels({"app": "web"}).image("nginx:1.27").obj())
    world.run(10)
    assert why(world, "pod/default/extra").startswith(
        "Why do requests not reach it? "
        f"[fails] extra is ready, but has no endpoint in the EndpointSlices of web. {NO_MANAGER}"
    )
    assert why(world, f"pod/{key_of(pod_on(world, 'db'))}") == ""


def test_a_ready_pod_without_a_rule_gets_no_requests_from_that_node():
    world = running_cluster("managed")
    inject(world, ("kill", PROXY))
    world.create("pods", make_pod("extra").labels({"app": "web"}).image("nginx:1.27").obj())
    world.run(10)
    assert f"The rules for web on worker-1 send no requests to extra. {NO_PROXY}" in why(world, "pod/default/extra")


def test_a_new_service_has_no_rules():
    world = with_client()
    inject(world, ("kill", PROXY))
    Change(SERVICES, "create").apply(world)
    world.run(10)
    reason = f"No rule on worker-1 leads from new to a Pod, so calls from that node fail. {NO_PROXY}"
    assert reason in why(world, "service/default/new")
    assert reason in why_typed(world, "new")


@pytest.mark.parametrize(
    ("target", "port", "text"),
    [
        (MANAGER, {"appProtocol": "http"}, "The EndpointSlices of web do not match the Service's spec."),
        (MANAGER, {"name": "http"}, "Its EndpointSlices are not being updated"),  # kube-proxy matches ports by name
        (PROXY, {"name": "http"}, "The rules for web on worker-1 do not match the Service's spec."),
    ],
)
def test_a_new_port_is_not_applied(target, port, text):
    world = running_cluster("managed")
    inject(world, ("kill", target))
    world.patch(SERVICES, "default", "web", {"spec": {"ports": [{"port": 8080, "targetPort": 80} | port]}})
    world.run(5)
    assert text in why(world)


def test_the_rules_of_a_stopped_machine_affect_no_service():
    world = running_cluster("managed")
    inject(world, ("kill", "node/worker-1"))
    world.run(70)
    assert why(world) == ""


@pytest.mark.parametrize("target", STALE)
def test_a_hidden_component_is_not_revealed(target):
    world = running_cluster("managed")
    lose_pod(world, target)
    assert asked(moment_of(world, lambda cluster: ClusterView._now(cluster, {target: ""})), WEB) == ("", "")


def test_a_shared_view_explains_stale_rules():
    world = running_cluster("managed")
    lose_pod(world, PROXY)
    assert NO_PROXY in asked(replace(moment_of(world), is_shared=True), WEB)[0]
