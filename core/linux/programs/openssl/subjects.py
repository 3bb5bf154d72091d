"""The subject of a new request: from `-subj`, from the configuration, or from prompts."""

import re

from cryptography import x509
from cryptography.x509.oid import NameOID

from core.linux.kernel.encoding import to_text
from core.linux.programs.openssl.config import Config, Section
from core.linux.programs.openssl.invocation import Invocation, OpensslError

ATTRIBUTES = {
    name: oid
    for names, oid in (
        ("C countryName", NameOID.COUNTRY_NAME),
        ("ST stateOrProvinceName", NameOID.STATE_OR_PROVINCE_NAME),
        ("L localityName", NameOID.LOCALITY_NAME),
        ("O organizationName", NameOID.ORGANIZATION_NAME),
        ("OU organizationalUnitName", NameOID.ORGANIZATIONAL_UNIT_NAME),
        ("CN commonName", NameOID.COMMON_NAME),
        ("DC domainComponent", NameOID.DOMAIN_COMPONENT),
        ("UID userId", NameOID.USER_ID),
        ("SN surname", NameOID.SURNAME),
        ("GN givenName", NameOID.GIVEN_NAME),
        ("street streetAddress", NameOID.STREET_ADDRESS),
        ("emailAddress", NameOID.EMAIL_ADDRESS),
        ("serialNumber", NameOID.SERIAL_NUMBER),
        ("postalCode", NameOID.POSTAL_CODE),
        ("title", NameOID.TITLE),
    )
    for name in names.split()
}
PART = re.compile(r"/((?:\\.|[^/\\])+)")
BAD_FORMAT = (
    "req: subject name is expected to be in the format /type0=value0/type1=value1/type2=... where characters may be "
    "escaped by \\. This name is not in that format: '{subject}'"
)
INSTRUCTIONS = "Enter the fields of the subject. Enter keeps the default, and '.' leaves a field out.\n-----"


def subject_of(call: Invocation, config: Config) -> x509.Name:
    """Raises OpensslError."""
    fields = _parse(call.options.get("subj")) if "subj" in call.options else _configured(call, config)
    call.system.work(len(fields))
    attributes = []
    for name, value in fields:
        if name not in ATTRIBUTES:
            call.system.print(f'req warning: Skipping unknown subject name attribute "{name}"', 2)
        elif not value:
            call.system.print(f'req warning: No value provided for subject name attribute "{name}", skipped', 2)
        else:
            try:
                attributes.append(x509.NameAttribute(ATTRIBUTES[name], to_text(value)))
            except ValueError:
                raise OpensslError(f'req: Error adding subject name attribute "/{name}={value}"') from None
    return x509.Name(attributes)


def _parse(subject: str) -> list[tuple[str, str]]:
    if not subject.startswith("/"):
        raise OpensslError(BAD_FORMAT.format(subject=subject))
    fields = []
    for part in PART.findall(subject):
        name, equals, value = part.partition("=")
        if not equals:
            raise OpensslError(f"req: Missing '=' after RDN type string '{name}' in subject name string")
        fields.append((name, re.sub(r"\\(.)", r"\1", value)))
    return fields


def _configured(call: Invocation, config: Config) -> list[tuple[str, str]]:
    settings = config.get("req", {})
    fields = config.get(settings.get("distinguished_name", ""), {})
    if settings.get("prompt") != "no":
        if "batch" not in call.options:
            call.system.print(INSTRUCTIONS, 2)
        fields = _prompt(call, fields)
        if "x509" not in call.options and _prompt(call, config.get(settings.get("attributes", ""), {})):
            call.system.not_simulated("a challenge password or company name in a request")
    if not fields:
        raise OpensslError("Error: No objects specified in config file\nError making certificate request")
    return [(name.rpartition(".")[2], value) for name, value in fields.items()]


def _prompt(call: Invocation, section: Section) -> Section:
    fields = {}
    for name in (each for each in section if "_" not in each):
        value = section.get(f"{name}_default", "")
        if "batch" not in call.options:
            call.system.write(f"{section[name]} [{value}]:", 2)
            if not (line := call.system.read_line()):
                raise OpensslError("Error making certificate request")
            value = line.rstrip("\r\n") or value
        if value not in ("", "."):
            fields[name] = value
    return fields
