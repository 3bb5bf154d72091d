"""Kubernetes' libraries for IP addresses, CIDR ranges and URLs. They only parse text."""

import re
from dataclasses import dataclass
from ipaddress import IPv4Address, IPv6Address, ip_address
from urllib.parse import parse_qs, quote, unquote

from core.lib.apimachinery.cel.errors import EvaluationError
from core.lib.apimachinery.cel.functions import copies_first, declare, reads_first
from core.lib.apimachinery.cel.library.quantities import succeeds
from core.lib.apimachinery.cel.values import Opaque
from core.lib.apimachinery.steps import spend

BROADCAST = IPv4Address(2**32 - 1)
URL_TYPE = "kubernetes.URL"

_URL = re.compile(r"(?:([A-Za-z][A-Za-z0-9+.-]*+):)?(?://([^/?#]*))?([^?#]*)(?:\?([^#]*))?(?:#(.*))?", re.DOTALL)
_HOST = re.compile(r"(\[[^\]]*\]|[^:]*)(?::(.*))?", re.DOTALL)


@dataclass(frozen=True)
class IP(Opaque):
    """The value of `ip()`."""

    type_name = "net.IP"
    address: IPv4Address | IPv6Address


@dataclass(frozen=True)
class CIDR(Opaque):
    """The value of `cidr()`. The address keeps its host bits."""

    type_name = "net.CIDR"
    address: IPv4Address | IPv6Address
    length: int


@dataclass(frozen=True)
class URL(Opaque):
    """The value of `url()`."""

    type_name = URL_TYPE
    scheme: str
    host: str
    hostname: str
    port: str
    path: str
    query: str
    fragment: str


def _parse_ip(text: str) -> IP:
    spend(50 + len(text))
    try:
        address = ip_address(text)
    except ValueError:
        reason = f'ParseAddr("{text}"): {_address_problem(text)}'
        raise EvaluationError(f'IP Address "{text}" parse error during conversion from string: {reason}') from None
    if "%" in text:
        raise EvaluationError(f'IP address "{text}" with zone value is not allowed')
    if isinstance(address, IPv6Address) and address.ipv4_mapped:
        raise EvaluationError(f'IPv4-mapped IPv6 address "{text}" is not allowed')
    return IP(address)


def _address_problem(text: str) -> str:
    fields = text.split(".")
    if len(fields) == 1 or not re.fullmatch("[0-9.]{1,100}", text):
        return "unable to parse IP"
    if any(len(field) > 1 and field[0] == "0" for field in fields):
        return "IPv4 field has octet with leading zero"
    if any(int(field or 0) > 255 for field in fields):
        return "IPv4 field has value >255"
    return f"IPv4 address too {'long' if len(fields) > 4 else 'short'}"


def _parse_cidr(text: str) -> CIDR:
    spend(len(text))
    head, slash, length = text.rpartition("/")
    problem = "network address parse error during conversion from string: " * 2 + f'netip.ParsePrefix("{text}")'
    if not slash:
        raise EvaluationError(f"{problem}: no '/'")
    try:
        address = _parse_ip(head).address
    except EvaluationError:
        raise EvaluationError(f'{problem}: ParseAddr("{head}"): {_address_problem(head)}') from None
    if not re.fullmatch("0|[1-9][0-9]{0,9}", length):
        raise EvaluationError(f'{problem}: bad bits after slash: "{length}"')
    if int(length) > address.max_prefixlen:
        raise EvaluationError(f"{problem}: prefix length out of range")
    return CIDR(address, int(length))


def _masked(address: IPv4Address | IPv6Address, length: int) -> CIDR:
    host_bits = address.max_prefixlen - length
    return CIDR(type(address)(int(address) >> host_bits << host_bits), length)


def _contains_ip(cidr: CIDR, other: IP | CIDR | str) -> bool:
    address = (_parse_ip(other) if isinstance(other, str) else other).address
    return address.version == cidr.address.version and _masked(address, cidr.length) == _masked(
        cidr.address, cidr.length
    )


def _contains_cidr(cidr: CIDR, other: CIDR | str) -> bool:
    inner = _parse_cidr(other) if isinstance(other, str) else other
    return inner.length >= cidr.length and _contains_ip(cidr, inner)


def _is_link_local_multicast(ip: IP) -> bool:
    packed = ip.address.packed
    return packed[:3] == b"\xe0\0\0" if len(packed) == 4 else packed[0] == 0xFF and packed[1] & 0x0F == 2


