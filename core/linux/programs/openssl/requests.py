"""`openssl req`: creates or prints a certificate request, or creates a certificate in one step."""

from cryptography import x509

from core.linux.programs.openssl import certificate_text as text
from core.linux.programs.openssl import certificates, config, extensions, keys, signing
from core.linux.programs.openssl.invocation import Invocation, OpensslError, as_lines
from core.linux.programs.openssl.subjects import subject_of


def req(call: Invocation) -> None:
    """Write the request or the certificate, and a new key if there is no `-key`."""
    options = call.options
    sections = config.load(call, options.get("config"))
    settings = sections.get("req", {})
    if (digest := settings.get("default_md", "")) in signing.HASHES and not signing.hash_name(call, ""):
        options.given.append((digest, ""))
    is_certificate = "x509" in options or "CA" in options
    added = _extensions(call, sections, settings.get("x509_extensions" if is_certificate else "req_extensions", ""))
    key = keys.load(call, options.get("key")) if "key" in options else None
    before = ""
    if "new" in options or "newkey" in options or (is_certificate and "in" not in options):
        key = key or _new_key(call, settings)
        before = _save_key(call, key, settings)
        builder = x509.CertificateSigningRequestBuilder().subject_name(subject_of(call, sections))
        for extension in added:
            builder = builder.add_extension(extension.value, extension.critical)
        request = builder.sign(**signing.signature(call, key))
    else:
        request = signing.load_request(call, "X509 request")
        if "subj" in options or ("addext" in options and not is_certificate):
            call.system.not_simulated("changing a request")
    if is_certificate:
        certificate = signing.issue(call, request, added, key)
        call.write(before + certificates.describe(call, certificate) + certificates.encode(call, certificate))
    else:
        call.write(before + _describe(call, request) + certificates.encode(call, request))


def _extensions(call: Invocation, sections: config.Config, default: str) -> list[extensions.Extension]:
    section = config.extension_section(sections, call.options.get("extensions") or call.options.get("reqexts", default))
    for line in call.options.all("addext"):
        name, _, value = line.partition("=")
        section[name.strip()] = value
    return extensions.parse(call, section, sections)


def _new_key(call: Invocation, settings: config.Section) -> keys.PrivateKey:
    algorithm, _, parameter = call.options.get("newkey", "rsa").partition(":")
    if algorithm.isdecimal():
        algorithm, parameter = "rsa", algorithm
    return keys.generate(call, algorithm, parameter or settings.get("default_bits", ""))


def _save_key(call: Invocation, key: keys.PrivateKey, settings: config.Section) -> str:
    """Write the key to its file. If the output goes to the same file, return the key instead."""
    options = call.options
    if "key" in options and "keyout" not in options:
        return ""
    if "nodes" not in options and "noenc" not in options and settings.get("encrypt_key") != "no":
        call.system.not_simulated("a key with a passphrase (add -nodes for a key without one)")
    path = options.get("keyout") or settings.get("default_keyfile", "-")
    call.system.print("-----", 2)
    if path == options.get("out"):
        return keys.encode(key)
    call.write(keys.encode(key), path, is_private=True)
    return ""


def _describe(call: Invocation, request: signing.Request) -> str:
    if "days" in call.options:
        call.system.print("Ignoring -days without -x509; not generating a certificate", 2)
    if "verify" in call.options:
        if not request.is_signature_valid:
            raise OpensslError("Certificate request self-signature verify failure")
        call.system.print("Certificate request self-signature verify OK")
    lines = text.request_text(request) if "text" in call.options else []
    for name, field in text.COMMON_FIELDS.items():
        if name in call.options:
            lines += field(request)
    return as_lines(lines)
