"""Authenticates X.509 client certificates. The subject's common name is the user, and its organizations are the groups.

The TLS handshake checks the issuer and the validity period. One CA signs for all clusters of an instance, so each
certificate names its cluster in a custom extension. Otherwise it would be valid in all of them. Reference: apiserver
`pkg/authentication/request/x509`.
"""

from functools import lru_cache

from cryptography import x509
from cryptography.exceptions import UnsupportedAlgorithm
from cryptography.x509.oid import ExtendedKeyUsageOID, NameOID

from core.lib.kube.requests import AUTHENTICATED, User
from core.lib.kubeadm.known_keys import is_known

MADE_FOR = x509.ObjectIdentifier("2.999.1")  # below the arc for examples: nobody else gives it a meaning
TEXT = 0x0C  # ASN.1 UTF8String
SEQUENCE = b"\x30\x82"  # starts a certificate in DER
ERASED = b"\1" * 24  # replaces the end of a signature
CLIENT_USAGES = frozenset({ExtendedKeyUsageOID.CLIENT_AUTH, ExtendedKeyUsageOID.ANY_EXTENDED_KEY_USAGE})
UNREADABLE = (
    ValueError,
    UnsupportedAlgorithm,
    x509.InvalidVersion,
    x509.DuplicateExtension,
    x509.UnsupportedGeneralNameType,
)


def made_for(cluster_id: int) -> x509.UnrecognizedExtension:
    """The extension that binds a certificate to one cluster."""
    name = str(cluster_id).encode()
    return x509.UnrecognizedExtension(MADE_FOR, bytes([TEXT, len(name)]) + name)


@lru_cache(maxsize=1024)
def cluster_of(pem: str) -> int | None:
    """The cluster that a certificate was made for; None when it names none."""
    found = [each.value for each in x509.load_pem_x509_certificate(pem.encode()).extensions if each.oid == MADE_FOR]
    if not found or not isinstance(found[0], x509.UnrecognizedExtension):
        return None
    return int(found[0].value[2:])


def has_known_key(pem: str) -> bool:
    """Return whether the simulated openssl generated the key, so that anyone who sees the certificate can use it."""
    return is_known(x509.load_pem_x509_certificate(pem.encode()).public_key())


def without_signature(data: bytes) -> bytes:
    """Invalidate a certificate in DER that the API's port would accept. Return any other data as it is."""
    if not data.startswith(SEQUENCE):
        return data
    try:
        certificate = x509.load_der_x509_certificate(data)
        extensions = {each.oid: each.value for each in certificate.extensions}
        usages = extensions.get(x509.ExtendedKeyUsage.oid, CLIENT_USAGES)
        if MADE_FOR not in extensions or CLIENT_USAGES.isdisjoint(usages) or is_known(certificate.public_key()):
            return data
    except UNREADABLE:
        return data
    return data[: -len(ERASED)] + ERASED


@lru_cache(maxsize=1024)
def user_of(pem: str, cluster_id: int) -> User | None:
    """Return the user of a certificate that TLS has verified, or None if it was issued for another cluster."""
    if cluster_of(pem) != cluster_id:
        return None
    subject = x509.load_pem_x509_certificate(pem.encode()).subject
    names, groups = (
        [str(part.value) for part in subject.get_attributes_for_oid(kind)]
        for kind in (NameOID.COMMON_NAME, NameOID.ORGANIZATION_NAME)
    )
    return User(names[0], (*groups, AUTHENTICATED)) if names else None
