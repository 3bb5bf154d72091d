"""Services: who answers, and where rules may be old."""

import json
import subprocess
from dataclasses import replace
from pathlib import Path

import pytest

from core.analysis.why.endpoints import served_services
from core.kubernetes.runtime import Disk
from core.kubernetes.runtime.records import Rules
from core.lib.kube.objects import Key, Obj, key_of
from core.teaching.game_days.guard_rails import ready_endpoints
from core.web.dashboard.application.document import Query, document_of
from core.web.dashboard.feed.compact import columns, compact, endpointslice
from core.web.dashboard.inspect.service import facts, words
from core.web.dashboard.inspect.service.facts import Endpoint, Service
from core.web.dashboard.inspect.service.panel import service, services
from tests.support.analysis.why.asked import asked
from tests.support.builders import make_pod, make_service, make_slice
from tests.support.web.dashboard.scene import scene

pytestmark = pytest.mark.quick

UP, DOWN = (
    Endpoint("10.244.1.2", True, "default/web-1", "worker-1"),
    Endpoint("10.244.1.3", False, "default/web-2", "worker-1"),
)
WEB = Service(Key("default", "web"), "ClusterIP", "10.96.0.9", ("80 → 80",), "app=web", endpoints=(UP, DOWN))

WHYS = {
    "one is ready": (
        WEB,
        (
            "10.96.0.9 is a virtual IP. On every node, iptables rules translate it to the address of the only "
            "ready endpoint."
        ),
        False,
    ),
    "several are ready": (
        replace(WEB, endpoints=(UP, UP)),
        (
            "On every node, iptables rules translate it to one of 2 ready endpoints, chosen at random for each "
            "connection."
        ),
        False,
    ),
    "none is ready": (
        replace(WEB, endpoints=(DOWN,)),
        "Where does traffic go? Nowhere: this Service has no ready endpoints.",
        False,
    ),
    "endpoints of others": (
        replace(WEB, endpoints=(), selector=""),
        "This Service has no selector, so its EndpointSlices are not created automatically.",
        False,
    ),
    "headless": (replace(WEB, address="None"), "DNS returns the IP address of its 1 ready Pod.", False),
    "a name only": (
        replace(WEB, type="ExternalName", alias="example.com"),
        "This is an ExternalName Service: DNS returns a CNAME record for example.com.",
        False,
    ),
    "old rules": (
        replace(WEB, deaf=("worker-1",)),
        "On worker-1, kube-proxy is not receiving updates, so the rules there may be out of date.",
        True,
    ),
    "by the process itself": (
        replace(WEB, relayed=("worker-1",)),
        "On worker-1, kube-proxy runs in userspace mode and proxies the connections itself.",
        False,
    ),
    "old rules on many": (
        replace(WEB, deaf=("a", "b", "c", "d")),
        "On a, b, c and others, kube-proxy is not receiving updates, so the rules there may be out of date.",
        True,
    ),
}


@pytest.mark.parametrize(("found", "says", "is_wrong"), WHYS.values(), ids=WHYS)
def test_service_says_who_answers(found: Service, says: str, is_wrong: bool) -> None:
    assert says in words.why(found).text
    assert words.why(found).is_wrong is is_wrong


WEB_SLICE = make_slice("web").port(8080).endpoint("10.244.1.2").endpoint("10.244.1.3", ready=False).obj()
WEB_OBJECT = make_service("web").selects(app="web").port(80, targetPort=8080).at("10.96.0.9").obj()


def test_endpoints_come_from_the_slices_of_its_name() -> None:
    found = facts.read(scene(WEB_OBJECT, WEB_SLICE, make_slice("shop").endpoint("10.244.1.9").obj()), "default", "web")
    assert [(one.address, one.is_ready) for one in found.endpoints] == [("10.244.1.2", True), ("10.244.1.3", False)]
    assert (found.ready, found.ports, found.selector) == (1, ("80 → 8080",), "app=web")


@pytest.mark.parametrize(
    ("kind", "address", "count"), [("IPv4", "10.0.0.1", 1), ("IPv6", "fd00::1", 0), ("FQDN", "a.example", 0)]
)
def test_only_the_endpoints_that_kube_proxy_uses_count(kind: str, address: str, count: int) -> None:
    piece = make_slice("web").port(8080).endpoint(address).obj() | {"addressType": kind}
    view = scene(WEB_OBJECT, piece)
    found = facts.read(view, "default", "web")
    assert (found.ready, len(found.endpoints)) == (count, count)
    assert (endpointslice(piece)["ready"], len(served_services(view.objects, [piece]))) == (count, count)


