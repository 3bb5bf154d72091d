"""A load takes the simulated network, fails as in a browser, and leaves no trace."""

from contextlib import closing
from functools import partial

import pytest

from core.journal.events import CallTyped, FailuresCounted, RequestsCounted
from core.lib.kube.gateways import GATEWAYS, HTTP_ROUTES
from core.lib.kube.page_addresses import parse_address
from core.lib.kube.streams import STDOUT, Exec, ExternalDial
from core.linux.network.objects import POLICIES
from core.linux.programs.http import Request
from core.simulator.faults import act
from core.terminal.workstation.virtual_shell import VirtualShell
from core.web.dashboard.browser import transport
from core.web.dashboard.browser.entry_points import Kind, entry_points
from core.web.dashboard.browser.loading import Problem, load_page
from core.web.dashboard.browser.names import destination_of
from tests.support.kubernetes.cloud.gateway.builders import gateway, listener, path, route, rule
from tests.support.traffic.clusters import view_of
from tests.support.web.dashboard.browsed_shop import running_shop

pytestmark = pytest.mark.django_db(transaction=True)

WORKING = ("shop.example.com/api", "secure.example.com", "worker-1:30090", "worker-2:30080/api", "cart", "api")
FAILING = ("shop.example.com/gone", "shop.example.com/missing", "worker-1:1", "api:81")


def load(world, address, seed=1):
    send = partial(transport.inline, world.host)
    return load_page(parse_address(address), view_of(world).objects, send, seed=seed, language="en")


def test_every_offered_address_reaches_its_service(shop):
    offered = [each.address.short for each in entry_points(view_of(shop).objects) if each.key.namespace == "default"]
    balancer = shop.get("services", "default", "storefront")["status"]["loadBalancer"]["ingress"][0]["ip"]
    services = {address: load(shop, address).service.removeprefix("default/") for address in offered[:-1]}
    assert services == {
        "shop.example.com": "storefront",
        "https://secure.example.com": "api",
        "shop.example.com/gone": "gone",
        balancer: "storefront",
        "worker-1:30090": "sticky",
        "worker-1:30080": "storefront",
        "api": "api",
        "cart": "cart",
        "sticky:8000": "sticky",
        "storefront": "storefront",
    }
    assert (offered[0], offered[-1]) == ("shop.example.com", "https://kubernetes")


def test_the_address_that_users_call_comes_first(shop):
    shop.patch("services", "default", "cart", {"metadata": {"annotations": {"cluster-viz.dev/users": "5 /items"}}})
    assert entry_points(view_of(shop).objects)[0].address.short == "cart/items"


def test_an_api_and_an_admin_page_come_after_the_website(shop):
    for name in ("admin", "backend", "website"):
        metadata = {"name": name, "namespace": "default", "annotations": {"cluster-viz.dev/users": "5 /"}}
        shop.api("create", "services", "default", body={"metadata": metadata, "spec": {"ports": [{"port": 80}]}})
    assert [each.key.name for each in entry_points(view_of(shop).objects)[:3]] == ["website", "backend", "admin"]


def test_a_gateway_serves_the_host_of_its_route(shop):
    with closing(VirtualShell(shop.driver, shop.clock)) as shell:
        shell.run("kubectl apply -f /usr/share/addons/gateway-api.yaml")
    shop.run(2)
    shop.create(GATEWAYS, gateway(listener(port=8080)))
    shop.create(HTTP_ROUTES, route(rule("api", path("/v1")), hostnames=["*.example.org"]))
    shop.run(5)
    (offered,) = (each.address.short for each in entry_points(view_of(shop).objects) if each.kind is Kind.GATEWAY)
    assert (offered, load(shop, offered).pod[:12]) == ("www.example.org:8080/v1", "default/api-")
    assert load(shop, "other.example.org:8080/v2").response.status == 404


