"""Shows the injected DNS and HTTP errors of Pods and Services in *Send a packet*."""

import random

from core.lib.impairments.links import Active, combined
from core.lib.language import noted
from core.linux.network.dns import DOMAIN
from core.linux.network.places import FAULT, fault_text
from core.linux.network.rules import Packet
from core.linux.network.topology import Hop, Network, Walk, WalkResult

NO_NAME = noted("the DNS query fails with SERVFAIL because of {fault} on {place}")
WRONG_ADDRESS = noted("the DNS query returns a random address because of {fault} on {place}")
HTTP_ERROR = noted("the connection works, but an HTTP request gets status 503 because of {fault} on {place}")


def failed_lookup(network: Network, packet: Packet, node: str, draw: random.Random) -> Walk | None:
    """Return a walk that ends at the lookup of the Service's name, or None if the lookup succeeds."""
    sender = network.pod(packet.source)
    namespace, _, name = network.service_of(packet).partition("/")
    for fault in _faults(network, packet, sender.name if sender else ""):
        link = combined([fault])
        share = link.dns_errors or link.dns_random
        if share and fault.settings.matches_name(f"{name}.{namespace}.svc.{DOMAIN}") and draw.random() < share:
            text = fault_text(NO_NAME if link.dns_errors else WRONG_ADDRESS, fault)
            return Walk(WalkResult.NO_NAME, [Hop(node, FAULT, text, str(packet))], faults=[fault])
    return None


def fail_request(network: Network, packet: Packet, walk: Walk, draw: random.Random) -> None:
    """End an answered walk with an HTTP error, if a fault of its Service or of its receiver injects one."""
    for fault in _faults(network, packet, walk.receiver) if walk.verdict is WalkResult.ANSWERED else ():
        if (share := combined([fault]).http_errors) and draw.random() < share:
            walk.hops.append(Hop(walk.hops[-1].node, FAULT, fault_text(HTTP_ERROR, fault), str(packet.answer())))
            walk.faults.append(fault)
            walk.verdict = WalkResult.HTTP_ERROR
            return


def _faults(network: Network, packet: Packet, pod: str) -> list[Active]:
    links = network.links
    return links.faults_at(f"service/{network.service_of(packet)}") + links.faults_at(f"pod/{pod}") if links else []
