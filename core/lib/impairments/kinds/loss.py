"""Random packet loss, as `tc netem loss` causes it, in each direction."""

from dataclasses import replace

from core.lib.impairments.impairment import ETCD, MEMBER, NODE, POD, SERVICE, Impairment, Peer, either
from core.lib.impairments.quantities import Percentage
from core.lib.language import marked, noted

LOSS = Impairment(
    kind="loss",
    verb="lose",
    targets=(MEMBER, ETCD, NODE, POD, SERVICE),
    label=marked("Packet loss"),
    help=marked("This share of the packets is lost, in each direction."),
    phrase=noted("packet loss of {amount}"),
    state=marked("losing packets"),
    to_do=marked("drop packets of {target}"),
    quantity=Percentage("30%"),
    peer=Peer.OPTIONAL,
    apply=lambda link, share: replace(link, loss=either(link.loss, share)),
)
