"""Wrong DNS answers: a Pod's queries get random addresses, at which nothing responds."""

from dataclasses import replace

from core.lib.impairments.impairment import POD, Impairment, either
from core.lib.impairments.quantities import Percentage
from core.lib.language import marked, noted

RANDOM_PREFIX = "198.18."  # reserved for benchmarks (RFC 2544)

DNS_RANDOM = Impairment(
    kind="dns-random",
    verb="randomize-dns",
    targets=(POD,),
    label=marked("Random DNS answers"),
    help=marked("This share of the DNS queries from the Pod gets a random address."),
    phrase=noted("a wrong DNS answer rate of {amount}"),
    state=marked("wrong DNS answers"),
    to_do=marked("send random DNS answers to {target}"),
    quantity=Percentage("100%"),
    apply=lambda link, share: replace(link, dns_random=either(link.dns_random, share)),
)
