import random
from collections import Counter

import pytest

from core.kubernetes.cloud.gateway.status import IGNORED_FIELDS, choose_address, gateway_status, route_status
from core.lib.kube.gateways import HTTP_ROUTES, REFERENCE_GRANTS, specs
from core.lib.kube.gateways.listeners import attach, listeners_of
from core.lib.kube.gateways.references import Problem
from core.linux.network.gateway import MATCHES_MAX, Choice, GatewayProxy
from core.linux.network.objects import ListedObjects
from core.linux.programs.http import Request
from tests.support.kubernetes.cloud.gateway.builders import ADDRESS, gateway, grant, listener, path, route, rule

NOW = "2026-01-01T00:00:00Z"
SERVICES = [
    {"metadata": {"namespace": namespace, "name": name}, "spec": {"ports": [{"port": 80}]}}
    for namespace in ("default", "shop")
    for name in "abcdefg"
]
NAMESPACES = [{"metadata": {"name": "shop", "labels": {"public": "yes"}}}]


def proxy_of(routes=(), grants=()):
    lists = {HTTP_ROUTES: routes, REFERENCE_GRANTS: grants, "services": SERVICES, "namespaces": NAMESPACES}
    return GatewayProxy(ListedObjects(lambda resource: lists.get(resource, ())))


def send(routes, target="/", *headers, host="shop.test", method="GET", parent=None, grants=(), seed=0):
    request, draw = Request(method, target, [("Host", host), *headers]), random.Random(seed)
    return proxy_of(routes, grants).choose(parent or gateway(), 80, request, "10.0.0.1", draw, is_tls=False)


def outcome(*args, **options):
    found = send(*args, **options)
    return found.backend.service.removeprefix("default/") if isinstance(found, Choice) else found.status


def reasons(holder):
    return {each["type"]: f"{each['status']} {each['reason']}" for each in holder["conditions"]}


SHOP = route(
    rule("a", path("/cart")),
    rule("b", path("/cart/pay/")),
    rule("c", path("/cart/pay", "Exact")),
    rule("d", path("/cart") | {"queryParams": [{"name": "v", "value": "2"}]}),
    rule("e", path("/cart") | {"headers": [{"name": "X-Canary", "value": "yes"}]}),
    rule("f", path("/cart") | {"method": "POST"}),
    rule("g", path("/item/[0-9]+", "RegularExpression"), path("/cart")),
)
CANARY = ("x-canary", "yes")


@pytest.mark.parametrize(
    ("method", "target", "headers", "expected"),
    [
        ("GET", "/cart/1", [], "a"),
        ("GET", "/carts", [], 404),
        ("POST", "/cart/pay/now", [CANARY], "b"),
        ("GET", "/cart/pay?v=2", [], "c"),
        ("GET", "/cart?v=2&v=3", [], "d"),
        ("GET", "/cart?v=2", [CANARY], "e"),
        ("GET", "/cart", [("X-Canary", "YES")], "a"),
        ("POST", "/cart?v=2", [CANARY], "f"),
        ("GET", "/item/7", [], "g"),
        ("GET", "/item/7x", [], 404),
    ],
)
def test_the_most_specific_match_wins(method, target, headers, expected):
    assert outcome([SHOP], target, *headers, method=method) == expected


@pytest.mark.parametrize(("host", "expected"), [("A.shop.test:80", "a"), ("x.y.shop.test", "b"), ("shop.test", "c")])
def test_the_most_specific_hostname_wins(host, expected):
    routes = [
        route(rule("c", path("/x")), name="1"),
        route(rule("b"), name="2", hostnames=["*.shop.test"]),
        route(rule("a"), name="3", hostnames=["a.shop.test"]),
    ]
    assert outcome(routes, "/x", host=host) == expected


def test_the_oldest_route_wins_a_tie():
    newer, older = route(rule("a"), name="a"), route(rule("b"), name="b")
    newer["metadata"]["creationTimestamp"], older["metadata"]["creationTimestamp"] = "2027-01-01T00:00:00Z", NOW
    assert outcome([newer, older]) == "b"


def test_only_the_most_specific_listener_gets_a_request():
    parent = gateway(listener("any"), listener("shop", hostname="shop.test"))
    routes = [route(rule("a"), parent={"sectionName": "any"})]
    assert [outcome(routes, host=host, parent=parent) for host in ("other.test", "shop.test")] == ["a", 404]


def test_backends_share_requests_by_weight_and_an_invalid_one_answers_500():
    backends = [{"name": name, "port": 80, "weight": weight} for name, weight in (("a", 8), ("b", 0), ("gone", 2))]
    counts = Counter(outcome([route({"backendRefs": backends})], seed=seed) for seed in range(200))
    assert set(counts) == {"a", 500}
    assert 140 < counts["a"] < 180


@pytest.mark.parametrize(
    ("grants", "expected"),
    [
        ([], 500),
        ([grant("shop")], "shop/a"),
        ([grant("shop", name="a")], "shop/a"),
        ([grant("shop", name="b")], 500),
        ([grant("shop", "other")], 500),
        ([grant("default")], 500),
    ],
)
def test_a_backend_in_another_namespace_needs_a_grant(grants, expected):
    routes = [route({"backendRefs": [{"name": "a", "namespace": "shop", "port": 80}]})]
    assert outcome(routes, grants=grants) == expected


