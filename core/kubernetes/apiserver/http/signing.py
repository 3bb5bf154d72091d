"""Signs CertificateSigningRequests, as kube-controller-manager does with its `--cluster-signing-key-file`.

A certificate's times are those of the wall clock, whatever a cluster's own time is: TLS libraries judge them. Reference:
kubernetes `pkg/controller/certificates/authority/policies.go`, PermissiveSigningPolicy.
"""

import datetime
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

from cryptography import x509
from cryptography.exceptions import InvalidSignature, UnsupportedAlgorithm
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.serialization import Encoding
from cryptography.x509.oid import ExtendedKeyUsageOID

from core.kubernetes.apiserver.access.clientcertificates import MADE_FOR, made_for
from core.kubernetes.apiserver.http.certificates import FOLDER, authority_in, authority_pem
from core.lib.kubeadm.pki import BACKDATE, BAD_REQUEST_SIGNATURE, SHORT_LIFETIME

KEY_USAGES = {
    # as requests name them → as certificates do
    "signing": "digital_signature",
    "digital signature": "digital_signature",
    "content commitment": "content_commitment",
    "key encipherment": "key_encipherment",
    "key agreement": "key_agreement",
    "data encipherment": "data_encipherment",
    "cert sign": "key_cert_sign",
    "crl sign": "crl_sign",
    "encipher only": "encipher_only",
    "decipher only": "decipher_only",
}
EXTENDED_USAGES = {
    "any": ExtendedKeyUsageOID.ANY_EXTENDED_KEY_USAGE,
    "server auth": ExtendedKeyUsageOID.SERVER_AUTH,
    "client auth": ExtendedKeyUsageOID.CLIENT_AUTH,
    "code signing": ExtendedKeyUsageOID.CODE_SIGNING,
    "email protection": ExtendedKeyUsageOID.EMAIL_PROTECTION,
    "s/mime": ExtendedKeyUsageOID.EMAIL_PROTECTION,
    "timestamping": ExtendedKeyUsageOID.TIME_STAMPING,
    "ocsp signing": ExtendedKeyUsageOID.OCSP_SIGNING,
}


@dataclass(frozen=True)
class ClusterAuthority:
    """The authority in `data_dir`, signing for one cluster. `wall` is the wall clock, in seconds since the Unix epoch."""

    data_dir: Path
    cluster_id: int
    wall: Callable[[], float]

    @cached_property
    def pem(self) -> str:
        """The CA certificate in PEM. It is cached, because loading it is slow."""
        return authority_pem(self.data_dir).decode()

    def sign(self, request: str, usages: Sequence[str], seconds: int) -> str:
        """A certificate in PEM for a request in PEM, for its key, subject and subjectAltNames. Raises ValueError."""
        asked = x509.load_pem_x509_csr(request.encode())
        try:
            if not asked.is_signature_valid:
                raise InvalidSignature
        except InvalidSignature, UnsupportedAlgorithm:
            raise ValueError(BAD_REQUEST_SIGNATURE) from None
        issuer, key = authority_in(self.data_dir / FOLDER)
        now = datetime.datetime.fromtimestamp(self.wall(), datetime.UTC)
        end = now + datetime.timedelta(seconds=seconds if seconds < SHORT_LIFETIME else seconds - BACKDATE)
        builder = (
            x509.CertificateBuilder()
            .subject_name(asked.subject)
            .issuer_name(issuer.subject)
            .public_key(asked.public_key())
            .serial_number(x509.random_serial_number())
            .not_valid_before(now - datetime.timedelta(seconds=BACKDATE))
            .not_valid_after(min(end, issuer.not_valid_after_utc))
            .add_extension(x509.BasicConstraints(ca=False, path_length=None), critical=True)
            .add_extension(x509.AuthorityKeyIdentifier.from_issuer_public_key(key.public_key()), critical=False)
            .add_extension(
                x509.UnrecognizedExtension(x509.ObjectIdentifier(MADE_FOR), made_for(self.cluster_id)), False
            )
        )
        for extension, is_critical in _usages(usages):
            builder = builder.add_extension(extension, critical=is_critical)
        try:
            names = asked.extensions.get_extension_for_class(x509.SubjectAlternativeName)
        except x509.ExtensionNotFound:
            pass
        else:
            builder = builder.add_extension(names.value, critical=names.critical)
        return builder.sign(key, hashes.SHA256()).public_bytes(Encoding.PEM).decode()


def _usages(usages: Sequence[str]) -> list[tuple[x509.ExtensionType, bool]]:
    """Return the KeyUsage and ExtendedKeyUsage extensions that the usages need, each with its `critical` flag."""
    flags = dict.fromkeys(KEY_USAGES.values(), False) | {
        KEY_USAGES[usage]: True for usage in usages if usage in KEY_USAGES
    }
    purposes = dict.fromkeys(EXTENDED_USAGES[usage] for usage in usages if usage in EXTENDED_USAGES)
    found: list[tuple[x509.ExtensionType, bool]] = []
    if any(flags.values()):
        found.append((x509.KeyUsage(**flags), True))
    if purposes:
        found.append((x509.ExtendedKeyUsage(purposes), False))
    return found
