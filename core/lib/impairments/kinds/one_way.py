"""An asymmetric partition: packets from the target to the peer are lost, and those from the peer still arrive."""

from dataclasses import replace

from core.lib.impairments.impairment import MEMBER, NODE, Impairment, Peer
from core.lib.language import marked, noted

ONE_WAY = Impairment(
    kind="one-way",
    verb="block",
    targets=(MEMBER, NODE),
    label=marked("One-way cut"),
    help=marked("Packets to the peer are lost. Packets from the peer still arrive."),
    phrase=noted("a one-way cut"),
    state=marked("cut in one direction"),
    to_do=marked("block the packets from {target} to"),
    peer=Peer.DESTINATION,
    apply=lambda link, _: replace(link, is_cut=True),
)
