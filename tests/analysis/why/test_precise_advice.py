"""The advice names what stands in the way, and nothing that could not help."""

import pytest

from core.analysis.incidents.explanations import explain
from tests.support.analysis.incidents.readers import why
from tests.support.analysis.why.servers import (
    CURL,
    NGINX,
    app,
    container,
    manifest,
    run,
    script,
    started,
    text_of,
    typed_failure,
)
from tests.support.traffic.clusters import view_of

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.mark.parametrize("kind", ["readinessProbe", "livenessProbe"])
def test_a_slow_exec_probe_leads_to_its_timeout(kind):
    probe = {"exec": {"command": ["sleep", "2"]}, "periodSeconds": 3}
    world = started(app(container("web", NGINX, **{kind: probe})), 50)
    chain = explain(view_of(world), "pod/default/web")
    assert f"{kind}.timeoutSeconds" in text_of(chain)
    assert chain.advice.startswith("If the command needs more time, raise the probe's timeoutSeconds.")


def test_the_name_of_a_pod_is_no_host_name():
    _, pod = app(container("alpha", NGINX), name="alpha")
    chain = typed_failure(started([pod]), f"{CURL} alpha")
    assert "alpha is a Pod, and the name of a Pod is not in the cluster's DNS" in text_of(chain)
    assert "set its subdomain to the name of a headless Service" in chain.advice


def test_a_policy_names_the_labels_of_the_ingress_controllers_namespace():
    peer = {"namespaceSelector": {"matchLabels": {"name": "ingress-nginx"}}}
    spec = {"podSelector": {"matchLabels": {"app": "web"}}, "ingress": [{"from": [peer]}]}
    policy = manifest("NetworkPolicy", "web", "networking.k8s.io/v1", spec=spec)
    world = started([*app(container("web", NGINX)), policy])
    run(world, "kubectl create ingress entry --class nginx --rule '/*=web:80'; sleep 10")
    address = world.get("ingresses.networking.k8s.io", "default", "entry")["status"]["loadBalancer"]["ingress"][0]["ip"]
    chain = typed_failure(world, f"curl -sS {address}")
    assert "has only the labels kubernetes.io/metadata.name=ingress-nginx" in text_of(chain)


def test_smaller_pods_do_not_help_against_a_quota_on_their_number():
    world = started(app(container("web", NGINX)))
    run(world, f"kubectl create quota team --hard=pods=1; sleep 2; kubectl create deploy more --image={NGINX}; sleep 5")
    chain = explain(view_of(world), "object/deployments.apps/default/more")
    assert chain.advice == "Run fewer Pods in the namespace, or raise the quota."


def test_a_call_that_reached_a_dead_endpoint_is_not_blamed_on_the_services_port():
    service = manifest("Service", "db", spec={"ports": [{"port": 80, "targetPort": 8080}]})
    endpoints = {"addressType": "IPv4", "ports": [{"port": 8080}], "endpoints": [{"addresses": ["10.244.1.200"]}]}
    listed = manifest("EndpointSlice", "db", "discovery.k8s.io/v1", **endpoints)
    listed["metadata"]["labels"] = {"kubernetes.io/service-name": "db"}
    _, user = app(script("user", "while sleep 1; do wget -T 1 -qO- db; done"), name="user")
    world = started([service, listed, user], 40)
    assert "10.244.1.200" in text_of(typed_failure(world, f"{CURL} db"))
    assert "has no port 8080" not in why(world)


def test_neither_end_is_preferred_if_a_service_has_several_ports():
    service, server = app(container("api", NGINX), name="api")
    service["spec"]["ports"] = [{"name": f"port-{port}", "port": port, "targetPort": 80} for port in (80, 81)]
    _, user = app(script("user", "while sleep 1; do wget -T 1 -qO- api:9000; done"), name="user")
    text = why(started([service, server, user], 40))
    assert "Change either the Service's port or the port that user calls." in text
