"""Network latency, as `tc netem delay` adds it. It applies in each direction, so a round trip takes twice as long."""

from dataclasses import replace

from core.lib.impairments.impairment import ETCD, MEMBER, NODE, POD, SERVICE, Impairment, Peer
from core.lib.impairments.quantities import Duration
from core.lib.language import marked, noted

DELAY = Impairment(
    kind="delay",
    verb="delay",
    targets=(MEMBER, ETCD, NODE, POD, SERVICE),
    label=marked("Delay"),
    help=marked("Every packet takes this much longer, in each direction."),
    phrase=noted("a delay of {amount}"),
    state=marked("delayed"),
    to_do=marked("delay the traffic of {target}"),
    quantity=Duration("200ms"),
    peer=Peer.OPTIONAL,
    apply=lambda link, seconds: replace(link, delay=link.delay + seconds),
)
