"""The nodes of a baseline, the Services that get users, and the calls that it assumes."""

import pytest

from core.analysis.resilience.baseline.deployment import plan_for
from core.analysis.resilience.results import Options
from tests.support.analysis.resilience.inputs.samples import PASSWORD, deployed, lines_with, manifest, read, web
from tests.support.soak import sweep

pytestmark = pytest.mark.django_db


def calling(name, host, **fields):
    return web(f"env: [{{name: TARGET_HOST, value: '{host}'}}]", name=name, **fields) + "---\n"


def service(name, app, port, port_name="main", **spec):
    return manifest(
        "Service", name, spec={"selector": {"app": app}, "ports": [{"name": port_name, "port": port}], **spec}
    )


def store(name, primary=""):
    return calling(name, primary, image="acme/redis:7").replace("port: 80", "port: 6379")


CHAIN = calling("web", "http://api") + calling("api", "db:6379") + store("db")


@pytest.mark.parametrize(
    ("options", "shape"),
    [
        ({}, (6, 3)),
        ({"zones": 2}, (4, 2)),
        ({"zones": 1}, (3, 1)),
        ({"zones": 20}, (20, 20)),
        ({"nodes": 3}, (3, 3)),
        ({"nodes": 2}, (2, 2)),
    ],
)
def test_each_zone_has_a_spare_node_unless_the_number_is_given(options, shape):
    _, nodes = plan_for(read(web()), Options(**options))
    assert (nodes.count, nodes.zones) == shape


def test_users_enter_at_the_start_of_the_assumed_calls():
    baseline = deployed(CHAIN)
    assert baseline.services == ("default/web",)
    assert baseline.calls == {"Deployment/default/web": ("default/api",), "Deployment/default/api": ("default/db",)}
    assert lines_with(baseline.assumptions, "web names Service api") == [15]


def test_named_services_replace_the_entry_points():
    baseline = deployed(CHAIN, services=("db",))
    assert (baseline.services, len(baseline.calls)) == (("default/db",), 2)


ROUTE = manifest(
    "HTTPRoute", "api", "gateway.networking.k8s.io/v1", spec={"rules": [{"backendRefs": [{"name": "api"}]}]}
)
ENTRIES = {
    "route": (CHAIN + ROUTE, "api web"),
    "cycle": (calling("a", "") + calling("b", "c") + calling("c", "a:80,b:80"), "b"),
    "exposed store": (store("db") + web() + service("open", "db", 6379, type="NodePort"), "web"),
    "store with HTTP": (calling("search", "", image="acme/opensearch:2") + web(), "web"),
    "same Pods": (web() + service("www", "web", 81, type="NodePort"), "www"),
    "metrics": (store("db") + service("a", "db", 9121, "metrics") + "---\n" + web(name="db-webhook"), "db"),
    "caller without users": (calling("load", "web").partition("---")[0] + "---\n" + web(), "web"),
}


@pytest.mark.parametrize("case", sweep(ENTRIES, checked=["route", "cycle"]))
def test_entry_points(case):
    text, names = ENTRIES[case]
    baseline = deployed(text)
    assert baseline.services == tuple(f"default/{name}" for name in names.split())
    assert baseline.untested == baseline.problems == ()


def test_peers_and_simulated_programs_get_no_assumed_calls():
    assert deployed(store("db", "db") + store("copy", "db") + calling("web", "db", image="nginx:1.27")).calls == {}


def test_a_secret_can_name_a_service_and_stays_hidden():
    secret = manifest("Secret", "own", stringData={"URL": f"redis://shop:{PASSWORD}@db/0"})
    baseline = deployed(store("db") + web("envFrom: [{secretRef: {name: own}}]") + secret)
    assert baseline.calls == {"Deployment/default/web": ("default/db",)}
    assert PASSWORD not in str(baseline.assumptions)
