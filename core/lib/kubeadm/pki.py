"""Issue, parse and verify X.509 certificates in PEM. Times are virtual, in seconds since the Unix epoch.

The same arguments give the same bytes: keys are derived, and signatures follow RFC 6979. Keys are ECDSA P-256, as with
kubeadm's `encryptionAlgorithm: ECDSA-P256`, because an RSA key takes a thousand times as long to make. Errors have the
messages of Go's `crypto/tls` and `crypto/x509`.
"""

import datetime
import hashlib
import ipaddress
import re
from dataclasses import dataclass
from functools import lru_cache
from typing import Literal, NamedTuple

from cryptography import x509
from cryptography.exceptions import InvalidSignature, UnsupportedAlgorithm
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.asymmetric.types import PublicKeyTypes
from cryptography.hazmat.primitives.serialization import (
    Encoding,
    NoEncryption,
    PrivateFormat,
    PublicFormat,
    load_pem_private_key,
)
from cryptography.x509.oid import ExtendedKeyUsageOID, NameOID

from core.lib.kube.times import DAY, timestamp

YEAR = 365 * DAY
BACKDATE = 300  # seconds, for clocks that are behind
UNKNOWN_AUTHORITY = "x509: certificate signed by unknown authority"

Usage = Literal["server", "client"]
USAGES: dict[Usage, x509.ObjectIdentifier] = {
    "server": ExtendedKeyUsageOID.SERVER_AUTH,
    "client": ExtendedKeyUsageOID.CLIENT_AUTH,
}
CERTIFICATE_BLOCK = re.compile(r"-----BEGIN CERTIFICATE-----[A-Za-z0-9+/=\s]*-----END CERTIFICATE-----")
KEY_BLOCK = re.compile(r"-----BEGIN (?:EC )?PRIVATE KEY-----[A-Za-z0-9+/=\s]{1,600}-----END (?:EC )?PRIVATE KEY-----")
CHAIN_MAX = 4  # intermediate certificates that a peer may send
PEM_MAX = 1 << 14  # characters of a file that are searched for certificates and keys
MALFORMED = (
    ValueError,
    TypeError,
    UnsupportedAlgorithm,
    x509.DuplicateExtension,
    x509.InvalidVersion,
    x509.UnsupportedGeneralNameType,
)


class PkiError(ValueError):
    """A certificate or key cannot be used. The message is what a Go program logs."""


class Pair(NamedTuple):
    """A certificate and its private key, in PEM."""

    certificate: str
    key: str


@dataclass(frozen=True, slots=True)
class Profile:
    """Whom a certificate identifies and what it may be used for. `hosts` are DNS names and IP addresses."""

    common_name: str
    organizations: tuple[str, ...] = ()
    usages: tuple[Usage, ...] = ()
    hosts: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Certificate:
    """A parsed certificate. `issuer` is the issuer's common name."""

    profile: Profile
    issuer: str
    not_before: float
    not_after: float
    is_ca: bool
    x509: x509.Certificate


def new_authority(name: str, seed: str, now: float) -> Pair:
    """Return a self-signed certificate authority that is valid for ten years."""
    key = derive_key(f"{seed} {name}")
    profile = Profile(name, hosts=(name,))
    builder = _builder(profile, key, now, 10 * YEAR, is_ca=True).issuer_name(_subject(profile))
    builder = builder.add_extension(x509.SubjectKeyIdentifier.from_public_key(key.public_key()), critical=False)
    return _sign(builder, profile, key, key)


def issue(authority: Pair, profile: Profile, now: float, lifetime: float = YEAR, salt: str = "") -> Pair:
    """Return a new key, which depends on `salt` too, and a certificate for it. Raises PkiError."""
    check_pair(*authority)
    signer = parse_key(authority.key)
    key = derive_key(f"{authority.key} {profile} {now} {salt}")
    builder = _builder(profile, key, now, lifetime, is_ca=False).issuer_name(parse(authority.certificate).x509.subject)
    builder = builder.add_extension(x509.AuthorityKeyIdentifier.from_issuer_public_key(signer.public_key()), False)
    return _sign(builder, profile, key, signer)


def derive_key(seed: str) -> ec.EllipticCurvePrivateKey:
    """Return the private key that follows from `seed`."""
    return ec.derive_private_key(1 + int.from_bytes(hashlib.sha256(seed.encode()).digest()[:31]), ec.SECP256R1())


def key_pem(key: ec.EllipticCurvePrivateKey) -> str:
    """Return a private key in PEM."""
    return key.private_bytes(Encoding.PEM, PrivateFormat.TraditionalOpenSSL, NoEncryption()).decode()