def test_a_load_names_the_pod_that_answered_and_follows_redirects(shop):
    loads = [load(shop, "secure.example.com", seed) for seed in range(0, 120, 10)]
    assert {each.address.short for each in loads} == {"https://secure.example.com"}
    assert all(each.pod == f"default/{each.response.body.strip()}" and each.seconds > 0 for each in loads)
    assert len({each.pod for each in loads}) == 3
    assert len({load(shop, "storefront/old").response.body for _ in range(12)}) == 3  # also behind the first tier
    assert load(shop, "sticky").is_internal
    assert len({load(shop, "worker-1:30090", seed).pod for seed in range(8)}) == 1


def test_a_failure_is_that_of_a_browser(shop):
    addresses = (
        "nowhere.example",
        "storefront/away",
        "storefront/loop",
        "worker-1:1",
        "https://storefront:80",
        "redis",
    )
    assert [load(shop, address).problem for address in addresses] == [
        *(Problem.NAME_NOT_FOUND, Problem.NAME_NOT_FOUND, Problem.TOO_MANY_REDIRECTS, Problem.REFUSED, Problem.NO_TLS),
        Problem.NOT_HTTP,
    ]
    unavailable = load(shop, "shop.example.com/gone")
    assert (unavailable.response.status, unavailable.pod) == (503, "")
    act(shop.cluster, "kill", "node/worker-1", now=shop.clock.now)
    shop.run(1)
    assert load(shop, "worker-1:30080").problem is Problem.TIMED_OUT


def test_a_load_that_waits_for_another_server_names_that_call(shop):
    policy = {"podSelector": {"matchLabels": {"app": "redis"}}, "policyTypes": ["Ingress"]}
    shop.create(POLICIES, {"metadata": {"name": "closed", "namespace": "default"}, "spec": policy})
    shop.run(5)
    late = load(shop, "cart")
    assert (late.problem, late.failures[0].about) == (Problem.NO_RESPONSE, "redis:6379")
    shop.run(60)
    assert not view_of(shop).journal(RequestsCounted, FailuresCounted, most=1)


def test_loads_reach_neither_the_journal_nor_a_log(shop):
    def records():
        shop.run(10)
        logs = {task.id: task.state.log.total for task in shop.host.tasks.kernel.tasks.values()}
        events = view_of(shop).journal(RequestsCounted, FailuresCounted, CallTyped, most=100)
        return logs, [each.seq for each in events]

    shop.api("delete", "services", "default", "redis")
    before = records()
    assert [load(shop, address).has_failed for address in (*WORKING, *FAILING)].count(True) == len(FAILING) + 1
    assert records() == before
    curl(shop, "shop.example.com/api")
    assert records()[0] != before[0]
    assert records()[1] != before[1]


def curl(world, address):
    page = parse_address(address)
    destination = destination_of(page, view_of(world).objects)
    stream = world.host.streams.open(ExternalDial(destination.address, destination.port))
    stream.write(Request("GET", page.target, (("Host", page.host),)).encode().encode())
    world.host.streams.exchange()
    return b"".join(data for channel, data in stream.read() if channel == STDOUT).split()[-1]


@pytest.mark.parametrize("mode", ["iptables", "userspace"])
def test_loads_do_not_change_which_pods_answer_later(mode):
    def later_answers(addresses):
        world = running_shop()
        for node in ("worker-1", "worker-2") if mode == "userspace" else ():
            act(world.cluster, "switch", f"kube-proxy/{node}", mode, now=world.clock.now)
        world.run(10)
        answers = []
        for seed in range(4):
            for address in addresses:
                assert not load(world, address, seed).has_failed
            answers += [
                curl(world, address) for address in ("shop.example.com/api", "worker-1:30090", "worker-2:30080/api")
            ]
            answers.append(
                world.host.streams.run(Exec("default", "client", "", ("wget", "-qO-", "storefront/api"))).stdout
            )
        world.cluster.delete()
        return answers

    undisturbed = later_answers(())
    assert len({answer.strip() for answer in undisturbed}) == 3
    assert later_answers(WORKING) == undisturbed
