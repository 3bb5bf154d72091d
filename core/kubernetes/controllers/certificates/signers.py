"""The rules by which each built-in signer validates a CertificateSigningRequest (CSR).

Upstream: `pkg/controller/certificates/signer/signer.go` and `pkg/apis/certificates/helpers.go`.
"""

from collections.abc import Callable, Collection

from core.kubernetes.controllers.certificates.requests import Subject
from core.lib.kube.requests import NODE, NODES
from core.lib.kube.wellknown import API_CLIENT, KUBELET_CLIENT, KUBELET_SERVING, LEGACY_SIGNER

ORGANIZATION = "subject organization is not system:nodes"
COMMON_NAME = "subject common name does not begin with system:node: "
NAMELESS = "DNS or IP subjectAltName is required"
NOT_ALLOWED = {
    # kind of subjectAltName → the message that rejects it
    "DNSName": "DNS subjectAltNames are not allowed",
    "RFC822Name": "Email subjectAltNames are not allowed",
    "IPAddress": "IP subjectAltNames are not allowed",
    "UniformResourceIdentifier": "URI subjectAltNames are not allowed",
}
USAGES = "usages did not match [{usages}]"
CLIENT_USAGE, NO_CLIENT = (
    "invalid usage for client certificate: {usage}",
    "missing required usage for client certificate: ",
)
BASE = frozenset({"digital signature", "key encipherment"})  # the second is for RSA keys only, and may be left out

Verdict = str
"""The reason why a signer rejects a request, or an empty string if it accepts it."""


def validate_api_client(subject: Subject, usages: Collection[str]) -> Verdict:
    """Return why the `kube-apiserver-client` signer rejects a CSR, or an empty string. It checks only the usages."""
    for usage in usages:
        if usage not in BASE | {"client auth"}:
            return CLIENT_USAGE.format(usage=usage)
    return "" if "client auth" in usages else NO_CLIENT + "client auth"


def validate_kubelet_client(subject: Subject, usages: Collection[str]) -> Verdict:
    """Return why a CSR is not valid for a kubelet's client certificate, or an empty string if it is valid."""
    return _validate_node(subject, usages, "client auth", allowed=())


def validate_kubelet_serving(subject: Subject, usages: Collection[str]) -> Verdict:
    """Return why a CSR is not valid for a kubelet's serving certificate, or an empty string if it is valid."""
    if subject.organizations == (NODES,) and not subject.names & {"DNSName", "IPAddress"}:
        return NAMELESS
    return _validate_node(subject, usages, "server auth", allowed=("DNSName", "IPAddress"))


def _validate_node(subject: Subject, usages: Collection[str], usage: str, allowed: Collection[str]) -> Verdict:
    if subject.organizations != (NODES,):
        return ORGANIZATION
    for kind, text in NOT_ALLOWED.items():
        if kind in subject.names and kind not in allowed:
            return text
    if not subject.common_name.startswith(NODE):
        return COMMON_NAME
    required = BASE | {usage}
    if set(usages) not in (required, required - {"key encipherment"}):
        return USAGES.format(usages=" ".join(sorted(required)))
    return ""


SIGNERS: dict[str, Callable[[Subject, Collection[str]], Verdict]] = {
    API_CLIENT: validate_api_client,
    KUBELET_CLIENT: validate_kubelet_client,
    KUBELET_SERVING: validate_kubelet_serving,
    LEGACY_SIGNER: lambda subject, usages: "",
}
