"""Repeated packets, as with `tc netem duplicate`. TCP and DNS clients discard the copies."""

from dataclasses import replace

from core.lib.impairments.impairment import POD, Impairment, either
from core.lib.impairments.quantities import Percentage
from core.lib.language import marked, noted

DUPLICATION = Impairment(
    kind="duplication",
    verb="duplicate",
    targets=(POD,),
    label=marked("Packet duplication"),
    help=marked("This share of the packets arrives twice. TCP discards the copies, and ping shows them."),
    phrase=noted("packet duplication of {amount}"),
    state=marked("duplicate packets"),
    to_do=marked("duplicate packets of {target}"),
    quantity=Percentage("30%"),
    apply=lambda link, share: replace(link, duplicates=either(link.duplicates, share)),
)