@pytest.mark.parametrize(
    ("replacement", "target", "expected"),
    [("/new", "/old/x?a=1", "/new/x?a=1"), ("/new/", "/old", "/new"), ("/", "/old/x", "/x"), ("", "/old", "/")],
)
def test_a_rewrite_replaces_the_prefix(replacement, target, expected):
    rewrite = {"hostname": "inner", "path": {"type": "ReplacePrefixMatch", "replacePrefixMatch": replacement}}
    found = send([route(rule("a", path("/old"), filters=[{"type": "URLRewrite", "urlRewrite": rewrite}]))], target)
    assert (found.request.target, found.request.header("Host")) == (expected, "inner")


@pytest.mark.parametrize(
    ("redirect", "status", "location"),
    [
        ({"scheme": "https", "statusCode": 301}, 301, "https://shop.test/x?a=1"),
        ({"hostname": "new.test", "port": 8080}, 302, "http://new.test:8080/x?a=1"),
        ({"path": {"type": "ReplaceFullPath", "replaceFullPath": "/y"}}, 302, "http://shop.test/y?a=1"),
    ],
)
def test_a_redirect(redirect, status, location):
    found = send([route({"filters": [{"type": "RequestRedirect", "requestRedirect": redirect}]})], "/x?a=1")
    assert (found.status, found.header("Location")) == (status, location)


def test_a_filter_changes_request_headers():
    modifier = {"set": [{"name": "A", "value": "x\r\ny"}], "add": [{"name": "B", "value": "2"}], "remove": ["c"]}
    routes = [route(rule("a", filters=[{"type": "RequestHeaderModifier", "requestHeaderModifier": modifier}]))]
    found = send(routes, "/", ("a", "1"), ("B", "1"), ("C", "1"))
    assert [each for each in found.request.headers if len(each[0]) == 1] == [("B", "1"), ("A", "x  y"), ("B", "2")]


def test_the_matches_of_a_host_are_limited():
    large = [rule("a", *[path("/x")] * 64)] * (MATCHES_MAX // 64)
    assert outcome([route(*large)], "/x") == "a"
    assert outcome([route(*large), route(rule("a"), name="more")], "/x") == 500


def test_a_route_that_fits_no_schema_breaks_nothing():
    odd = route(7, {"matches": [None], "backendRefs": [{"weight": "x"}], "filters": {}}, hostnames="x")
    odd["status"] = {"parents": [3]}
    assert outcome([odd]) == 500
    entry = route_status(proxy_of().lookup, odd, [({}, None)], NOW)["parents"][-1]
    assert reasons(entry)["ResolvedRefs"] == "False BackendNotFound"


@pytest.mark.parametrize(
    ("fields", "parent", "expected"),
    [
        ({}, {}, "NotAllowedByListeners"),
        ({"from": "All"}, {}, None),
        ({"from": "All"}, {"sectionName": "https"}, "NoMatchingParent"),
        ({"from": "All"}, {"port": 81}, "NoMatchingParent"),
        ({"from": "All"}, {"sectionName": "other"}, "NoMatchingListenerHostname"),
        ({"from": "Selector", "selector": {"matchLabels": {"public": "yes"}}}, {}, None),
        ({"from": "Selector", "selector": {"matchLabels": {"public": "no"}}}, {}, "NotAllowedByListeners"),
        ({"from": "Selector"}, {}, "NotAllowedByListeners"),
    ],
)
def test_why_a_route_does_not_attach(fields, parent, expected):
    allowed = {"allowedRoutes": {"namespaces": fields}}
    public = gateway(listener(hostname="*.test", **allowed), listener("other", hostname="other.test", **allowed))
    child = route(namespace="shop", hostnames=["shop.test"])
    found = attach(proxy_of().lookup, child, specs.read(parent, specs.PARENT), public, listeners_of(public))
    assert (found.reason if isinstance(found, Problem) else None) == expected


def test_each_invalid_listener_says_why():
    public = gateway(
        listener(),
        listener("tcp", 5432, "TCP"),
        listener("https", 443, "HTTPS", tls={"certificateRefs": [{"name": "gone"}]}),
        listener("plain", 443),
    )
    status = gateway_status(proxy_of().lookup, public, ADDRESS, Counter(), NOW)
    http, tcp, https, plain = map(reasons, status["listeners"])
    assert reasons(status) == {"Accepted": "True ListenersNotValid", "Programmed": "True Programmed"}
    assert (http["Programmed"], plain["Programmed"]) == ("True Programmed", "False Invalid")
    assert tcp["Accepted"] == "False UnsupportedProtocol"
    assert (https["ResolvedRefs"], https["Conflicted"]) == ("False InvalidCertificateRef", "True ProtocolConflict")


def test_a_gateway_can_request_a_free_address():
    public = gateway(addresses=[{"value": "198.51.100.77"}])
    assert choose_address(public, ()) == "198.51.100.77"
    assert choose_address(public, {"198.51.100.77"}).reason == "AddressNotUsable"
    assert choose_address(gateway(), {ADDRESS}) == "198.51.100.11"


def test_a_condition_names_the_fields_without_effect():
    mirror = {"type": "RequestMirror"}
    child = route(rule("a", path("(", "RegularExpression"), timeouts={"request": "1s"}, filters=[mirror]))
    (entry,) = route_status(proxy_of().lookup, child, [({}, None)], NOW)["parents"]
    assert (entry["conditions"][-1]["type"], entry["conditions"][-1]["message"]) == (
        IGNORED_FIELDS,
        "No effect in cluster-viz: spec.rules[0].timeouts; the RequestMirror filter of spec.rules[0]; "
        "spec.rules[0].matches[0], whose regular expression is not valid",
    )
