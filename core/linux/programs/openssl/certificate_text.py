"""Formats the parts of a certificate or a request as OpenSSL 3.5 prints them."""

from collections.abc import Callable
from datetime import UTC, datetime

from cryptography import x509
from cryptography.hazmat.primitives.asymmetric import ec, ed25519, rsa
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat
from cryptography.x509.oid import ExtendedKeyUsageOID, ExtensionOID, NameOID, SignatureAlgorithmOID

from core.linux.programs.times import MONTHS

Signed = x509.Certificate | x509.CertificateSigningRequest

EXTENSIONS = {
    # OID → the name for `-ext`, and the heading
    ExtensionOID.KEY_USAGE: ("keyUsage", "X509v3 Key Usage"),
    ExtensionOID.EXTENDED_KEY_USAGE: ("extendedKeyUsage", "X509v3 Extended Key Usage"),
    ExtensionOID.BASIC_CONSTRAINTS: ("basicConstraints", "X509v3 Basic Constraints"),
    ExtensionOID.SUBJECT_KEY_IDENTIFIER: ("subjectKeyIdentifier", "X509v3 Subject Key Identifier"),
    ExtensionOID.AUTHORITY_KEY_IDENTIFIER: ("authorityKeyIdentifier", "X509v3 Authority Key Identifier"),
    ExtensionOID.SUBJECT_ALTERNATIVE_NAME: ("subjectAltName", "X509v3 Subject Alternative Name"),
}
KEY_USAGES = {
    "digital_signature": "Digital Signature",
    "content_commitment": "Non Repudiation",
    "key_encipherment": "Key Encipherment",
    "data_encipherment": "Data Encipherment",
    "key_agreement": "Key Agreement",
    "key_cert_sign": "Certificate Sign",
    "crl_sign": "CRL Sign",
}
NAMES = {
    ExtendedKeyUsageOID.SERVER_AUTH: "TLS Web Server Authentication",
    ExtendedKeyUsageOID.CLIENT_AUTH: "TLS Web Client Authentication",
    SignatureAlgorithmOID.ECDSA_WITH_SHA256: "ecdsa-with-SHA256",
    SignatureAlgorithmOID.ECDSA_WITH_SHA384: "ecdsa-with-SHA384",
    SignatureAlgorithmOID.ECDSA_WITH_SHA512: "ecdsa-with-SHA512",
    SignatureAlgorithmOID.RSA_WITH_SHA256: "sha256WithRSAEncryption",
    SignatureAlgorithmOID.RSA_WITH_SHA384: "sha384WithRSAEncryption",
    SignatureAlgorithmOID.RSA_WITH_SHA512: "sha512WithRSAEncryption",
    SignatureAlgorithmOID.ED25519: "ED25519",
    NameOID.EMAIL_ADDRESS: "emailAddress",
}
GENERAL_NAMES: dict[type, str] = {
    x509.DNSName: "DNS",
    x509.IPAddress: "IP Address",
    x509.RFC822Name: "email",
    x509.UniformResourceIdentifier: "URI",
}
COMMON_FIELDS: dict[str, Callable[[Signed], list[str]]] = {
    "pubkey": lambda each: (
        each.public_key().public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo).decode().splitlines()
    ),
    "subject": lambda each: [f"subject={name(each.subject)}"],
    "modulus": lambda each: [modulus(each.public_key())],
}
CURVES = {"secp256r1": "prime256v1", "secp384r1": "secp384r1", "secp521r1": "secp521r1"}
NOT_DECODED = "<cluster-viz does not decode this>"


def full_text(certificate: x509.Certificate) -> list[str]:
    """Return the lines of `-text`."""
    algorithm = f"Signature Algorithm: {_oid_name(certificate.signature_algorithm_oid)}"
    serial, version = certificate.serial_number, certificate.version.value
    short_serial = [f"Serial Number: {serial} ({serial:#x})"]
    listed = extensions(certificate)
    data = [
        f"Version: {version + 1} ({version:#x})",
        *(short_serial if serial < 1 << 63 else ["Serial Number:", f"    {number_bytes(serial).hex(':')}"]),
        algorithm,
        f"Issuer: {name(certificate.issuer)}",
        "Validity",
        f"    Not Before: {date(certificate.not_valid_before_utc.timestamp())}",
        f"    Not After : {date(certificate.not_valid_after_utc.timestamp())}",
        f"Subject: {name(certificate.subject)}",
        "Subject Public Key Info:",
        *_indent(_public_key(certificate)),
        *(["X509v3 extensions:", *_indent(listed)] if listed else []),
    ]
    signature = [algorithm, "Signature Value:", *_hex_block(certificate.signature, 18)]
    return ["Certificate:", *_indent(["Data:", *_indent(data), *signature])]


