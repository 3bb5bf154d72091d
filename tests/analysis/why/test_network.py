"""Who answers at an address: Services without endpoints, and packets that nobody answers."""

from typing import Any

import pytest

from core.journal.events import Intervened
from core.lib.kube.objects import Obj
from core.linux.network.topology import Hop, Walk, WalkResult
from tests.support.analysis.why.asked import asked
from tests.support.builders import PodBuilder, make_node, make_pod, make_service, make_slice
from tests.support.web.dashboard.scene import past, scene

pytestmark = pytest.mark.quick

WEB = make_service("web").selects(app="web").port(80).obj()


def pod(name: str = "web-1", **labels: str) -> PodBuilder:
    return make_pod(name).on("worker-1").labels(labels or {"app": "web"}).ip("10.244.1.2").phase("Running")


def ready(builder: PodBuilder) -> Obj:
    return builder.obj() | {"status": builder.status | {"conditions": [{"type": "Ready", "status": "True"}]}}


NAMED = make_service("web").selects(app="web").port(80, targetPort="http").obj()
SERVICES: dict[str, tuple[list[Obj], dict[str, Any], str]] = {
    "no such label": (
        [WEB, pod(app="wep").obj(), pod("db", app="db", tier="back").obj()],
        {},
        "Why does it have no ready endpoints? [fails] No Pod matches the selector app=web. The closest "
        "match is web-1, with app=wep. → The Service gets an endpoint once a Pod with these labels is ready.",
    ),
    "none ready": ([WEB, pod().obj()], {}, "[waits] No Pod that matches the selector app=web is ready: web-1."),
    "no such port": (
        [NAMED, ready(pod())],
        {},
        "The Service web has targetPort http, but no container has a port with that name.",
    ),
    "nobody writes them": (
        [WEB, ready(pod())],
        {"states": {"controller-manager": "stopped"}},
        "Its EndpointSlices are not being updated: the controller manager has been stopped for 1 min.",
    ),
    "in a moment": (
        [WEB, ready(pod())],
        {},
        "[waits] Its Pods are ready, and the EndpointSlice controller is adding their endpoints.",
    ),
    "one answers": ([WEB, make_slice("web").endpoint("10.244.1.2").obj()], {}, ""),
    "others write them": ([make_service("web").port(80).obj()], {}, ""),
}


@pytest.mark.parametrize(("objects", "around", "says"), SERVICES.values(), ids=SERVICES)
def test_service_says_why_nobody_stands_behind_it(objects: list[Obj], around: dict[str, Any], says: str) -> None:
    node = make_node("worker-1").obj()
    node["metadata"]["creationTimestamp"] = "2026-01-01T00:00:00Z"
    text, _ = asked(scene(node, *objects, **around), "service/default/web")
    assert says in text
    assert bool(says) == bool(text)


def test_balancer_has_its_address_from_the_cloud() -> None:
    service = make_service("web").of_type("LoadBalancer").port(80).obj()
    text, _ = asked(scene(service), "service/default/web")
    assert "Why does it have no external IP? [waits] The cloud provider is provisioning a load balancer for it." in text
    assert "→ The Service is reachable from outside once its status shows the IP address." in text
    dead = scene(service, states={"cloud-controller-manager": "stopped"})
    assert (
        "No load balancer is being requested from the cloud provider: the cloud controller manager has been stopped"
        in asked(dead, "service/default/web")[0]
    )
    there = service | {"status": {"loadBalancer": {"ingress": [{"ip": "172.18.200.1"}]}}}
    assert asked(scene(there), "service/default/web") == ("", "")


PACKET = "packet/,service/default/web,,1"


def walk(verdict: WalkResult, *hops: Hop, receiver: str = "", wire: tuple[str, ...] = ()) -> Walk:
    return Walk(verdict, list(hops), receiver, wires=[frozenset(wire)] if wire else [])


def test_packet_can_end_on_no_node() -> None:
    text, _ = asked(scene(WEB), PACKET, walk(WalkResult.REFUSED, Hop("", "wire", "rejected", "", ())))
    assert "[fails] Outside the cluster (network link): rejected." in text


def test_packet_says_where_it_ended_and_why_nobody_took_it() -> None:
    rejected = Hop("worker-2", "OUTPUT", "rejected", "", ("-A KUBE-SERVICES -j REJECT",))
    text, worst = asked(scene(WEB), PACKET, walk(WalkResult.REFUSED, rejected))
    assert "Why was there no response? [fails] On worker-2 (OUTPUT): rejected." in text
    assert "[holds] The matching rule: -A KUBE-SERVICES -j REJECT." in text
    assert "[fails] web has no ready endpoints. [fails] No Pod matches the selector app=web." in text
    assert worst == "fails"


def test_packet_names_the_policy_that_dropped_it() -> None:
    text, _ = asked(
        scene(WEB), PACKET, Walk(policies=("default/deny",), hops=[Hop("worker-1", "NetworkPolicy", "x", "")])
    )
    assert (
        "[fails] The NetworkPolicy default/deny selects the Pod, and none of its rules allows this connection." in text
    )
    assert "endpoints" not in text


def test_packet_names_the_wire_that_swallowed_it_and_who_cut_it() -> None:
    cut = past(Intervened("partition", "node/worker-1", "node/worker-2", by="ann"), age=9)
    moment = scene(WEB, cuts=[("node/worker-1", "node/worker-2")], journal=[cut])
    text, _ = asked(moment, PACKET, walk(WalkResult.TIMEOUT, wire=("worker-1", "worker-2")))
    assert "The network link between worker-1 and worker-2 has been partitioned for 1 min." in text
    assert "node/worker-1 was partitioned from node/worker-2 by ann, 9 s ago." in text


def test_packet_asks_the_pod_that_did_not_take_it() -> None:
    refused = Hop("worker-1", "pod eth0", "default/web-1: no process is listening on port 80", "")
    moment = scene(WEB, pod().obj(), make_node("worker-1").obj(), states={"kubelet/worker-1": "stopped"})
    text, _ = asked(moment, PACKET, walk(WalkResult.REFUSED, refused, receiver="default/web-1"))
    assert "no process is listening on port 80. [fails] web-1 has a stale status." in text


def test_packet_without_a_way_was_not_sent() -> None:
    assert (
        "Nothing was sent: the sender's machine is not running."
        in asked(scene(WEB), PACKET, walk(WalkResult.TIMEOUT))[0]
    )
    assert asked(scene(WEB), PACKET, walk(WalkResult.ANSWERED)) == ("", "")
