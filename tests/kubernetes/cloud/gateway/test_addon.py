import json
from base64 import b64encode
from contextlib import closing

import pytest

from core.lib.kube.errors import Invalid
from core.lib.kube.gateways import GATEWAY_CLASSES, GATEWAY_NAME, GATEWAYS, HTTP_ROUTES
from core.lib.kube.resources import CRDS
from core.terminal.workstation.virtual_shell import VirtualShell
from tests.support.kubernetes.cloud.gateway.builders import ADDRESS, gateway, listener, route, rule
from tests.support.linux.kernel.load.shop import totals
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

INSTALL = "kubectl apply -f /usr/share/addons/gateway-api.yaml"
MODIFIER = {"set": [{"name": "Server", "value": "hidden"}], "remove": ["ETag"]}


@pytest.fixture
def world():
    return World(workers=1)


@pytest.fixture
def run(world):
    def run(line, stdin=""):
        output = shell.run(line, stdin).output
        world.run(2)
        return output

    with closing(VirtualShell(world.driver, world.clock)) as shell:
        assert world.all(CRDS) == []
        assert run(INSTALL).count("created") == 4
        yield run


def test_a_gateway_serves_the_workstation_and_pods(world, run):
    run("kubectl run web --image=nginx --port=80 --expose; kubectl run client --image=busybox -- sleep 1000")
    world.create(
        GATEWAYS, gateway(listener(), listener("https", 443, "HTTPS", tls={"certificateRefs": [{"name": "tls"}]}))
    )
    filters = [{"type": "ResponseHeaderModifier", "responseHeaderModifier": MODIFIER}]
    world.create(HTTP_ROUTES, route(rule("web", filters=filters), hostnames=["shop.test"]))
    world.run(20)
    assert run("kubectl get gateways --no-headers").split()[:4] == ["public", "simulated", ADDRESS, "True"]
    assert [each["attachedRoutes"] for each in world.get(GATEWAYS, "default", "public")["status"]["listeners"]] == [
        1,
        1,
    ]
    response = run(f"curl -si -H 'Host: shop.test' {ADDRESS}")
    assert "Welcome to nginx" in response
    assert [line for line in response.splitlines() if line.startswith(("Server", "ETag"))] == ["Server: hidden"]
    assert "Welcome to nginx" in run(f"kubectl exec client -- wget -qO- --header 'Host: shop.test' {ADDRESS}")
    assert run(f"curl -s {ADDRESS}") == "404 Not Found (Gateway simulated by cluster-viz)\n"

    secure = f"curl -ksS -m 20 --resolve shop.test:443:{ADDRESS} https://shop.test"
    assert "Failed to connect" in run(secure)
    data = dict.fromkeys(("tls.crt", "tls.key"), b64encode(b"pem").decode())
    world.create("secrets", {"metadata": {"namespace": "default", "name": "tls"}, "data": data})
    world.run(1)
    assert "Welcome to nginx" in run(secure)

    for name, expected in (("other", "504"), ("public", "Welcome to nginx")):
        spec = {"podSelector": {}, "ingress": [{"from": [{"podSelector": {"matchLabels": {GATEWAY_NAME: name}}}]}]}
        policy = {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": name}}
        run("kubectl apply -f -", json.dumps(policy | {"spec": spec}))
        assert expected in run(secure)


def test_steady_load_follows_the_weights_of_a_route(world, run):
    run("for name in old new; do kubectl run $name --image=nginx --port=80 --expose; done")
    run("kubectl create secret generic tls --from-literal=tls.crt=pem --from-literal=tls.key=pem")
    world.create(GATEWAYS, gateway(listener("https", 443, "HTTPS", tls={"certificateRefs": [{"name": "tls"}]})))
    backends = [{"name": name, "port": 80, "weight": weight} for name, weight in (("old", 9), ("new", 1))]
    world.create(HTTP_ROUTES, route({"backendRefs": backends}))
    world.run(20)
    run(f"kubectl run hey --image=williamyeh/hey -- -z 1m -c 10 -q 10 https://{ADDRESS}/")
    world.run(12)
    assert [totals(world, name)[:2] for name in ("old", "new")] == [(900, 0), (100, 0)]


def test_the_status_follows_the_objects_and_the_add_on_can_be_removed(world, run):
    def reasons():
        parents = world.get(HTTP_ROUTES, "default", "web")["status"]["parents"]
        return [each["reason"] for parent in parents for each in parent["conditions"]]

    world.create(GATEWAYS, gateway())
    world.create(HTTP_ROUTES, route(rule("web")))
    world.run(2)
    assert reasons() == ["Accepted", "BackendNotFound"]
    run("kubectl create service clusterip web --tcp=80")
    assert reasons() == ["Accepted", "ResolvedRefs"]
    assert run(f"curl -s {ADDRESS}").startswith("503")
    settled = world.all(GATEWAYS), world.all(HTTP_ROUTES)
    run("kubectl create service clusterip other --tcp=80")
    assert (world.all(GATEWAYS), world.all(HTTP_ROUTES)) == settled
    run("kubectl delete gateway public")
    assert reasons() == []
    run(INSTALL.replace("apply", "delete"))
    assert world.all(CRDS) == []
    run(INSTALL)
    assert world.get(GATEWAY_CLASSES, "", "simulated")["status"]["conditions"][0]["status"] == "True"


REMOVAL = {"type": "RequestHeaderModifier", "requestHeaderModifier": {"remove": ["a"]}}


def gateway_with(**fields):
    made = gateway(listener())
    return made | {"spec": made["spec"] | fields}


def test_malformed_values_are_rejected(world, run):
    for resource, obj, message in (
        (GATEWAYS, gateway_with(addresses=[{"value": "1.2.3"}]), r"addresses\[0\].value in body must be of type ipv4"),
        (HTTP_ROUTES, route({"matches": [{"path": {"value": "/a[0]"}}]}), "only the characters of a URL"),
        (HTTP_ROUTES, route(rule("web", filters=[REMOVAL] * 2)), "only once"),
        (HTTP_ROUTES, route({"backendRefs": [{"name": "web", "group": "*"}]}), "group in body should match"),
    ):
        with pytest.raises(Invalid, match=message):
            world.create(resource, obj)


def test_standard_fields_without_effect_are_named_in_the_status(world, run):
    world.create(GATEWAYS, gateway_with(tls={"backend": {"clientCertificateRef": {"name": "a"}}}))
    world.create(HTTP_ROUTES, route(rule("web", filters=[{"type": "CORS", "cors": {"allowOrigins": ["*"]}}])))
    world.run(2)
    assert "spec.tls" in str(world.all(GATEWAYS)[0]["status"])
    assert "the CORS filter" in str(world.all(HTTP_ROUTES)[0]["status"])
