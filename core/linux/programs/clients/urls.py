"""URLs, request headers and certificate checks for the HTTP clients."""

import base64
import re
from collections.abc import Callable, Iterable
from contextlib import suppress
from typing import NamedTuple
from urllib.parse import urljoin

from core.lib.kube.failed_calls import Cause
from core.lib.kube.stops import DETAIL_MAX, Stop
from core.lib.kube.typed_requests import TOKEN_FILE, TypedRequest, certificates_in
from core.lib.kubeadm import pki
from core.linux.kernel.calls import System
from core.linux.kernel.encoding import from_bytes, to_bytes
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.interfaces import Certificate
from core.linux.programs.clients.connecting import port_number
from core.linux.programs.http import Headers, Request, Response

PORTS = {"http": 80, "https": 443}
REDIRECTS = (301, 302, 303, 307, 308)
FORM = "application/x-www-form-urlencoded"
URL = re.compile(r"(?:([A-Za-z][A-Za-z0-9+.-]{0,15})://)?([^/?#]*)([^#]*)(?:#.*)?", re.DOTALL)
UNTRUSTED, SELF_SIGNED, WRONG_NAME, EXPIRED = "untrusted", "self-signed", "wrong name", "expired"
STOPS = {
    UNTRUSTED: Stop.UNTRUSTED_ISSUER,
    SELF_SIGNED: Stop.SELF_SIGNED,
    WRONG_NAME: Stop.WRONG_HOST_NAME,
    EXPIRED: Stop.EXPIRED_CERTIFICATE,
}


class Url(NamedTuple):
    """`authority` is the host and port as they were written. `port` is 0 if it is not valid."""

    scheme: str
    authority: str
    host: str
    port: int
    target: str
    credentials: str
    written: str = ""

    @classmethod
    def parse(cls, text: str) -> Url:
        """Split a URL. One without a scheme is HTTP."""
        found = URL.fullmatch(text)
        assert found is not None  # every part is optional
        scheme = (found[1] or "http").lower()
        credentials, _, authority = found[2].rpartition("@")
        host, _, port = authority.partition(":")
        number = (port_number(port) or 0 if port.isdecimal() else 0) if port else PORTS.get(scheme, 0)
        return cls(scheme, authority, host, number, "/" * (not found[3].startswith("/")) + found[3], credentials, text)

    def __str__(self) -> str:
        return f"{self.scheme}://{self.authority}{self.target}"

    @property
    def server_name(self) -> str | None:
        """The name for TLS, or None for plain HTTP."""
        return self.host if self.scheme == "https" else None

    @property
    def host_header(self) -> str:
        """The host, with the port unless it is the usual one."""
        return self.host if self.port == PORTS.get(self.scheme) else f"{self.host}:{self.port}"

    @property
    def file_name(self) -> str:
        """The last segment of the path."""
        return self.target.partition("?")[0].rpartition("/")[2]

    def redirect(self, response: Response) -> Url | None:
        """Return where a response redirects to, or None."""
        if response.status in REDIRECTS and (location := response.header("Location")):
            with suppress(ValueError):
                return Url.parse(urljoin(str(self), location))
        return None


def basic_authorization(credentials: str) -> tuple[str, str]:
    """Return the header for `user:password`."""
    return "Authorization", f"Basic {from_bytes(base64.b64encode(to_bytes(credentials)))}"


def merge_headers(defaults: Headers, lines: Iterable[str]) -> list[tuple[str, str]]:
    """Add the user's `Name: value` lines. Each replaces the default of that name, and an empty value removes it."""
    given = [(name, value.strip(" \t")) for name, colon, value in (line.partition(":") for line in lines) if colon]
    names = {name.lower() for name, _ in given}
    merged = [*(each for each in defaults if each[0].lower() not in names), *(each for each in given if each[1])]
    return sorted(merged, key=lambda each: each[0].lower() != "host")


