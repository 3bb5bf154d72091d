"""What each signer refuses, in the words of the real ones."""

from ipaddress import ip_address

import pytest
from cryptography import x509

from core.kubernetes.controllers.certificates.requests import parse_csr
from core.kubernetes.controllers.certificates.signers import SIGNERS
from core.lib.kube.wellknown import API_CLIENT, KUBELET_CLIENT, KUBELET_SERVING, LEGACY_SIGNER
from tests.support.kubernetes.controllers.certificates.requests import pem

pytestmark = pytest.mark.quick

NODE, IP, DNS = ("system:node:w", "system:nodes"), [x509.IPAddress(ip_address("10.0.0.1"))], [x509.DNSName("w")]
CLIENT, SERVER = ("digital signature", "client auth"), ("digital signature", "key encipherment", "server auth")

ROWS = {
    "a person": (API_CLIENT, ("alice", "devs"), (), CLIENT, ""),
    "a person's server": (API_CLIENT, ("alice",), (), SERVER, "invalid usage for client certificate: server auth"),
    "a person, for nothing": (
        API_CLIENT,
        ("alice",),
        (),
        ("digital signature",),
        "missing required usage for client certificate: client auth",
    ),
    "a kubelet": (KUBELET_CLIENT, NODE, (), CLIENT, ""),
    "a kubelet without its group": (
        KUBELET_CLIENT,
        NODE[:1],
        (),
        CLIENT,
        "subject organization is not system:nodes",
    ),
    "a kubelet with an address": (KUBELET_CLIENT, NODE, IP, CLIENT, "IP subjectAltNames are not allowed"),
    "a kubelet with a person's name": (
        KUBELET_CLIENT,
        ("alice", "system:nodes"),
        (),
        CLIENT,
        "subject common name does not begin with system:node: ",
    ),
    "a kubelet that serves": (KUBELET_SERVING, NODE, IP + DNS, SERVER, ""),
    "a kubelet that serves nowhere": (KUBELET_SERVING, NODE, (), SERVER, "DNS or IP subjectAltName is required"),
    "a kubelet that serves as a client": (
        KUBELET_SERVING,
        NODE,
        DNS,
        CLIENT,
        "usages did not match [digital signature key encipherment server auth]",
    ),
    "anything, as it was once": (LEGACY_SIGNER, ("x",), DNS, ("any",), ""),
}


@pytest.mark.parametrize(("signer", "subject", "names", "usages", "refusal"), ROWS.values(), ids=ROWS)
def test_signer(signer, subject, names, usages, refusal):
    assert SIGNERS[signer](parse_csr(pem(*subject, names=names)), usages) == refusal