@pytest.mark.parametrize(
    ("address", "name", "protocol", "count"),
    [
        ("10.96.0.9", "", "TCP", 1),
        ("10.96.0.9", "http", "TCP", 0),
        ("10.96.0.9", "", "UDP", 0),
        ("None", "x", "TCP", 1),
    ],
    ids=["same port", "other name", "other protocol", "headless"],
)
def test_a_slice_counts_only_if_it_has_a_port_of_the_service(
    address: str, name: str, protocol: str, count: int
) -> None:
    piece = make_slice("web").port(8080, name, protocol).endpoint("10.0.0.1").obj()
    view = scene(make_service("web").port(80).at(address).obj(), piece, make_pod("client").obj())
    assert facts.read(view, "default", "web").ready == count
    assert len(served_services(view.objects, [piece])) == count
    assert len(ready_endpoints(view.objects, Key("default", "web"))) == count
    assert [card.status for card in document_of(view, Query(["service/default/web"])).cards] == [
        "1 of 1 ready" if count else "no endpoints"
    ]
    text, _ = asked(view, "service/default/web")
    assert ("kube-proxy ignores the EndpointSlice web-abc12" in text) == (not count)
    assert "create an EndpointSlice" not in text


def service_card(obj: Obj, piece: Obj) -> list[str | list[str]]:
    """Return the note on the diagram's card of a Service, and the Pods that selecting it highlights."""
    objects = {"services": obj, facts.SLICES: piece}
    tables = {name: columns({str(key_of(each)): compact(name, each)}) for name, each in objects.items()}
    script = Path(__file__).with_name("service_card.mjs")
    return json.loads(subprocess.check_output(["node", script], input=json.dumps(tables), text=True, timeout=60))


@pytest.mark.system
@pytest.mark.parametrize(
    ("address", "name", "protocol", "is_used"),
    [
        ("10.96.0.9", "", "TCP", True),
        ("10.96.0.9", "http", "TCP", False),
        ("10.96.0.9", "", "UDP", False),
        ("None", "x", "TCP", True),
    ],
    ids=["same port", "other name", "other protocol", "headless"],
)
def test_the_diagram_counts_the_same_slices(address: str, name: str, protocol: str, is_used: bool) -> None:
    piece = make_slice("web").port(8080, name, protocol).endpoint("10.0.0.1").obj()
    piece["endpoints"][0]["targetRef"] = {"kind": "Pod", "name": "web-0"}
    card = service_card(make_service("web").port(80).at(address).obj(), piece)
    assert card == (["1 endpoint", ["pod/default/web-0"]] if is_used else ["no endpoints", []])


def test_requests_are_turned_up_by_click_and_off() -> None:
    quiet = service(scene(WEB_OBJECT, WEB_SLICE), "default/web")
    assert [(act.verb, act.peer) for act in quiet.acts] == [("load", "20")]
    fault = {"kind": "load", "target": "service/default/web", "peer": "20", "since": 0.0}
    loaded = service(scene(WEB_OBJECT, WEB_SLICE, faults=[fault]), "default/web")
    assert ("added load", "20 requests/s") in loaded.figures
    assert [(act.verb, act.peer) for act in loaded.acts] == [("load", "100"), ("unload", "")]


def test_list_says_how_many_are_behind_each() -> None:
    panel = services(scene(WEB_OBJECT, WEB_SLICE, make_service("bare").obj()), "")
    assert panel.why.text.startswith("What is a Service? A stable name and IP address for a changing set of Pods.")
    assert [row[1:] for row in panel.rows["rows"]] == [
        (Key("default", "bare"), "ClusterIP", "no endpoints", True),
        (Key("default", "web"), "ClusterIP", "1 of 2 endpoints", False),
    ]


def test_rules_are_shown_from_a_node_that_hears_of_changes() -> None:
    declared = "*nat\n:KUBE-SERVICES - [0:0]\n:X - [0:0]\n:Y - [0:0]\n"
    own = (
        "-A KUBE-SERVICES -d 10.96.0.9/32 -j X",
        "-A X -m comment --comment default/web -j DNAT --to-destination 10.244.1.2:80",
    )
    text = "\n".join((f"{declared}{own[0]}", own[1], "-A KUBE-SERVICES -d 10.96.0.7/32 -j Y"))
    disks = [Disk("worker-1"), Disk("worker-2")]
    disks[1].notes.put(Rules(text, rules=3, services=2, boot=1, synced=0.0))
    moment = scene(
        WEB_OBJECT, machines=("worker-1", "worker-2"), states={"kube-proxy/worker-1": "stopped"}, disks=disks
    )
    panel = service(moment, "default/web")
    (shown,) = panel.rows["rules"]
    assert (shown.node, shown.lines, shown.is_historical) == ("worker-2", own, False)
    assert [(step.chain, step.end) for step in shown.chains] == [("X", "10.244.1.2:80")]
    assert panel.facts.deaf == ("worker-1",)
    for target in ("kube-proxy/worker-1", "node/worker-1"):
        assert service(scene(WEB_OBJECT, states={target: "stopped"}), "default/web").rows["rules"] == []
