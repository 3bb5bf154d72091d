"""HTTP errors, as a service mesh injects them: a request to a Pod or Service gets status 503 and never reaches the Pod."""

from dataclasses import replace

from core.lib.impairments.impairment import POD, SERVICE, Impairment, either
from core.lib.impairments.quantities import Percentage
from core.lib.language import marked, noted

HTTP_ERRORS = Impairment(
    kind="http-errors",
    verb="fail-http",
    targets=(POD, SERVICE),
    label=marked("HTTP errors"),
    help=marked("This share of the incoming HTTP requests gets status 503."),
    phrase=noted("an HTTP error rate of {amount}"),
    state=marked("HTTP errors"),
    to_do=marked("fail HTTP requests to {target}"),
    quantity=Percentage("50%"),
    apply=lambda link, share: replace(link, http_errors=either(link.http_errors, share)),
)
