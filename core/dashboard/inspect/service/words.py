"""Who answers at a Service's address, or why nobody does."""

from collections.abc import Iterator, Sequence

from core.dashboard.inspect.panel import Why, well
from core.dashboard.inspect.service.facts import HEADLESS, Service
from core.language import tr, trn

NODES_NAMED = 3


def why(service: Service) -> Why:
    """The sentence on top."""
    ready = service.ready
    if service.type == "ExternalName":
        return well(
            tr("Who answers? Nobody here: it is only a name, for which DNS answers with {alias}.", alias=service.alias)
        )
    if not ready and service.selector:
        return well(tr("Who answers? Nobody now."))
    if not ready:
        return well(tr("Who answers? It has no selector: its endpoints are written by others."))
    if service.address == HEADLESS:
        return well(
            trn(
                "Who answers? It is headless: it has no address and no rules; DNS answers with the addresses of its "
                "{count} ready pod.",
                "Who answers? It is headless: it has no address and no rules; DNS answers with the addresses of its "
                "{count} ready pods.",
                ready,
            )
        )
    rule = trn(
        "Who answers? {address} is no machine: on every node a rule turns it into its address.",
        "Who answers? {address} is no machine: on every node a rule turns it into one of {count} addresses, drawn at "
        "random for each connection.",
        ready,
        address=service.address,
    )
    return Why(" ".join((rule, *exceptions(service))), is_wrong=bool(service.deaf))


def exceptions(service: Service) -> Iterator[str]:
    """Where it is done as at first, by kube-proxy itself; and where the rule may be another."""
    if service.relayed:
        yield tr("Not so on {nodes}: there kube-proxy takes the connections itself.", nodes=some(service.relayed))
    if service.deaf:
        yield tr("On {nodes} kube-proxy hears of no change: the rule there may be old.", nodes=some(service.deaf))


def some(nodes: Sequence[str]) -> str:
    """The first few."""
    names = ", ".join(nodes[:NODES_NAMED])
    return tr("{names} and more", names=names) if len(nodes) > NODES_NAMED else names


def tally(service: Service) -> str:
    """`3 of 4 endpoints`, `no endpoints`."""
    if not service.endpoints:
        return tr("no endpoints")
    return trn(
        "{ready} of {count} endpoints", "{ready} of {count} endpoints", len(service.endpoints), ready=service.ready
    )
