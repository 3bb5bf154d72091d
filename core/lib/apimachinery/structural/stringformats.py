"""The values of `format` that Kubernetes checks for strings. It ignores all others. Every check takes linear time.

Reference: kube-openapi `pkg/validation/strfmt`.
"""

import ipaddress
import re
from collections.abc import Callable
from datetime import date

from core.lib.apimachinery import formats
from core.lib.kube.go.duration import is_duration

Check = Callable[[str], object]

UUID = "[0-9a-f]{{8}}-?[0-9a-f]{{4}}-?{version}[0-9a-f]{{3}}-?{variant}[0-9a-f]{{3}}-?[0-9a-f]{{12}}"
DATE = re.compile(r"([0-9]{4})-([0-9]{2})-([0-9]{2})")
TIME = re.compile(r"([01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9](.[0-9]+)?(z|[+-][0-9]{2}:[0-9]{2})")
DURATION_PART = re.compile(r"[0-9]\s*+([A-Za-zµ]+)")
UNITS = ("ns", "us", "µs", "ms", "s", "m", "h", "hr", "d", "w", "wk")
UNIT_PREFIXES = ("nano", "micro", "milli", "sec", "min", "hour", "day", "week")
HOST_LABEL = re.compile(r"[^\W_](([^\W_]|-){0,61}[^\W_])?")
CARD = re.compile(
    r"4\d{12}(\d{3})?|5[1-5]\d{14}|6(011|5\d\d)\d{12}|3[47]\d{13}|3(0[0-5]|[68]\d)\d{11}|(2131|1800|35\d{3})\d{11}"
)
ADDRESS = r"[^\s@<>()\[\],;:\"\\.]++(\.[^\s@<>()\[\],;:\"\\.]++)*+"
COLOR = r"\s*(0|[1-9][0-9]?|1[0-9][0-9]|2[0-4][0-9]|25[0-5])\s*"
IP_MAX = 64


def _matches(pattern: str) -> Check:
    return re.compile(pattern, re.IGNORECASE | re.ASCII).fullmatch


def _date(text: str) -> bool:
    found = DATE.fullmatch(text)
    if found is None:
        return False
    try:
        date(int(found[1]) or 4, int(found[2]), int(found[3]))  # Go has a year 0, which is a leap year
    except ValueError:
        return False
    return True


def _date_time(text: str) -> bool:
    day, _, time = text.lower().partition("t")
    return _date(day) and TIME.fullmatch(time) is not None


def _duration(text: str) -> bool:
    units = (found[1].lower() for found in DURATION_PART.finditer(text))
    return is_duration(text) or any(unit in UNITS or unit.startswith(UNIT_PREFIXES) for unit in units)


def _hostname(text: str) -> bool:
    labels = text.split(".")
    if len(text.encode()) > 255 or not all(map(HOST_LABEL.fullmatch, labels)):
        return False
    if len(labels) == 1:
        return "-" not in text[2:]  # as in Kubernetes, which rejects "my-host"
    return labels[-1].isalpha() and len(labels[-1]) > 1


def _ip_bits(text: str) -> int:
    """Return the length of an IP address in bits, or 0. IPv4 addresses may have leading zeros."""
    if len(text) > IP_MAX or "%" in text:
        return 0
    try:
        return ipaddress.ip_address(text if ":" in text else re.sub(r"\b0+(?=[0-9])", "", text)).max_prefixlen
    except ValueError:
        return 0


def _cidr(text: str) -> bool:
    address, _, length = text.partition("/")
    bits = _ip_bits(address)
    return bool(bits and re.fullmatch("[0-9]{1,3}", length) and int(length) <= bits)


def _isbn10(text: str) -> bool:
    digits = re.sub(r"[\s-]+", "", text)
    if not re.fullmatch("[0-9]{9}[0-9X]", digits):
        return False
    return sum(place * "0123456789X".index(digit) for place, digit in enumerate(digits, 1)) % 11 == 0


def _isbn13(text: str) -> bool:
    digits = re.sub(r"[\s-]+", "", text)
    if not re.fullmatch("[0-9]{13}", digits):
        return False
    return sum(int(digit) * (3 if place % 2 else 1) for place, digit in enumerate(digits)) % 10 == 0


def _credit_card(text: str) -> bool:
    digits = re.sub("[^0-9]+", "", text)
    if not CARD.fullmatch(digits):
        return False
    return sum(sum(divmod(int(digit) * (1 + place % 2), 10)) for place, digit in enumerate(digits[::-1])) % 10 == 0


CHECKS: dict[str, Check] = {
    "bsonobjectid": _matches("[0-9a-f]{24}"),
    "byte": _matches("([a-z0-9+/]{4})*+([a-z0-9+/]{2}==|[a-z0-9+/]{3}=)?(?<=.)"),
    "cidr": _cidr,
    "creditcard": _credit_card,
    "date": _date,
    "datetime": _date_time,
    "duration": _duration,
    "email": _matches(rf"\s*+{ADDRESS}@{ADDRESS}\s*+|[^<>@]*+<{ADDRESS}@{ADDRESS}>\s*+"),
    "hexcolor": _matches("#?([0-9a-f]{3}|[0-9a-f]{6})"),
    "hostname": _hostname,
    "ipv4": lambda text: "." in text and _ip_bits(text),
    "ipv6": lambda text: ":" in text and _ip_bits(text),
    "isbn": lambda text: _isbn10(text) or _isbn13(text),
    "isbn10": _isbn10,
    "isbn13": _isbn13,
    "k8slongname": lambda text: not formats.dns_subdomain(text),
    "k8sshortname": lambda text: not formats.dns_label(text),
    "mac": _matches(
        r"[0-9a-f]{2}([:-])[0-9a-f]{2}((\1[0-9a-f]{2}){4}|(\1[0-9a-f]{2}){6}|(\1[0-9a-f]{2}){18})"
        r"|[0-9a-f]{4}((\.[0-9a-f]{4}){2,3}|(\.[0-9a-f]{4}){9})"
    ),
    "password": lambda text: True,
    "rgbcolor": _matches(rf"rgb\({COLOR},{COLOR},{COLOR}\)"),
    "ssn": _matches("[0-9]{3}[- ][0-9]{2}[- ][0-9]{4}"),
    "uri": _matches(r"\*|([a-z][a-z0-9+.-]*+:(?!//[^/?]* )|/)[^\x00-\x1f\x7f]*+"),
    "uuid": _matches(UUID.format(version="[0-9a-f]", variant="[0-9a-f]")),
    "uuid3": _matches(UUID.format(version="3", variant="[0-9a-f]")),
    "uuid4": _matches(UUID.format(version="4", variant="[89ab]")),
    "uuid5": _matches(UUID.format(version="5", variant="[89ab]")),
}


def check_of(name: str) -> Check | None:
    """Return the check for a format, whose result is true for a valid string. Hyphens in the name do not count."""
    return CHECKS.get(name.replace("-", ""))
