"""A valid regular expression that the browser lacks is reported as a limit of the simulator."""

from random import Random

import pytest

from core.browser.substitutes import regex
from core.kubernetes.cloud.gateway.status import route_status
from core.lib.apimachinery.re2 import syntax
from core.lib.kube.gateways import HTTP_ROUTES
from core.linux.network import ingress
from core.linux.network.gateway import GatewayProxy
from core.linux.network.objects import ListedObjects
from core.linux.programs import patterns
from core.linux.programs.coredns import rewrite
from core.linux.programs.http import Request
from tests.support.kubernetes.cloud.gateway.builders import gateway, path, route, rule

pytestmark = pytest.mark.quick

PATTERN = r"/letters/\p{L}+"
MESSAGE = f"outside the installed product, the regular expression {PATTERN} is not simulated"
REQUEST = Request("GET", "/letters/abc", [("Host", "shop.test")])


@pytest.fixture(autouse=True)
def substitute(monkeypatch):
    monkeypatch.setattr(patterns, "regex", regex)
    monkeypatch.setattr(syntax, "regex", regex)


def only(resource, obj):
    return ListedObjects(lambda name: [obj] if name == resource else [])


def test_an_ingress_does_not_answer_not_found(monkeypatch):
    monkeypatch.setattr(ingress.Proxy, "serves", lambda *_: True)
    entry = {"path": PATTERN, "backend": {"service": {"name": "a", "port": {"number": 80}}}}
    meta = {"namespace": "default", "name": "a", "annotations": {ingress.USE_REGEX: "true"}}
    obj = {"metadata": meta, "spec": {"rules": [{"host": "shop.test", "http": {"paths": [entry]}}]}}
    assert ingress.Proxy(only(ingress.INGRESSES, obj)).choose(REQUEST, is_tls=False) == ingress.notice(MESSAGE)


def test_a_route_is_neither_skipped_nor_called_invalid():
    child = route(rule("a", path(PATTERN, "RegularExpression")))
    proxy = GatewayProxy(only(HTTP_ROUTES, child))
    assert MESSAGE in proxy.choose(gateway(), 80, REQUEST, "10.0.0.1", Random(0), is_tls=False).body
    assert "not valid" not in str(route_status(proxy.lookup, child, [({}, None)], "2026-01-01T00:00:00Z"))


def test_coredns_names_the_limit():
    with pytest.raises(rewrite.CorefileError, match="not simulated"):
        rewrite._check_pattern(PATTERN, "a")


def test_a_check_learns_of_a_pattern_in_go_syntax_from_the_log(caplog):
    with pytest.raises(syntax.PatternError, match="not simulated"):
        syntax._property.__wrapped__("L")
    assert [(each.name.partition(".")[0], each.levelname) for each in caplog.records] == [("core", "ERROR")]
