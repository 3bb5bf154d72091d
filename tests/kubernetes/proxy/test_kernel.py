"""The rules in a real Linux kernel: it must take them, show them again as they are, and balance by them (`namespace.py`)."""

import pytest

from core.kubernetes.proxy.iptables import rules_of, table_text
from core.kubernetes.proxy.services import service_ports
from core.kubernetes.proxy.userspace import proxy_ports
from core.kubernetes.proxy.userspace import table_text as userspace_text
from tests.support.builders import make_service, make_slice
from tests.support.kubernetes.proxy.namespace import NODE, appended, play

pytestmark = pytest.mark.system

VIP = "10.96.0.77"
BACKENDS = ("10.244.1.5", "10.244.2.7", "10.244.3.2")
CONNECTIONS = 300


def ports():
    web = make_service().at(VIP).port(80, "http", targetPort=8080).of_type("NodePort").obj()
    web["spec"]["ports"][0]["nodePort"] = 30080
    backends = make_slice().port(8080, "http")
    for number, address in enumerate(BACKENDS, 1):
        backends.endpoint(address, f"node-{number}")
    sticky = make_service("sticky").at("10.96.0.78").port(80).with_spec(sessionAffinity="ClientIP").obj()
    sticky_backends = make_slice("sticky").port(8080)
    for address in BACKENDS:
        sticky_backends.endpoint(address)
    empty = make_service("empty").at("10.96.0.79").port(80).obj()
    local = (
        make_service("local")
        .at("10.96.0.80")
        .port(80)
        .with_spec(internalTrafficPolicy="Local", externalIPs=["203.0.113.9"])
    )
    local_slice = make_slice("local").port(8080).endpoint(BACKENDS[0], "node-1").endpoint(BACKENDS[1], "node-2")
    return [
        *service_ports(web, [backends.obj()]),
        *service_ports(sticky, [sticky_backends.obj()]),
        *service_ports(empty, []),
        *service_ports(local.obj(), [local_slice.obj()]),
    ]


def rules() -> str:
    return table_text(rules_of(port, "node-1") for port in ports())


# The client is the node itself, so its connections pass OUTPUT as a kubelet's probes do.
ASKING = """
print(json.dumps({
    "saved": saved,
    "vip": collections.Counter(ask("10.96.0.77", 80) for _ in range(CONNECTIONS)),
    "node port": collections.Counter(ask(NODE, 30080) for _ in range(30)),
    "sticky": collections.Counter(ask("10.96.0.78", 80, NODE) for _ in range(20)),
    "local": collections.Counter(ask("10.96.0.80", 80) for _ in range(20)),
    "refused": refused("10.96.0.79", 80),
}))
"""


@pytest.fixture(scope="module")
def outcome():
    return play(ASKING, rules(), BACKENDS=BACKENDS, CONNECTIONS=CONNECTIONS)


def test_kernel_shows_the_rules_as_we_write_them(outcome):
    assert appended(outcome["saved"]) == appended(rules())


def test_kernel_balances_a_virtual_ip_over_its_endpoints(outcome):
    counts = outcome["vip"]
    assert set(counts) == set(BACKENDS)
    # A third each; five standard deviations of a binomial of 300 are 41: one false alarm in a million runs.
    assert all(abs(count - CONNECTIONS / 3) < 45 for count in counts.values()), counts


def test_kernel_opens_the_node_port(outcome):
    assert sum(outcome["node port"].values()) == 30
    assert len(outcome["node port"]) == 3


def test_kernel_keeps_a_client_at_its_endpoint(outcome):
    assert list(outcome["sticky"].values()) == [20]


def test_kernel_keeps_local_traffic_on_the_node(outcome):
    assert outcome["local"] == {BACKENDS[0]: 20}


def test_kernel_refuses_a_service_without_endpoints(outcome):
    assert outcome["refused"]


def test_kernel_takes_the_rules_of_userspace_mode_and_leads_to_the_process():
    """A listener on kube-proxy's port stands for the process: without it the same rules lead to nobody."""
    listens = proxy_ports(ports())
    number = next(number for number, port in listens.items() if port.cluster_ip == VIP)
    text = userspace_text(listens, NODE)
    asking = """
before = refused(VIP, 80)
serve("0.0.0.0", PROXY, lambda: b"kube-proxy")
print(json.dumps([saved, before, ask(VIP, 80), ask(NODE, 30080)]))
"""
    saved, before, *answers = play(asking, text, BACKENDS=BACKENDS, VIP=VIP, PROXY=number)
    assert appended(saved) == appended(text)
    assert before
    assert answers == ["kube-proxy", "kube-proxy"]
