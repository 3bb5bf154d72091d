"""Reads the subject and the state of a CertificateSigningRequest (CSR).

Upstream: `pkg/controller/certificates/certificate_controller_utils.go` and `pkg/apis/certificates/v1/helpers.go`.
"""

import base64
from functools import lru_cache
from typing import NamedTuple

from cryptography import x509
from cryptography.x509.oid import NameOID

from core.lib.kube.objects import Obj, condition

RESOURCE = "certificatesigningrequests.certificates.k8s.io"


class Subject(NamedTuple):
    """The identity that a CSR requests. `names` holds the types of its subject alternative names, such as `DNSName`."""

    common_name: str
    organizations: tuple[str, ...]
    names: frozenset[str]


@lru_cache(maxsize=256)
def parse_csr(pem: str) -> Subject:
    """Return the subject of a PEM certificate request. Raises ValueError if the request cannot be parsed."""
    csr = x509.load_pem_x509_csr(pem.encode())
    subject = csr.subject
    common, groups = (
        tuple(str(part.value) for part in subject.get_attributes_for_oid(kind))
        for kind in (NameOID.COMMON_NAME, NameOID.ORGANIZATION_NAME)
    )
    try:
        names = csr.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
    except x509.ExtensionNotFound:
        names = x509.SubjectAlternativeName([])
    return Subject(common[0] if common else "", groups, frozenset(type(name).__name__ for name in names))


def pem_of(request: Obj) -> str:
    """Return the PEM text in the CSR's `spec.request`."""
    return base64.b64decode(request["spec"]["request"]).decode("ascii", "replace")


def is_decided(request: Obj) -> bool:
    """Return whether the CSR has been approved or denied."""
    return any(condition(request, kind) for kind in ("Approved", "Denied"))


def is_issued(request: Obj) -> bool:
    """Return whether the CSR has a certificate in its status."""
    return bool((request.get("status") or {}).get("certificate"))