def public_pem(key: ec.EllipticCurvePrivateKey) -> str:
    """Return the public half of a key in PEM."""
    return key.public_key().public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo).decode()


def parse(pem: str) -> Certificate:
    """Return the first certificate in a file. Raises PkiError."""
    return parse_all(pem)[0]


def parse_all(pem: str) -> list[Certificate]:
    """Return the certificates in a file, at least one. Raises PkiError."""
    blocks = CERTIFICATE_BLOCK.findall(pem[:PEM_MAX])
    if not blocks:
        raise PkiError("tls: failed to find any PEM data in certificate input")
    return [_parse_block(block) for block in blocks]


def parse_key(pem: str) -> ec.EllipticCurvePrivateKey:
    """Return the first private key in a file. Raises PkiError."""
    if "PRIVATE KEY-----" not in pem:
        is_certificate = "CERTIFICATE-----" in pem
        problem = "found a certificate rather than a key in the PEM for the private key"
        raise PkiError(f"tls: {problem if is_certificate else 'failed to find any PEM data in key input'}")
    block = KEY_BLOCK.search(pem[:PEM_MAX])
    return _parse_key_block(block[0] if block else "")


def check_pair(certificate: str, key: str) -> Certificate:
    """Return the certificate if `key` is its private key, as `tls.X509KeyPair` checks. Raises PkiError."""
    if "PRIVATE KEY-----" in certificate and "CERTIFICATE-----" not in certificate:
        raise PkiError(
            "tls: failed to find certificate PEM data in certificate input, but did find a private key;"
            " PEM inputs may have been switched"
        )
    parsed = parse(certificate)
    if _public_key_of(key) != parsed.x509.public_key():
        raise PkiError("tls: private key does not match public key")
    return parsed


def verify(pem: str, authorities: str, now: float, usage: Usage | None = None, host: str = "") -> Certificate:
    """Return the certificate if a TLS peer that trusts `authorities` accepts it at `now`. Raises PkiError."""
    certificate = parse(pem)
    check_dates(certificate, now)
    if host:
        _check_host(certificate, host)
    for issuer in _chain(parse_all(pem), parse_all(authorities) if authorities else []):
        check_dates(issuer, now)
    if usage and certificate.profile.usages and usage not in certificate.profile.usages:
        raise PkiError("x509: certificate specifies an incompatible key usage")
    return certificate


def issuer_of(certificate: Certificate, authorities: list[Certificate]) -> Certificate | None:
    """Return the authority that signed a certificate, if it is one of `authorities`."""
    return next((each for each in authorities if each.is_ca and _is_signed_by(certificate.x509, each.x509)), None)


def check_dates(certificate: Certificate, now: float) -> None:
    """Raise PkiError if a certificate has expired or is not yet valid."""
    prefix = f"x509: certificate has expired or is not yet valid: current time {timestamp(now)}"
    if now < certificate.not_before:
        raise PkiError(f"{prefix} is before {timestamp(certificate.not_before)}")
    if now > certificate.not_after:
        raise PkiError(f"{prefix} is after {timestamp(certificate.not_after)}")


def public_key_hash(certificate: Certificate) -> str:
    """Return the value for `--discovery-token-ca-cert-hash`."""
    info = certificate.x509.public_key().public_bytes(Encoding.DER, PublicFormat.SubjectPublicKeyInfo)
    return f"sha256:{hashlib.sha256(info).hexdigest()}"


def is_address(host: str) -> bool:
    """Return whether `host` is an IP address rather than a DNS name."""
    try:
        ipaddress.ip_address(host)
    except ValueError:
        return False
    return True


def _chain(sent: list[Certificate], roots: list[Certificate]) -> list[Certificate]:
    """Return the path from the first certificate, through the others, to one of `roots`. Raises PkiError."""
    chain = sent[:1]
    while chain[-1] not in roots:
        intermediates = [each for each in sent[: CHAIN_MAX + 1] if each not in chain]
        if (issuer := issuer_of(chain[-1], roots + intermediates)) is None:
            raise PkiError(UNKNOWN_AUTHORITY)
        chain.append(issuer)
    return chain


def _public_key_of(pem: str) -> PublicKeyTypes:
    """Accept a key of any algorithm. It never signs anything, so the slow validation of RSA keys is skipped."""
    try:
        return parse_key(pem).public_key()
    except PkiError as error:
        try:
            return load_pem_private_key(pem[:PEM_MAX].encode(), None, unsafe_skip_rsa_key_validation=True).public_key()
        except MALFORMED:
            raise error from None


