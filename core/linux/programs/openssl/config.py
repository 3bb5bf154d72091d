"""Reads OpenSSL's configuration files."""

import re

from core.lib.kubeadm.pki import PEM_MAX
from core.linux.programs.openssl.invocation import Invocation, OpensslError

Section = dict[str, str]
Config = dict[str, Section]

DEFAULT_PATH = "/etc/ssl/openssl.cnf"
DEFAULT = """\
[req]
default_bits = 2048
default_keyfile = privkey.pem
distinguished_name = req_distinguished_name
attributes = req_attributes
x509_extensions = v3_ca

[req_distinguished_name]
countryName = Country Name (2 letter code)
countryName_default = AU
stateOrProvinceName = State or Province Name (full name)
stateOrProvinceName_default = Some-State
localityName = Locality Name (eg, city)
organizationName = Organization Name (eg, company)
organizationName_default = Internet Widgits Pty Ltd
organizationalUnitName = Organizational Unit Name (eg, section)
commonName = Common Name (e.g. server FQDN or YOUR name)
emailAddress = Email Address

[req_attributes]
challengePassword = A challenge password
unstructuredName = An optional company name

[v3_req]
basicConstraints = CA:FALSE
keyUsage = nonRepudiation, digitalSignature, keyEncipherment

[v3_ca]
subjectKeyIdentifier = hash
authorityKeyIdentifier = keyid:always,issuer
basicConstraints = critical,CA:true
"""
HEADING = re.compile(r"\[([^\]]*)\]")


def load(call: Invocation, path: str) -> Config:
    """Return the sections of a file, or of the default configuration. Raises OpensslError."""
    path = path or DEFAULT_PATH
    text = call.read(path) if path != DEFAULT_PATH or call.system.kind_of(path) else DEFAULT
    if len(text) > PEM_MAX:
        call.system.not_simulated(f"a configuration file of more than {PEM_MAX >> 10} KiB")
    config: Config = {"default": {}}
    section = config["default"]
    for number, whole in enumerate(text.split("\n"), 1):
        line = whole.partition("#")[0].strip(" \t\r")
        name, equals, value = line.partition("=")
        if heading := HEADING.fullmatch(line):
            section = config.setdefault(heading[1].strip(), {})
        elif "$" in value or line.startswith("."):
            call.system.not_simulated(f"the variable or directive on line {number} of {path}")
        elif equals:
            section[name.strip()] = value.strip(" \t\"'")
        elif line:
            raise OpensslError(f'{call.name}: Error on line {number} of config file "{path}"')
    return config


def extension_section(config: Config, name: str) -> Section:
    """Return the extensions in a section, or none if there is no name. Raises OpensslError."""
    if name and name not in config:
        raise OpensslError(f"Error checking extension section {name}")
    return dict(config.get(name, {}))
