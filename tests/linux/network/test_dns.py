import pytest

from core.linux.network.dns import NDOTS, answer, search_domains
from core.linux.network.objects import SLICES, ListedObjects
from core.linux.network.pod_files import hostname_of, hosts_file, resolv_conf
from core.linux.programs.dns_messages import NOERROR, NXDOMAIN, SERVFAIL, decode_response
from core.linux.programs.resolver import Config
from tests.support.builders import make_pod, make_service, make_slice

pytestmark = pytest.mark.quick

SHOP = "shop.svc.cluster.local"


def alias(name, target):
    return make_service(name, "shop").of_type("ExternalName").with_spec(externalName=target).obj()


SERVICES = [
    make_service("web", "shop").at("10.96.0.20").port(80, "http").obj(),
    make_service("db", "shop").headless().port(5432).obj(),
    make_service("empty", "shop").headless().port(80).obj(),
    *(alias("partner", "api.example.com"), alias("www", f"web.{SHOP}"), alias("loop", f"loop.{SHOP}")),
]
PIECE = (
    make_slice("db", "shop")
    .port(5432, "pg")
    .endpoint("10.244.1.2", hostname="db-0")
    .endpoint("10.244.2.2")
    .endpoint("10.244.3.2", hostname="db-2", ready=False)
    .obj()
)
LISTS = {"services": SERVICES, SLICES: [PIECE], "namespaces": [{"metadata": {"name": "shop"}}]}
OBJECTS = ListedObjects(lambda resource: LISTS.get(resource, ()))


@pytest.mark.parametrize(
    ("type", "name", "code", "data"),
    [
        ("A", f"web.{SHOP}", NOERROR, ["10.96.0.20"]),
        ("AAAA", f"web.{SHOP}", NOERROR, []),
        ("A", "web.other.svc.cluster.local", NXDOMAIN, []),
        ("A", f"db.{SHOP}", NOERROR, ["10.244.1.2", "10.244.2.2"]),
        ("A", f"empty.{SHOP}", NXDOMAIN, []),
        ("A", f"db-0.db.{SHOP}", NOERROR, ["10.244.1.2"]),
        ("A", f"10-244-2-2.db.{SHOP}", NOERROR, ["10.244.2.2"]),
        ("A", f"db-2.db.{SHOP}", NXDOMAIN, []),
        ("A", "10-244-9-9.shop.pod.cluster.local", NOERROR, ["10.244.9.9"]),
        ("A", f"partner.{SHOP}", NOERROR, ["api.example.com."]),
        ("A", f"www.{SHOP}", NOERROR, [f"web.{SHOP}.", "10.96.0.20"]),
        ("A", f"loop.{SHOP}", SERVFAIL, []),
        ("SRV", f"_http._tcp.web.{SHOP}", NOERROR, [f"0 100 80 web.{SHOP}."]),
        ("SRV", f"_http._udp.web.{SHOP}", NXDOMAIN, []),
        ("SRV", f"db.{SHOP}", NOERROR, [f"0 50 5432 db-0.db.{SHOP}.", f"0 50 5432 10-244-2-2.db.{SHOP}."]),
        ("PTR", "20.0.96.10.in-addr.arpa", NOERROR, [f"web.{SHOP}."]),
        ("PTR", "2.1.244.10.in-addr.arpa", NOERROR, [f"db-0.db.{SHOP}."]),
        ("PTR", "x.in-addr.arpa", NXDOMAIN, []),
        ("A", "example.com", SERVFAIL, []),
        ("A", "web.shpo", NXDOMAIN, []),
    ],
)
def test_answer(type, name, code, data):
    response = answer(OBJECTS, type, name)
    assert (response.code, [record.data for record in response.answers]) == (code, data)
    assert decode_response(response.encode()) == response


@pytest.mark.parametrize("line", ["", "{}", "[]", "1", '["a",[1],[],[],0]', '["a",[[1,2,3,"x"]],[],[],0]'])
def test_a_malformed_response_is_none(line):
    assert decode_response(line) is None


def test_short_names_are_searched_first_and_long_ones_last():
    config = Config(searches=search_domains("shop"), ndots=NDOTS)
    assert config.names_tried("web") == [f"web.{SHOP}", "web.svc.cluster.local", "web.cluster.local", "web"]
    assert config.names_tried("a.b.c.d.e.f")[0] == "a.b.c.d.e.f"
    assert config.names_tried("web.") == ["web"]


def pod(**spec):
    made = make_pod("a", "shop").on("worker-1").obj()
    made["spec"] |= spec
    return made


SEARCH = f"search {SHOP} svc.cluster.local cluster.local"
OWN = {
    "nameservers": ["192.0.2.5"],
    "searches": ["x.test"],
    "options": [{"name": "ndots", "value": "2"}, {"name": "edns0"}],
}


@pytest.mark.parametrize(
    ("spec", "lines"),
    [
        ({}, [SEARCH, "nameserver 10.96.0.10", "options ndots:5"]),
        ({"dnsPolicy": "Default"}, ["nameserver 172.18.0.1"]),
        ({"hostNetwork": True}, ["nameserver 172.18.0.1"]),
        (
            {"hostNetwork": True, "dnsPolicy": "ClusterFirstWithHostNet"},
            [SEARCH, "nameserver 10.96.0.10", "options ndots:5"],
        ),
        ({"dnsPolicy": "None", "dnsConfig": OWN}, ["search x.test", "nameserver 192.0.2.5", "options ndots:2 edns0"]),
        (
            {"dnsConfig": OWN},
            [f"{SEARCH} x.test", "nameserver 10.96.0.10", "nameserver 192.0.2.5", "options ndots:2 edns0"],
        ),
    ],
)
def test_resolv_conf(spec, lines):
    assert resolv_conf(pod(**spec)).splitlines() == lines


def test_hosts_has_the_full_name_and_the_aliases():
    named = pod(hostname="h", subdomain="db", hostAliases=[{"ip": "127.0.0.1", "hostnames": ["x", "y"]}])
    assert hosts_file(named, "10.244.1.2").endswith(
        f"10.244.1.2\th.db.{SHOP}\th\n\n# Entries added by HostAliases.\n127.0.0.1\tx\ty\n"
    )
    assert (hostname_of(named), hostname_of(pod(subdomain="db", setHostnameAsFQDN=True))) == ("h", f"a.db.{SHOP}")
