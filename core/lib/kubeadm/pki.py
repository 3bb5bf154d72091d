"""Issue, parse and verify X.509 certificates in PEM. Times are virtual, in seconds since the Unix epoch.

The same arguments give the same bytes: keys are derived, and signatures follow RFC 6979. Keys are ECDSA P-256, as with
kubeadm's `encryptionAlgorithm: ECDSA-P256`, because an RSA key takes a thousand times as long to make. Errors have the
messages of Go's `crypto/tls` and `crypto/x509`.
"""

import hashlib
import ipaddress
import re
from dataclasses import dataclass, field
from typing import Any, Literal, NamedTuple

from core.lib.kube.times import DAY, timestamp
from core.lib.kubeadm import keys

YEAR = 365 * DAY
BAD_KEY = "tls: failed to parse private key"
BAD_REQUEST_SIGNATURE = "unable to verify certificate request signature"
BACKDATE = 300  # seconds, for clocks that are behind
SHORT_LIFETIME = 8 * 3600  # seconds; a certificate with a shorter lifetime does not end earlier for being backdated
UNKNOWN_AUTHORITY = "x509: certificate signed by unknown authority"

Usage = Literal["server", "client"]
CERTIFICATE_BLOCK = re.compile(r"-----BEGIN CERTIFICATE-----[A-Za-z0-9+/=\s]*-----END CERTIFICATE-----")
KEY_BLOCK = re.compile(r"-----BEGIN (?:EC )?PRIVATE KEY-----[A-Za-z0-9+/=\s]{1,600}-----END (?:EC )?PRIVATE KEY-----")
CHAIN_MAX = 4  # intermediate certificates that a peer may send
PEM_MAX = 1 << 14  # characters of a file that are searched for certificates and keys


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
    """A parsed certificate. `issuer` is the issuer's common name, and `x509` is the library's own object."""

    profile: Profile
    issuer: str
    not_before: float
    not_after: float
    is_ca: bool
    der: bytes
    public_key: bytes  # in DER
    x509: Any = field(compare=False)


def new_authority(name: str, seed: str, now: float) -> Pair:
    """Return a self-signed certificate authority that is valid for ten years."""
    key = derive_key(f"{seed} {name}")
    return Pair(keys.certify(Profile(name, hosts=(name,)), key, now, 10 * YEAR, None, key), keys.key_pem(key))


def issue(authority: Pair, profile: Profile, now: float, lifetime: float = YEAR, salt: str = "") -> Pair:
    """Return a new key, which depends on `salt` too, and a certificate for it. Raises PkiError."""
    issuer = check_pair(*authority)
    key = derive_key(f"{authority.key} {profile} {now} {salt}")
    return Pair(keys.certify(profile, key, now, lifetime, issuer, parse_key(authority.key)), keys.key_pem(key))


def derive_key(seed: str) -> keys.Key:
    """Return the private key that follows from `seed`."""
    return keys.p256_key(1 + int.from_bytes(hashlib.sha256(seed.encode()).digest()[:31]))


def serial_number(key: keys.Key) -> int:
    """Return the serial number of the certificate for a key."""
    return 1 + (int.from_bytes(hashlib.sha256(keys.public_pem(key).encode()).digest()[:8]) >> 2)


def parse(pem: str) -> Certificate:
    """Return the first certificate in a file. Raises PkiError."""
    return parse_all(pem)[0]


def parse_all(pem: str) -> list[Certificate]:
    """Return the certificates in a file, at least one. Raises PkiError."""
    blocks = CERTIFICATE_BLOCK.findall(pem[:PEM_MAX])
    if not blocks:
        raise PkiError("tls: failed to find any PEM data in certificate input")
    return [keys.load_certificate(block) for block in blocks]


def parse_key(pem: str) -> keys.Key:
    """Return the first private key in a file. Raises PkiError."""
    if "PRIVATE KEY-----" not in pem:
        is_certificate = "CERTIFICATE-----" in pem
        problem = "found a certificate rather than a key in the PEM for the private key"
        raise PkiError(f"tls: {problem if is_certificate else 'failed to find any PEM data in key input'}")
    block = KEY_BLOCK.search(pem[:PEM_MAX])
    return keys.load_key(block[0] if block else "")


def check_pair(certificate: str, key: str) -> Certificate:
    """Return the certificate if `key` is its private key, as `tls.X509KeyPair` checks. Raises PkiError."""
    if "PRIVATE KEY-----" in certificate and "CERTIFICATE-----" not in certificate:
        raise PkiError(
            "tls: failed to find certificate PEM data in certificate input, but did find a private key;"
            " PEM inputs may have been switched"
        )
    parsed = parse(certificate)
    if _public_key_of(key) != parsed.public_key:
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
    return next((each for each in authorities if each.is_ca and keys.is_signed_by(certificate, each)), None)


def check_dates(certificate: Certificate, now: float) -> None:
    """Raise PkiError if a certificate has expired or is not yet valid."""
    prefix = f"x509: certificate has expired or is not yet valid: current time {timestamp(now)}"
    if now < certificate.not_before:
        raise PkiError(f"{prefix} is before {timestamp(certificate.not_before)}")
    if now > certificate.not_after:
        raise PkiError(f"{prefix} is after {timestamp(certificate.not_after)}")


def public_key_hash(certificate: Certificate) -> str:
    """Return the value for `--discovery-token-ca-cert-hash`."""
    return f"sha256:{hashlib.sha256(certificate.public_key).hexdigest()}"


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


def _public_key_of(pem: str) -> bytes:
    """Accept a key of any algorithm."""
    try:
        return bytes(keys.public_der(parse_key(pem)))
    except PkiError as error:
        try:
            return bytes(keys.public_half(pem[:PEM_MAX]))
        except keys.MALFORMED:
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
