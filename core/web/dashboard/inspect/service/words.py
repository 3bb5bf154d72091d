"""Who answers at a Service's address, or why nobody does."""

from collections.abc import Iterator, Sequence

from core.lib.kube.services import HEADLESS
from core.lib.language import tr, trn
from core.web.dashboard.inspect.panel import Why, well
from core.web.dashboard.inspect.service.facts import Service

NODES_NAMED = 3


def why(service: Service) -> Why:
    """The sentence on top."""
    ready = service.ready
    if service.type == "ExternalName":
        return well(
            tr(
                "Where does traffic go? This is an ExternalName Service: DNS returns a CNAME record for {alias}.",
                alias=service.alias,
            )
        )
    if not ready and service.selector:
        return well(tr("Where does traffic go? Nowhere: this Service has no ready endpoints."))
    if not ready:
        return well(
            tr(
                "Where does traffic go? This Service has no selector, so its EndpointSlices are not created "
                "automatically. It has no ready endpoints."
            )
        )
    if service.address == HEADLESS:
        return well(
            trn(
                "Where does traffic go? This Service is headless, so it has no cluster IP and no iptables rules. "
                "DNS returns the IP address of its {count} ready Pod.",
                "Where does traffic go? This Service is headless, so it has no cluster IP and no iptables rules. "
                "DNS returns the IP addresses of its {count} ready Pods.",
                ready,
            )
        )
    rule = trn(
        "Where does traffic go? {address} is a virtual IP. On every node, iptables rules translate it to "
        "the address of the only ready endpoint.",
        "Where does traffic go? {address} is a virtual IP. On every node, iptables rules translate it to "
        "one of {count} ready endpoints, chosen at random for each connection.",
        ready,
        address=service.address,
    )
    return Why(" ".join((rule, *exceptions(service))), is_wrong=bool(service.deaf))


def exceptions(service: Service) -> Iterator[str]:
    """Where it is done as at first, by kube-proxy itself; and where the rule may be another."""
    if service.relayed:
        yield tr(
            "On {nodes}, kube-proxy runs in userspace mode and proxies the connections itself.",
            nodes=some(service.relayed),
        )
    if service.deaf:
        yield tr(
            "On {nodes}, kube-proxy is not receiving updates, so the rules there may be out of date.",
            nodes=some(service.deaf),
        )


def some(nodes: Sequence[str]) -> str:
    """The first few."""
    names = ", ".join(nodes[:NODES_NAMED])
    return tr("{names} and others", names=names) if len(nodes) > NODES_NAMED else names


def tally(service: Service) -> str:
    """`3 of 4 endpoints`, `no endpoints`."""
    if not service.endpoints:
        return tr("no endpoints")
    return trn(
        "{ready} of {count} endpoints", "{ready} of {count} endpoints", len(service.endpoints), ready=service.ready
    )
