"""The goal `routes` finds any request that is routed wrongly, however the routes are written."""

import pytest

from core.lib.kube.gateways import GATEWAYS, HTTP_ROUTES
from core.lib.kube.ingresses import CONTROLLER, INGRESS_CLASSES, INGRESSES
from core.lib.kube.wellknown import SERVICE_NAME
from core.linux.network.objects import SLICES
from core.teaching.exercise_format.access.comparison import access_difference, read_access_goal
from core.teaching.exercise_format.access.snapshot import AccessState
from core.teaching.parsing.fields import BadLab, Fields
from tests.support.kubernetes.cloud.gateway.builders import gateway, path, route, rule

pytestmark = pytest.mark.quick

HOST = "shop.example.com"
SITE = [{"host": HOST, "path": "/api", "service": "api"}, {"host": HOST, "workload": "pod/web"}, {"status": 404}]
WEB, API = rule("web"), rule("api", path("/api"))
REWRITE = {"type": "URLRewrite", "urlRewrite": {"path": {"type": "ReplaceFullPath", "replaceFullPath": "/v2"}}}


def backends():
    objects = {"services": [], "pods": [], SLICES: []}
    for name, address in (("web", "10.0.0.1"), ("api", "10.0.0.2")):
        obj = {"metadata": {"namespace": "default", "name": name, "labels": {SERVICE_NAME: name}}}
        objects["services"].append(obj | {"spec": {"ports": [{"port": 80}]}})
        objects["pods"].append(
            obj | {"status": {"podIP": address, "conditions": [{"type": "Ready", "status": "True"}]}}
        )
        objects[SLICES].append(obj | {"ports": [{"port": 8080}], "endpoints": [{"addresses": [address]}]})
    return objects


def difference(objects, **fields):
    objects = backends() | objects
    goal = read_access_goal(Fields("lesson.md", 1, {"routes": {"rules": SITE} | fields}))
    return access_difference(goal, AccessState(lambda resource: objects.get(resource, []), None, (), "default"))


def through_gateway(*rules, hostnames=(HOST,), **fields):
    objects = {GATEWAYS: [gateway()], HTTP_ROUTES: [route(*rules, hostnames=list(hostnames))]}
    return difference(objects, gateway="public", **fields)


def split(weight):
    return {"backendRefs": [{"name": "web", "port": 80, "weight": 9999}, {"name": "api", "port": 80, "weight": weight}]}


@pytest.mark.parametrize(
    "rules",
    [
        [WEB, API],
        [split(0), rule("api", path("/api/"))],
        [WEB, rule("api", path("/api(/.*)?", "RegularExpression"))],
        [WEB, API, rule("web", path("/shop"), {"method": "GET"})],
    ],
)
def test_equivalent_routes_pass(rules):
    assert through_gateway(*rules) == ""


@pytest.mark.parametrize(
    ("rules", "text"),
    [
        ([WEB, rule("api", path("/api", "Exact"))], "/api/ goes to port 80 of the Service default/web"),
        ([WEB, API, rule("web", path("/api/old"))], "/api/old goes"),
        ([rule("web", {"method": "GET"}, {"method": "POST"}), API], f"PUT {HOST}/ gets the status 404"),
        ([WEB, API, rule("api", {"headers": [{"name": "x-debug", "value": "1"}]})], "(X-Debug: 1)"),
        ([WEB, API, rule("api", {"queryParams": [{"name": "debug", "value": "1"}]})], "/?debug=1"),
        ([WEB, rule("api", path("/(api|admin)(/.*)?", "RegularExpression"))], "/admin goes"),
        ([split(1), API], "default/api"),
        ([WEB, API | {"filters": [REWRITE]}], "rewritten to /v2"),
        ([rule("web", {"headers": [{"name": f"x-{each}", "value": "1"} for each in range(16)]})], "too large"),
    ],
)
def test_a_wrong_route_is_reported_with_a_request(rules, text):
    assert text in through_gateway(*rules)


@pytest.mark.parametrize("hostnames", [(), ("*.example.com",), (HOST, "example.net")])
def test_another_host_is_found(hostnames):
    assert "goes to port 80" in through_gateway(WEB, API, hostnames=hostnames)


def test_the_gateway_must_listen_on_the_port():
    assert "no working listener on port 443" in through_gateway(WEB, API, port=443)


def test_the_options_of_a_rule_apply():
    rules = [{"exact_path": "/api", "ignore": True}, {"service": "web", "rewrites": True, "target_port": 8080}]
    routes = WEB | {"filters": [REWRITE]}, rule("api", path("/api", "Exact"))
    assert through_gateway(*routes, hostnames=(), rules=rules) == ""
    assert "default/web" in through_gateway(WEB, hostnames=(), rules=[{"service": "web", "target_port": 80}])


@pytest.mark.parametrize(("scheme", "is_met"), [("https", True), ("http", False)])
def test_a_redirect_must_lead_to_https(scheme, is_met):
    redirect = {"filters": [{"type": "RequestRedirect", "requestRedirect": {"scheme": scheme}}]}
    assert (through_gateway(redirect, rules=[{"host": HOST, "status": 302}]) == "") is is_met


@pytest.mark.parametrize(
    ("path_type", "port", "is_met"),
    [("Prefix", 80, True), ("Prefix", 81, False), ("ImplementationSpecific", 80, False)],
)
def test_ingresses_are_compared(path_type, port, is_met):
    paths = [
        {"path": prefix, "pathType": path_type, "backend": {"service": {"name": name, "port": {"number": port}}}}
        for prefix, name in (("/", "web"), ("/api", "api"))
    ]
    spec = {"ingressClassName": "simulated", "rules": [{"host": HOST, "http": {"paths": paths}}]}
    objects = {
        INGRESSES: [{"metadata": {"namespace": "default", "name": "site"}, "spec": spec}],
        INGRESS_CLASSES: [{"metadata": {"name": "simulated"}, "spec": {"controller": CONTROLLER}}],
    }
    assert (difference(objects) == "") is is_met


@pytest.mark.parametrize(
    ("entry", "message"),
    [
        ({"host": HOST}, "exactly one of"),
        ({"ignore": True}, "not only 'ignore'"),
        ({"path": "/api*", "status": 404}, "wildcard"),
        ({"headers": {"X-Version": 2}, "status": 404}, "must be strings"),
        ({"status": 404, "rewrites": True}, "unknown field 'rewrites'"),
    ],
)
def test_an_invalid_rule_is_refused(entry, message):
    with pytest.raises(BadLab, match=message):
        difference({}, rules=[entry])