def head_lines(response: Response) -> list[str]:
    """Return the status line and the header lines."""
    return [response.line, *(f"{name}: {value}" for name, value in response.headers)]


def note_request(
    system: System, url: Url, request: Request, *, ca_file: str | None, follows: bool = True, address: str = ""
) -> None:
    """Describe a typed request before its lookup. `ca_file` is None if the client accepts any certificate."""
    if not system.is_typed:
        return
    is_tls = url.server_name is not None
    noted = TypedRequest(url.host, url.port, address, is_tls=is_tls, follows_redirects=follows)
    if is_tls and ca_file is not None:
        noted = noted._replace(verifies=True, trusted=certificates_in(system.peek(ca_file)) if ca_file else "")
    token = system.peek(TOKEN_FILE).strip() if request.header("Authorization") else ""
    system.note_request(noted.with_message(request.encode(), token))


def verify(system: System, certificate: Certificate, host: str, trusted: str) -> str:
    """Return why a client that trusts the PEM text `trusted` rejects a certificate, or nothing."""
    problem = rejection(certificate, host, trusted, system.time)
    if trusted and not (certificate.is_public or certificate.chain or certificate.issuers):
        system.once(lambda: system.write_notice("the certificate of this server is not verified"), "notice")
    if problem:
        names = ", ".join(_names_in(certificate))[:DETAIL_MAX] if problem == WRONG_NAME else ""
        system.report_failure(Cause.BAD_CERTIFICATE, host.lower(), stop=STOPS[problem], detail=names)
    return problem


def _names_in(certificate: Certificate) -> Iterable[str]:
    """Return the host names of a certificate whose chain is valid."""
    if not certificate.chain:
        return certificate.names
    profile = pki.parse(certificate.chain).profile
    return profile.hosts or [profile.common_name]


def rejection(certificate: Certificate, host: str, trusted: str, now: Callable[[], float]) -> str:
    """Return the same as `verify`, and report nothing."""
    if certificate.is_public:
        return ""
    issuers = filter(None, (issuer.replace("\r", "").strip(" \n") for issuer in certificate.issuers))
    trusts_issuer = any(issuer in trusted.replace("\r", "") for issuer in issuers)
    if certificate.chain:
        if trusts_issuer and certificate.is_self_signed:  # the CA of a Pod and that of a node stand for one CA
            trusted = "\n".join([trusted, *certificate.issuers])
        return _verify_chain(certificate.chain, host, trusted, now())
    if trusted and not certificate.issuers:
        return ""
    if certificate.has_expired:
        return EXPIRED
    if not trusts_issuer:
        return SELF_SIGNED if certificate.is_self_signed else UNTRUSTED
    return "" if host.lower().removesuffix(".") in map(str.lower, certificate.names) else WRONG_NAME


def _verify_chain(chain: str, host: str, trusted: str, now: float) -> str:
    """Unlike Go, OpenSSL accepts the common name of a certificate that has no other names."""
    try:
        leaf = pki.parse(chain)
    except pki.PkiError:
        return UNTRUSTED
    now = max(now, leaf.not_before)  # the workstation's clock can differ from the cluster's
    if _is_rejected(chain, trusted, min(now, leaf.not_after)):
        return SELF_SIGNED if leaf.x509.issuer == leaf.x509.subject else UNTRUSTED
    if now > leaf.not_after:
        return EXPIRED
    if not leaf.profile.hosts and leaf.profile.common_name == host:
        return ""
    return WRONG_NAME if _is_rejected(chain, trusted, now, host) else ""


def _is_rejected(chain: str, trusted: str, now: float, host: str = "") -> bool:
    try:
        pki.verify(chain, trusted, now, "server", host)
    except pki.PkiError:
        return True
    return False


def read_input(system: System, path: str) -> str | None:
    """Return the content of a file, or of standard input for `-`. Return None if it cannot be read."""
    try:
        return system.read_all() if path == "-" else system.read_file(path)
    except SystemCallError:
        return None
