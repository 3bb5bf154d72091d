"""*Why?* names the loop that is off, and the write of yours that did harm."""

import pytest

from core.analysis.why.chains import ask
from core.linux.network.objects import SLICES
from tests.support.analysis.manual_roles import do, view_of, web_world
from tests.support.builders import make_pod

pytestmark = pytest.mark.django_db


def why(world, subject):
    chain = ask(view_of(world), subject)
    return " ".join(each.text for each in (*chain.clauses, *chain.next))


def replace_endpoints(world, change):
    slices = world.all(SLICES, "default")
    (web,) = (each for each in slices if each["metadata"]["name"].startswith("web"))
    world.patch(SLICES, "default", web["metadata"]["name"], {"endpoints": change(web["endpoints"])})
    world.run(5)


def test_a_service_names_the_ready_pod_whose_endpoint_you_removed():
    world = web_world()
    do(world, "take-over controller/endpoint-slice")
    replace_endpoints(world, lambda endpoints: [])
    text = why(world, "service/default/web")
    assert "kubernetes-admin removed the endpoint of web-" in text
    assert "although that Pod was ready" in text
    assert "update the endpoints, or hand the controller back" in text


def test_a_service_names_the_unready_pod_that_you_added():
    world = web_world()
    do(world, "take-over controller/endpoint-slice")
    container = {"name": "idle", "image": "busybox:1.36", "command": ["sleep", "999"]}
    container["readinessProbe"] = {"tcpSocket": {"port": 80}}
    metadata = {"name": "slow", "namespace": "default"}
    world.create("pods", {"metadata": metadata, "spec": {"containers": [container]}})
    world.run(5)
    address = world.get("pods", "default", "slow")["status"]["podIP"]
    endpoint = {"addresses": [address], "targetRef": {"kind": "Pod", **metadata}}
    replace_endpoints(world, lambda endpoints: [*endpoints, endpoint])
    assert "added slow as a ready endpoint" in why(world, "service/default/web")


def test_a_silent_node_waits_for_the_user_who_is_its_controller():
    world = web_world()
    do(world, "take-over controller/node")
    do(world, "kill node/worker-1", wait=70)
    assert "update the node's condition and taints" in why(world, "node/worker-1")


def test_a_pod_without_the_root_ca_names_the_disabled_controller():
    world, name = web_world(), "kube-root-ca.crt"
    do(world, "disable controller/root-ca-certificate-publisher")
    world.create("namespaces", {"metadata": {"name": "shop"}})
    world.run(2)
    pod = make_pod("lone").obj()
    pod["metadata"]["namespace"] = "shop"
    world.create("pods", pod)
    world.run(20)
    events = " ".join(event["message"] for event in world.all("events", "shop"))
    assert f'configmap "{name}" not found' in events
    assert f"the ConfigMap {name}, which is not being created" in why(world, "pod/shop/lone")
