"""Turns lines such as `subjectAltName = DNS:a, IP:10.0.0.1` into X.509 extensions."""

from collections.abc import Callable
from ipaddress import ip_address

from cryptography import x509
from cryptography.x509.oid import ExtendedKeyUsageOID

from core.linux.programs.openssl.config import Config, Section
from core.linux.programs.openssl.invocation import Invocation, OpensslError

Extension = x509.Extension[x509.ExtensionType]
Items = list[tuple[str, str]]

KEY_USAGES = (
    # in the order of their bits
    *("digitalSignature", "nonRepudiation", "keyEncipherment", "dataEncipherment", "keyAgreement"),
    *("keyCertSign", "cRLSign", "encipherOnly", "decipherOnly"),
)
PURPOSES = {
    "serverAuth": ExtendedKeyUsageOID.SERVER_AUTH,
    "clientAuth": ExtendedKeyUsageOID.CLIENT_AUTH,
    "codeSigning": ExtendedKeyUsageOID.CODE_SIGNING,
    "emailProtection": ExtendedKeyUsageOID.EMAIL_PROTECTION,
    "timeStamping": ExtendedKeyUsageOID.TIME_STAMPING,
    "OCSPSigning": ExtendedKeyUsageOID.OCSP_SIGNING,
}
GENERAL_NAMES: dict[str, Callable[[str], x509.GeneralName]] = {
    "DNS": x509.DNSName,
    "IP": lambda text: x509.IPAddress(ip_address(text)),
    "email": x509.RFC822Name,
    "URI": x509.UniformResourceIdentifier,
}
IDENTIFIERS = ("subjectKeyIdentifier", "authorityKeyIdentifier")  # every certificate gets these
LEFT_OUT = "the extension {name} is not simulated, and was left out"


def parse(call: Invocation, section: Section, config: Config) -> list[Extension]:
    """Return the extensions of a section. A value can name another section of `config`. Raises OpensslError."""
    found = []
    for name, text in section.items():
        if name in ("nsCertType", "nsComment"):  # Go ignores these
            call.system.print(f"cluster-viz: {LEFT_OUT.format(name=name)}", 2)
        elif name in BUILDERS:
            call.system.work(text.count(","))
            try:
                found.append(_extension(name, text, config))
            except KeyError, ValueError:
                raise OpensslError(f"Error in extension: name={name}, value={text}") from None
        elif name not in IDENTIFIERS or text == "none":
            call.system.not_simulated(f"the extension {name}={text}")
    return found


def _extension(name: str, text: str, config: Config) -> Extension:
    words = [word.strip() for word in text.split(",")]
    is_critical = words[0] == "critical"
    first, *others = words[is_critical:]
    if first.startswith("@") and not others:
        items = [(key.partition(".")[0], value) for key, value in config[first[1:]].items()]
    else:
        items = [(key.strip(), value.strip()) for key, _, value in (word.partition(":") for word in (first, *others))]
    built = BUILDERS[name](items)
    return x509.Extension(built.oid, is_critical, built)


def _basic_constraints(items: Items) -> x509.BasicConstraints:
    values = dict(items)
    length = int(values["pathlen"]) if "pathlen" in values else None
    if length is not None and length >> 32:
        raise ValueError(length)
    return x509.BasicConstraints({"true": True, "false": False}[values["CA"].lower()], length)


def _key_usage(items: Items) -> x509.KeyUsage:
    bits = {KEY_USAGES.index(name) for name, _ in items}
    return x509.KeyUsage(*(bit in bits for bit in range(len(KEY_USAGES))))


BUILDERS: dict[str, Callable[[Items], x509.ExtensionType]] = {
    "basicConstraints": _basic_constraints,
    "keyUsage": _key_usage,
    "extendedKeyUsage": lambda items: x509.ExtendedKeyUsage([PURPOSES[name] for name, _ in items]),
    "subjectAltName": lambda items: x509.SubjectAlternativeName([GENERAL_NAMES[kind](name) for kind, name in items]),
}
