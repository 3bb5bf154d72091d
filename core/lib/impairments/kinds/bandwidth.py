"""A bandwidth limit, in bytes per second. Each TCP connection gets the whole rate, without a burst."""

from dataclasses import replace

from core.lib.impairments.impairment import POD, Impairment
from core.lib.impairments.quantities import Scaled
from core.lib.language import marked, noted

BANDWIDTH = Impairment(
    kind="bandwidth",
    verb="limit-bandwidth",
    targets=(POD,),
    label=marked("Bandwidth limit"),
    help=marked("Each TCP connection of the Pod transfers data at this rate."),
    phrase=noted("a bandwidth limit of {amount}"),
    state=marked("low bandwidth"),
    to_do=marked("limit the bandwidth of {target}"),
    quantity=Scaled("1mbit", (("bit", 0.125), ("kbit", 125), ("mbit", 125e3), ("gbit", 125e6)), 0.125, 125e11),
    apply=lambda link, rate: replace(link, byte_time=max(link.byte_time, 1 / rate)),
)
