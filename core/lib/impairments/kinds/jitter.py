"""A random extra delay for each Raft message, so that later messages can overtake earlier ones."""

from dataclasses import replace

from core.lib.impairments.impairment import ETCD, MEMBER, Impairment, Peer
from core.lib.impairments.quantities import Duration
from core.lib.language import marked, noted

JITTER = Impairment(
    kind="jitter",
    verb="jitter",
    targets=(MEMBER, ETCD),
    label=marked("Jitter"),
    help=marked("Each message takes a random extra time up to this, so messages arrive out of order."),
    phrase=noted("jitter of up to {amount}"),
    state=marked("jitter"),
    to_do=marked("add jitter to the traffic of {target}"),
    quantity=Duration("300ms"),
    peer=Peer.OPTIONAL,
    apply=lambda link, seconds: replace(link, jitter=link.jitter + seconds),
)