def _is_global_unicast(ip: IP) -> bool:
    address = ip.address
    is_special = address.is_unspecified or address.is_loopback or address.is_multicast or address.is_link_local
    return not is_special and address != BROADCAST


def parse_url(text: str) -> URL:
    """Accept an absolute URL or an absolute path, as Go's `ParseRequestURI` does. Raises EvaluationError."""
    spend(30 + len(text))
    found = _URL.fullmatch(text)
    assert found is not None  # every part is optional
    scheme, authority, path, query, fragment = found.groups("")
    host = authority.rpartition("@")[2]
    name, port = parts.groups("") if (parts := _HOST.fullmatch(host)) else (host, "")
    problem = ""
    if re.search(r"[\x00-\x1f\x7f]", text):
        problem = "net/url: invalid control character in URL"
    elif not scheme and not text.startswith("/"):
        problem = (
            "missing protocol scheme" if text.startswith(":") else "invalid URI for request" if text else "empty url"
        )
    elif not re.fullmatch("[0-9]*", port):
        problem = f'invalid port ":{port}" after host'
    elif bad := re.search(r"[ \\^`{|}]", name):
        problem = f'invalid character "{bad[0]}" in host name'
    elif bad := re.search(r"%(?![0-9A-Fa-f]{2}).{0,2}", path):
        problem = f'invalid URL escape "{bad[0]}"'
    if problem:
        raise EvaluationError(f'URL parse error during conversion from string: parse "{text}": {problem}')
    path = path if path.startswith("/") else ""
    if re.search(r"[^\w/%!$&'()*+,;=:@.~\[\]-]", path, re.ASCII):
        path = quote(unquote(path), safe="/$&+,;=:@")
    return URL(scheme.lower(), host, name.strip("[]"), port, path, query, fragment)


def _query(url: URL) -> dict[str, list[str]]:
    spend(20 + 2 * len(url.query))
    return parse_qs(url.query, keep_blank_values=True)


declare("ip", "string -> net.IP", _parse_ip, reads_first)
declare("isIP", "string -> bool", succeeds(_parse_ip), reads_first)
declare("ip.isCanonical", "string -> bool", lambda text: str(_parse_ip(text).address) == text, copies_first, steps=30)
declare("string", "net.IP -> string", lambda ip: str(ip.address), steps=30)
declare(".family", "net.IP -> int", lambda ip: ip.address.version)
declare(".isUnspecified", "net.IP -> bool", lambda ip: ip.address.is_unspecified)
declare(".isLoopback", "net.IP -> bool", lambda ip: ip.address.is_loopback)
declare(".isLinkLocalUnicast", "net.IP -> bool", lambda ip: ip.address.is_link_local)
declare(".isLinkLocalMulticast", "net.IP -> bool", _is_link_local_multicast)
declare(".isGlobalUnicast", "net.IP -> bool", _is_global_unicast, steps=10)

declare("cidr", "string -> net.CIDR", _parse_cidr, reads_first)
declare("isCIDR", "string -> bool", succeeds(_parse_cidr), reads_first)
declare("string", "net.CIDR -> string", lambda cidr: f"{cidr.address}/{cidr.length}", steps=30)
declare(".ip", "net.CIDR -> net.IP", lambda cidr: IP(cidr.address))
declare(".prefixLength", "net.CIDR -> int", lambda cidr: cidr.length)
declare(".masked", "net.CIDR -> net.CIDR", lambda cidr: _masked(cidr.address, cidr.length), steps=10)
declare(".containsIP", "net.CIDR, net.IP -> bool; net.CIDR, string -> bool", _contains_ip, steps=20)
declare(".containsCIDR", "net.CIDR, net.CIDR -> bool; net.CIDR, string -> bool", _contains_cidr, steps=20)

declare("url", f"string -> {URL_TYPE}", parse_url, reads_first)
declare("isURL", "string -> bool", succeeds(parse_url))
declare(".getScheme", f"{URL_TYPE} -> string", lambda url: url.scheme)
declare(".getHost", f"{URL_TYPE} -> string", lambda url: url.host)
declare(".getHostname", f"{URL_TYPE} -> string", lambda url: url.hostname)
declare(".getPort", f"{URL_TYPE} -> string", lambda url: url.port)
declare(".getEscapedPath", f"{URL_TYPE} -> string", lambda url: url.path)
declare(".getQuery", f"{URL_TYPE} -> map(string, list(string))", _query)
