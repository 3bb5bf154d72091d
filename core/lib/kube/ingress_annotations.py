"""The annotations of ingress-nginx that the simulated controller reads, and their valid values.

Names are given without the prefix `nginx.ingress.kubernetes.io/`.
"""

import re
from collections.abc import Callable
from ipaddress import IPv4Network, IPv6Network, ip_network

from core.lib.kube.objects import Obj, annotations_of

PREFIX = "nginx.ingress.kubernetes.io/"
TRUE, FALSE = ("1", "t", "T", "true", "True", "TRUE"), ("0", "f", "F", "false", "False", "FALSE")
UNITS = {"k": 1 << 10, "m": 1 << 20, "g": 1 << 30}
VALUE_MAX = 4096

Check = Callable[[str], object]


def parse_ranges(text: str) -> list[IPv4Network | IPv6Network]:
    """Return the networks of a comma-separated list, or none if one is malformed."""
    try:
        return [ip_network(each.strip(), strict=False) for each in text.split(",")]
    except ValueError:
        return []


def parse_size(text: str) -> int:
    """Return the bytes of a valid size such as `8m`."""
    return int(text.lower().rstrip("bkmg")) * UNITS.get(text[-1].lower(), 1)


def _matching(pattern: str) -> Check:
    return re.compile(pattern, re.ASCII).fullmatch


BOOLEAN, NUMBER, TEXT = _matching("|".join(TRUE + FALSE)), _matching(r"\d{1,10}"), _matching(r"[^\r\n]+")
TOKEN, URL = _matching(r"[\w./-]+"), _matching(r"https?://[!-~]+")

CHECKS: dict[str, Check] = {
    "rewrite-target": TEXT,
    "use-regex": BOOLEAN,
    "upstream-vhost": TEXT,
    "x-forwarded-prefix": TEXT,
    "proxy-body-size": _matching(r"\d{1,15}[bBkKmMgG]?"),
    "ssl-redirect": BOOLEAN,
    "force-ssl-redirect": BOOLEAN,
    "app-root": _matching(r"/[!-~]*"),
    "permanent-redirect": URL,
    "permanent-redirect-code": _matching(r"30[12378]"),
    "temporal-redirect": URL,
    "canary": BOOLEAN,
    "canary-weight": NUMBER,
    "canary-weight-total": NUMBER,
    "canary-by-header": TOKEN,
    "canary-by-header-value": TEXT,
    "canary-by-header-pattern": TEXT,
    "canary-by-cookie": TOKEN,
    "affinity": _matching("cookie"),
    "session-cookie-name": TOKEN,
    "session-cookie-max-age": NUMBER,
    "auth-type": _matching("basic|digest"),
    "auth-secret": TOKEN,
    "auth-secret-type": _matching("auth-file|auth-map"),
    "auth-realm": TEXT,
    "auth-url": URL,
    "auth-signin": URL,
    "auth-response-headers": TEXT,
    "satisfy": _matching("all|any"),
    "allowlist-source-range": parse_ranges,
    "whitelist-source-range": parse_ranges,
    "denylist-source-range": parse_ranges,
    "enable-cors": BOOLEAN,
    "cors-allow-origin": TEXT,
    "cors-allow-methods": TEXT,
    "cors-allow-headers": TEXT,
    "cors-allow-credentials": BOOLEAN,
    "cors-expose-headers": TEXT,
    "cors-max-age": NUMBER,
}
GLOBAL = ("proxy-body-size", "ssl-redirect", "force-ssl-redirect", "whitelist-source-range", "denylist-source-range")
"""The controller's ConfigMap can set the defaults of these."""


def given(ingress: Obj) -> dict[str, str]:
    """Return an Ingress's annotations for ingress-nginx that have a value."""
    annotations = annotations_of(ingress).items()
    return {name[len(PREFIX) :]: text.strip() for name, text in annotations if name.startswith(PREFIX) and text.strip()}


def is_valid(name: str, value: str) -> bool:
    """Return whether the controller reads an annotation and accepts its value."""
    return name in CHECKS and len(value) <= VALUE_MAX and bool(CHECKS[name](value))


def invalid_names(ingress: Obj) -> list[str]:
    """Return the annotations that the controller would read if their values were valid."""
    return [name for name, value in given(ingress).items() if name in CHECKS and not is_valid(name, value)]


def is_canary(ingress: Obj) -> bool:
    """Return whether an Ingress only offers another backend for the paths of a main one."""
    return annotations_of(ingress).get(f"{PREFIX}canary") in TRUE
