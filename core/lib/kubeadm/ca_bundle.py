"""Decides whether the API server trusts a server in a Pod, by the `caBundle` of a webhook or an APIService."""

import base64

from core.lib.kubeadm import pki

NOT_PEM = "unable to load root certificates: unable to parse bytes as PEM block"
NOT_VERIFIED = "tls: failed to verify certificate: {why}"


def trust_error(ca_bundle: str, certificate: str, host: str, now: float) -> str:
    """Return the error of the TLS handshake, or an empty string.

    ca_bundle     base64, as in the object. If it is empty, only public authorities are trusted, and no Pod has one.
    certificate   the server's chain in PEM. A simulated server that has loaded none matches every valid bundle.
    """
    if is_malformed(ca_bundle):
        return NOT_PEM
    if not certificate:
        return "" if ca_bundle else NOT_VERIFIED.format(why=pki.UNKNOWN_AUTHORITY)
    try:
        # A certificate from the user's own machine starts in client time, which is ahead of the cluster's.
        start = max(each.not_before for each in pki.parse_all(certificate))
        pki.verify(certificate, _decode(ca_bundle), max(now, start), "server", host)
    except pki.PkiError as error:
        return NOT_VERIFIED.format(why=error)
    return ""


def is_malformed(ca_bundle: str) -> bool:
    """Return whether a bundle is set but holds no certificate."""
    try:
        return bool(ca_bundle) and not pki.parse_all(_decode(ca_bundle))
    except ValueError:
        return True


def _decode(ca_bundle: str) -> str:
    return base64.b64decode(ca_bundle).decode("ascii", "replace")
