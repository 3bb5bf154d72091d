"""Calls in which only one end speaks TLS, or the client rejects the certificate."""

from core.analysis.why import ingress
from core.analysis.why.answer import Answer
from core.analysis.why.calls import connections
from core.analysis.why.calls.stops.stopped_call import StoppedCall
from core.analysis.why.unknown_image import listeners_of
from core.lib.kube.stops import Stop
from core.lib.language import marked, tr

TRUST = marked(
    "Give the client the issuer's certificate, as with curl --cacert FILE. For a test, curl -k skips the check."
)
ADVICE: dict[str, str] = {
    Stop.UNTRUSTED_ISSUER: TRUST,
    Stop.SELF_SIGNED: TRUST,
    Stop.WRONG_HOST_NAME: marked("Call the server by one of these names, or issue a certificate for the name you use."),
    Stop.EXPIRED_CERTIFICATE: marked("Issue a new certificate for the server."),
}


def plain_port(stopped: StoppedCall) -> Answer | None:
    """A Pod can have got a certificate since."""
    view, call, server = stopped.view, stopped.call, stopped.server
    if server and any(each.tls and each.port == call.port for each in listeners_of(view, server)):
        return None
    found = connections.explain(view, call, stopped.caller) if server and not call.status else None
    return found or stopped.explained(advice=tr("Use http://, or a port on which the server has a certificate."))


def tls_port(stopped: StoppedCall) -> Answer:
    """The mistake is in the URL."""
    return stopped.explained(advice=tr("Use https:// in the URL."))


def certificate(stopped: StoppedCall) -> Answer:
    """An ingress controller shows a certificate of its own if it cannot use the Ingress's Secret."""
    broken = list(ingress.broken_certificates(stopped.view, stopped.call.target))
    return stopped.explained(*broken, advice="" if broken else tr(ADVICE[stopped.call.stop]))
