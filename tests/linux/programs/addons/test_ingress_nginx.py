"""ingress-nginx in a Pod, with and without the built-in controller."""

from pathlib import Path

import pytest

from core.lib.kube.errors import ApiError
from core.lib.kube.ingresses import CONTROLLER_ADDRESS, INGRESSES
from core.lib.kube.streams import PortForward
from core.lib.kube.users import USERS
from core.linux.network.objects import POLICIES
from core.simulator.engine.history.clusterfile.tasks import is_valid_task
from tests.support.linux.kernel.load.cluster import arrivals, expose, run_pods
from tests.support.linux.network.ingresses import ingress
from tests.support.linux.programs.addons.annotations import EXTERNAL, annotated, curl
from tests.support.linux.programs.addons.cluster import kubectl, with_backends
from tests.support.world import played_once

pytestmark = pytest.mark.django_db(transaction=True)


@played_once
def installed(*without):
    world = with_backends(without=without)
    world.apply(Path(__file__).with_name("ingress.yaml"))
    world.run(20)
    world.create(INGRESSES, annotated("", ingressClassName="nginx"))
    world.run(11)
    return world


def addresses(world, resource=INGRESSES, name="main"):
    return [each["ip"] for each in world.get(resource, "default", name)["status"]["loadBalancer"].get("ingress", ())]


@pytest.mark.parametrize("without", [(), ("ingress",)])
def test_the_pod_serves_its_class_until_it_stops(without):
    world = installed(*without)
    (address,) = addresses(world, "services", "edge")
    assert addresses(world) == [address]
    assert "\nmain\n" in curl(world, address=address)
    assert "X-Forwarded-Proto: https" in curl(world, "-k", f"https://{address}:444")
    log = kubectl(world, "logs deploy/edge")
    assert '"GET / HTTP/1.1" 200 ' in log
    assert "have no effect in the simulator: --profiling" in log

    kubectl(world, "scale deploy/edge --replicas=0")
    world.run(5)
    assert "exit 7" in curl(world, address=address)
    assert "\nmain\n" not in curl(world)
    assert addresses(world) == []
    with pytest.raises(ApiError, match='no endpoints available for service "edge"'):
        world.create(INGRESSES, annotated("", name="other"))

    kubectl(world, "delete ingressclass nginx")
    world.run(5)
    assert addresses(world) == ([] if without else [CONTROLLER_ADDRESS])


def test_the_webhook_checks_only_ingresses_of_its_class():
    world = installed()
    for obj, message in (
        (annotated("", name="b"), 'host "shop.test" and path "/" is already defined in ingress default/main'),
        (annotated("server-snippet=x", name="c"), "Snippet directives are disabled"),
        (annotated("proxy-body-size=8MB", name="d"), "proxy-body-size contains invalid value"),
        (ingress(("a.test", "/(.*)", "Prefix", "main")), "cannot be used with pathType Prefix"),
    ):
        with pytest.raises(ApiError, match=message):
            world.create(INGRESSES, obj | {"spec": obj["spec"] | {"ingressClassName": "nginx"}})
        world.create(INGRESSES, obj)
    world.create(INGRESSES, annotated("canary=true", name="canary", ingressClassName="nginx"))
    assert "400 Bad" in curl(world, """-k -d '{"request": {"uid": 1, "object": []}}'""", "https://edge:8443")


def test_a_snippet_also_needs_the_critical_risk_level():
    world = installed()
    annotate = "annotate ingress main nginx.ingress.kubernetes.io/server-snippet=x"
    kubectl(world, "create configmap edge --from-literal=allow-snippet-annotations=true")
    world.run(1)
    assert "group ServerSnippet contains risky annotation" in kubectl(world, annotate)
    world.patch("configmaps", "default", "edge", {"data": {"annotations-risk-level": "Critical"}})
    world.run(11)
    assert "main annotated" in kubectl(world, annotate)
    assert "annotations-risk-level" not in kubectl(world, "logs deploy/edge")


def test_the_config_map_and_network_policies_apply_to_the_pod():
    world = installed()
    kubectl(world, "create configmap edge --from-literal=proxy-body-size=1 --from-literal=use-gzip=true")
    assert "413 Request" in curl(world, "-d ab", "edge")
    world.patch(INGRESSES, "default", "main", annotated(EXTERNAL))
    assert "\nmain\n" in curl(world, "-H 'Token: a'", "edge")
    spec = {"podSelector": {"matchLabels": {"app": "edge"}}, "policyTypes": ["Egress"]}
    world.create(POLICIES, {"metadata": {"namespace": "default", "name": "closed"}, "spec": spec})
    assert "500 Internal" in curl(world, "-H 'Token: a'", "edge")
    world.run(10)
    assert "no effect in the simulator: use-gzip" in kubectl(world, "logs deploy/edge")


def test_an_ingress_that_leads_back_to_the_controller_fails():
    world = installed()
    world.patch(INGRESSES, "default", "main", annotated("", "edge"))
    assert "502 Bad" in curl(world, address="edge")


def test_steady_load_passes_through_the_pod_and_splits_by_weight():
    world = installed()
    for name in ("old", "new"):
        run_pods(world, name)
        expose(world, name)
    world.patch(INGRESSES, "default", "main", annotated("", "old") | {"metadata": {"annotations": {USERS: "100"}}})
    world.create(INGRESSES, annotated("canary=true canary-weight=30", "new", "canary", ingressClassName="nginx"))
    world.run(20)
    assert arrivals(world, "old") + arrivals(world, "new") == [70, 30]
    kubectl(world, "scale deploy/edge --replicas=0")
    world.run(20)
    assert arrivals(world, "old") + arrivals(world, "new") == [0, 0]


def test_a_controller_without_permissions_exits():
    world = installed()
    kubectl(world, "delete clusterrolebinding edge")
    kubectl(world, "delete pod -l app=edge")
    world.run(5)
    assert 'cannot get resource "services"' in kubectl(world, "logs deploy/edge")


def test_an_imported_controller_needs_its_flags():
    world = installed()
    world.run()
    (task,) = (each for each in world.host.tasks.kernel.tasks.values() if each.pod.name.startswith("default/edge"))
    assert is_valid_task(task.state)
    task.processes[task.state.init].state["flags"] = {"configmap": 1}
    assert not is_valid_task(task.state)


def test_a_forwarded_port_reaches_the_proxy():
    world = installed()
    world.run()
    (pod,) = (each["metadata"] for each in world.all("pods") if each["metadata"]["name"].startswith("edge"))
    stream = world.host.streams.open(PortForward("default", pod["name"], pod["uid"], "worker-1", 80))
    stream.write(b"GET / HTTP/1.1\r\nHost: shop.test:8080\r\n\r\n")
    world.host.streams.exchange()
    assert "X-Real-IP: 127.0.0.1" in str(stream.read())