def request_text(request: x509.CertificateSigningRequest) -> list[str]:
    """Return the lines of `-text` for a request."""
    listed = extensions(request)
    data = [
        "Version: 1 (0x0)",
        f"Subject: {name(request.subject)}",
        "Subject Public Key Info:",
        *_indent(_public_key(request)),
        "Attributes:",
        *_indent([*([] if listed else ["(none)"]), "Requested Extensions:", *_indent(listed)]),
    ]
    algorithm = f"Signature Algorithm: {_oid_name(request.signature_algorithm_oid)}"
    signature = [algorithm, "Signature Value:", *_hex_block(request.signature, 18)]
    return ["Certificate Request:", *_indent(["Data:", *_indent(data), *signature])]


def modulus(key: object) -> str:
    """Return the line of `-modulus` for a public key."""
    if isinstance(key, rsa.RSAPublicKey):
        return f"Modulus={key.public_numbers().n:X}"
    return "Modulus=No modulus for this public key type"


def extensions(certificate: Signed, wanted: list[str] | None = None) -> list[str]:
    """Return two lines for each extension, or for those whose names are `wanted`."""
    lines = []
    for extension in certificate.extensions:
        short, heading = EXTENSIONS.get(extension.oid, (extension.oid.dotted_string,) * 2)
        if wanted is None or short in wanted:
            lines += [f"{heading}: {'critical' if extension.critical else ''}", f"    {_value(extension.value)}"]
    return lines


def name(distinguished: x509.Name) -> str:
    """Return `O=system:nodes, CN=system:node:worker-1`."""
    return ", ".join(f"{NAMES.get(each.oid, each.rfc4514_attribute_name)}={each.value!s}" for each in distinguished)


def date(seconds: float) -> str:
    """Return `Dec  6 09:48:26 2026 GMT`."""
    moment = datetime.fromtimestamp(seconds, UTC)
    return f"{MONTHS[moment.month - 1][:3]} {moment.day:2} {moment:%H:%M:%S} {moment.year} GMT"


def number_bytes(number: int) -> bytes:
    """Return the magnitude of a number, most significant byte first."""
    return abs(number).to_bytes((number.bit_length() + 7) // 8 or 1)


def _value(value: x509.ExtensionType) -> str:
    match value:
        case x509.KeyUsage():
            return ", ".join(label for field, label in KEY_USAGES.items() if getattr(value, field))
        case x509.ExtendedKeyUsage():
            return ", ".join(map(_oid_name, value))
        case x509.BasicConstraints(ca=is_ca, path_length=length):
            return f"CA:{str(is_ca).upper()}{'' if length is None else f', pathlen:{length}'}"
        case x509.SubjectKeyIdentifier() | x509.AuthorityKeyIdentifier():
            return (value.key_identifier or b"").hex(":").upper()
        case x509.SubjectAlternativeName():
            return ", ".join(map(_general_name, value))
    return NOT_DECODED


def _general_name(general: x509.GeneralName) -> str:
    if type(general) not in GENERAL_NAMES:
        return NOT_DECODED
    text = str(general.value)
    if isinstance(general, x509.IPAddress) and general.value.version == 6:
        text = ":".join(group.lstrip("0") or "0" for group in general.value.exploded.upper().split(":"))
    return f"{GENERAL_NAMES[type(general)]}:{text}"


def _public_key(certificate: Signed) -> list[str]:
    key = certificate.public_key()
    if isinstance(key, rsa.RSAPublicKey):
        numbers = key.public_numbers()
        modulus = _hex_block(numbers.n.to_bytes(key.key_size // 8 + 1), 15)
        lines = [f"Public-Key: ({key.key_size} bit)", "Modulus:", *modulus, f"Exponent: {numbers.e} ({numbers.e:#x})"]
        return ["Public Key Algorithm: rsaEncryption", *_indent(lines)]
    if isinstance(key, ec.EllipticCurvePublicKey) and key.curve.name in CURVES:
        point = _hex_block(key.public_bytes(Encoding.X962, PublicFormat.UncompressedPoint), 15)
        curve = [f"ASN1 OID: {CURVES[key.curve.name]}", f"NIST CURVE: P-{key.key_size}"]
        lines = [f"Public-Key: ({key.key_size} bit)", "pub:", *point, *curve]
        return ["Public Key Algorithm: id-ecPublicKey", *_indent(lines)]
    if isinstance(key, ed25519.Ed25519PublicKey):
        lines = ["ED25519 Public-Key:", "pub:", *_hex_block(key.public_bytes_raw(), 15)]
        return ["Public Key Algorithm: ED25519", *_indent(lines)]
    return [NOT_DECODED]


def _oid_name(oid: x509.ObjectIdentifier) -> str:
    return NAMES.get(oid, oid.dotted_string)


def _hex_block(data: bytes, bytes_per_line: int) -> list[str]:
    text, width = data.hex(":"), 3 * bytes_per_line
    return _indent([text[start : start + width] for start in range(0, len(text), width)])


def _indent(lines: list[str]) -> list[str]:
    return [f"    {line}" for line in lines]