def _check_host(certificate: Certificate, host: str) -> None:
    valid = [each for each in certificate.profile.hosts if is_address(each) == is_address(host)]
    if {host.lower(), f"*.{host.lower().partition('.')[2]}"} & {each.lower() for each in valid}:
        return
    if not certificate.profile.hosts and certificate.profile.common_name == host and not is_address(host):
        raise PkiError("x509: certificate relies on legacy Common Name field, use SANs instead")
    if valid:
        raise PkiError(f"x509: certificate is valid for {', '.join(valid)}, not {host}")
    if is_address(host):
        raise PkiError(f"x509: cannot validate certificate for {host} because it doesn't contain any IP SANs")
    raise PkiError(f"x509: certificate is not valid for any names, but wanted to match {host}")


@lru_cache(maxsize=256)
def _is_signed_by(certificate: x509.Certificate, authority: x509.Certificate) -> bool:
    try:
        certificate.verify_directly_issued_by(authority)
    except (InvalidSignature, *MALFORMED):
        return False
    return True


@lru_cache(maxsize=256)
def _parse_block(block: str) -> Certificate:
    try:
        parsed = x509.load_pem_x509_certificate(block.encode())
        parsed.public_key()
        values = [extension.value for extension in parsed.extensions]
        purposes = [oid for value in values if isinstance(value, x509.ExtendedKeyUsage) for oid in value]
        names = [name for value in values if isinstance(value, x509.SubjectAlternativeName) for name in value]
        profile = Profile(
            "".join(_attributes(parsed.subject, NameOID.COMMON_NAME)[:1]),
            _attributes(parsed.subject, NameOID.ORGANIZATION_NAME),
            tuple(usage for usage, oid in USAGES.items() if oid in purposes),
            tuple(str(name.value) for name in names if isinstance(name, x509.DNSName | x509.IPAddress)),
        )
        return Certificate(
            profile,
            "".join(_attributes(parsed.issuer, NameOID.COMMON_NAME)[:1]),
            parsed.not_valid_before_utc.timestamp(),
            parsed.not_valid_after_utc.timestamp(),
            any(isinstance(value, x509.BasicConstraints) and value.ca for value in values),
            parsed,
        )
    except MALFORMED:
        raise PkiError("x509: malformed certificate") from None


@lru_cache(maxsize=256)
def _parse_key_block(block: str) -> ec.EllipticCurvePrivateKey:
    try:
        key = load_pem_private_key(block.encode(), None)
    except MALFORMED:
        key = None
    if not isinstance(key, ec.EllipticCurvePrivateKey):
        raise PkiError("tls: failed to parse private key")
    return key


def _attributes(name: x509.Name, oid: x509.ObjectIdentifier) -> tuple[str, ...]:
    return tuple(str(each.value) for each in name.get_attributes_for_oid(oid))


def _subject(profile: Profile) -> x509.Name:
    organizations = [x509.NameAttribute(NameOID.ORGANIZATION_NAME, each) for each in profile.organizations]
    return x509.Name([*organizations, x509.NameAttribute(NameOID.COMMON_NAME, profile.common_name[:64])])


def _builder(
    profile: Profile, key: ec.EllipticCurvePrivateKey, now: float, lifetime: float, *, is_ca: bool
) -> x509.CertificateBuilder:
    serial = 1 + (int.from_bytes(hashlib.sha256(public_pem(key).encode()).digest()[:8]) >> 2)
    builder = (
        x509.CertificateBuilder()
        .subject_name(_subject(profile))
        .public_key(key.public_key())
        .serial_number(serial)
        .not_valid_before(datetime.datetime.fromtimestamp(int(now) - BACKDATE, datetime.UTC))
        .not_valid_after(datetime.datetime.fromtimestamp(int(now + lifetime), datetime.UTC))
        .add_extension(x509.KeyUsage(True, False, True, False, False, is_ca, False, False, False), critical=True)
    )
    if profile.usages:
        builder = builder.add_extension(x509.ExtendedKeyUsage([USAGES[each] for each in profile.usages]), False)
    return builder.add_extension(x509.BasicConstraints(ca=is_ca, path_length=None), critical=True)


def _sign(
    builder: x509.CertificateBuilder,
    profile: Profile,
    key: ec.EllipticCurvePrivateKey,
    signer: ec.EllipticCurvePrivateKey,
) -> Pair:
    if profile.hosts:
        names = [x509.DNSName(host) for host in profile.hosts if not is_address(host)]
        addresses = [x509.IPAddress(ipaddress.ip_address(host)) for host in profile.hosts if is_address(host)]
        builder = builder.add_extension(x509.SubjectAlternativeName([*names, *addresses]), critical=False)
    signed = builder.sign(signer, hashes.SHA256(), ecdsa_deterministic=True)
    return Pair(signed.public_bytes(Encoding.PEM).decode(), key_pem(key))
