"""The rules of the historical userspace mode: they lead to kube-proxy's own ports, whatever the endpoints are."""

import pytest

from core.kubernetes.proxy.services import service_ports
from core.kubernetes.proxy.userspace import proxy_ports, table_text
from core.linux.network.dump import parse
from tests.support.builders import make_service, make_slice

pytestmark = pytest.mark.quick


def ports(*names, **spec):
    for name in names:
        service = make_service(name).at("10.96.0.10").port(80, nodePort=30080).with_spec(**spec).obj()
        yield from service_ports(service, [make_slice(name).port(8080).endpoint("10.244.1.2").obj()])


def test_a_service_is_led_to_a_port_of_the_proxy():
    listens = proxy_ports(ports("web"))
    (number,) = listens
    text = table_text(listens, "172.18.0.2")
    match = '-p tcp -m comment --comment "default/web" -m tcp --dport'
    assert f"-A KUBE-PORTALS-CONTAINER -d 10.96.0.10/32 {match} 80 -j REDIRECT --to-ports {number}" in text
    assert f"-A KUBE-PORTALS-HOST -d 10.96.0.10/32 {match} 80 -j DNAT --to-destination 172.18.0.2:{number}" in text
    assert f"-A KUBE-NODEPORT-CONTAINER {match} 30080 -j REDIRECT --to-ports {number}" in text
    assert f"-A KUBE-NODEPORT-NON-LOCAL {match} {number} -m state --state NEW -j ACCEPT" in text
    assert "10.244.1.2" not in text, "the process knows the endpoints, not the kernel"
    assert parse(text).keys() == {"filter", "nat"}


def test_each_port_of_each_service_has_one_of_the_proxy():
    names = [f"service-{number}" for number in range(2000)]
    listens = proxy_ports(ports(*names))
    assert len(listens) == len(names)
    assert all(32768 <= number <= 60999 for number in listens)
