"""DNS errors: the cluster's DNS server responds with SERVFAIL to a Pod's queries, or to queries for a Service's name."""

from dataclasses import replace

from core.lib.impairments.impairment import POD, SERVICE, Impairment, either
from core.lib.impairments.quantities import Percentage
from core.lib.language import marked, noted

DNS_ERRORS = Impairment(
    kind="dns-errors",
    verb="fail-dns",
    targets=(POD, SERVICE),
    label=marked("DNS errors"),
    help=marked("This share of the DNS queries from the Pod, or for the Service, fails with SERVFAIL."),
    phrase=noted("a DNS error rate of {amount}"),
    state=marked("DNS errors"),
    to_do=marked("fail DNS queries of {target}"),
    quantity=Percentage("100%"),
    apply=lambda link, share: replace(link, dns_errors=either(link.dns_errors, share)),
)
