"""`openssl x509`: prints a certificate, or signs a request."""

from collections.abc import Callable

from cryptography import x509
from cryptography.hazmat.primitives.serialization import Encoding

from core.linux.kernel.encoding import from_bytes, from_text
from core.linux.programs.openssl import certificate_text as text
from core.linux.programs.openssl import config, extensions, keys, signing
from core.linux.programs.openssl.invocation import Invocation, OpensslError, as_lines

FIELDS: dict[str, Callable[[x509.Certificate], list[str]]] = {
    "text": text.full_text,
    **text.COMMON_FIELDS,
    "issuer": lambda each: [f"issuer={text.name(each.issuer)}"],
    "startdate": lambda each: [f"notBefore={text.date(each.not_valid_before_utc.timestamp())}"],
    "enddate": lambda each: [f"notAfter={text.date(each.not_valid_after_utc.timestamp())}"],
    "dates": lambda each: FIELDS["startdate"](each) + FIELDS["enddate"](each),
    "serial": lambda each: [f"serial={text.number_bytes(each.serial_number).hex().upper()}"],
}


def x509_command(call: Invocation) -> int:
    """Return 1 if the certificate expires within `-checkend`."""
    options = call.options
    if "req" in options:
        certificate = _sign(call)
    else:
        certificate = signing.load_certificate(
            call, options.get("in"), "certificate", is_der=call.is_der("inform")
        ).x509
        if any(each in options for each in ("CA", "key", "signkey", "extfile", "set_serial")):
            call.system.not_simulated("signing a certificate again")
    printed = describe(call, certificate)
    if "checkend" not in options:
        call.write(printed + encode(call, certificate))
        return 0
    expires = certificate.not_valid_after_utc.timestamp() < call.system.time() + call.number(options.get("checkend"))
    call.write(printed + ("Certificate will expire\n" if expires else "Certificate will not expire\n"))
    return int(expires)


def describe(call: Invocation, certificate: x509.Certificate) -> str:
    """Return the fields that the options select, in their order."""
    lines = []
    for option in dict(call.options.given):
        if option in FIELDS:
            lines += FIELDS[option](certificate)
        elif option == "ext":
            if not (found := text.extensions(certificate, call.options.get("ext").split(","))):
                call.system.print("No extensions in certificate", 2)
            lines += found
        elif option == "fingerprint":
            label = signing.hash_name(call, "SHA1")
            digest = certificate.fingerprint(signing.HASHES[label.lower()])
            lines.append(f"{label} Fingerprint={digest.hex(':').upper()}")
    return as_lines(lines)


def encode(call: Invocation, signed: text.Signed) -> str:
    """Return a certificate or a request in the format of `-outform`, or nothing with `-noout`."""
    encoding = Encoding.DER if call.is_der("outform") else Encoding.PEM
    return "" if "noout" in call.options else from_bytes(signed.public_bytes(encoding))


def _sign(call: Invocation) -> x509.Certificate:
    options = call.options
    request = signing.load_request(call, "certificate request input")
    if not request.is_signature_valid:
        raise OpensslError("Certificate request self-signature did not match the contents")
    call.system.print(from_text(f"Certificate request self-signature ok\nsubject={text.name(request.subject)}"), 2)
    added = []
    if "extfile" in options:
        sections = config.load(call, options.get("extfile"))
        name = options.get("extensions") or sections["default"].get("extensions", "default")
        added = extensions.parse(call, config.extension_section(sections, name), sections)
    elif "extensions" in options:
        call.system.print("Warning: ignoring -extensions option without -extfile", 2)
    path = options.get("signkey") or options.get("key")
    return signing.issue(call, request, added, keys.load(call, path) if path else None)
