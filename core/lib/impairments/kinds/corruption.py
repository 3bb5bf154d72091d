"""Damaged packets, as with `tc netem corrupt`. Their checksums fail, so the receiver drops them."""

from dataclasses import replace

from core.lib.impairments.impairment import POD, Impairment, either
from core.lib.impairments.quantities import Percentage
from core.lib.language import marked, noted

CORRUPTION = Impairment(
    kind="corruption",
    verb="corrupt",
    targets=(POD,),
    label=marked("Packet corruption"),
    help=marked("This share of the packets is damaged, so the receiver drops them."),
    phrase=noted("packet corruption of {amount}"),
    state=marked("corrupt packets"),
    to_do=marked("corrupt packets of {target}"),
    quantity=Percentage("30%"),
    apply=lambda link, share: replace(link, loss=either(link.loss, share)),
)
