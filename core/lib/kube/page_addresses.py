"""The addresses that the Browser pane accepts: URLs with an optional scheme, as in a browser's address bar."""

import re
from typing import NamedTuple
from urllib.parse import quote, urljoin, urlsplit

from core.lib.kube.origins import DEFAULT_PORTS, Origin

ADDRESS_MAX = 2000  # characters
HOST = re.compile(r"[a-z0-9_]([a-z0-9_.-]{0,251}[a-z0-9])?")
SCHEME = re.compile(r"[a-z][a-z0-9+.-]*://", re.IGNORECASE)
KEPT_IN_TARGET = "!$%&'()*+,/:;=?@[]~"


class PageAddress(NamedTuple):
    """`given_port` is 0 unless the address names a port. `target` is the path with its query."""

    scheme: str
    host: str
    given_port: int = 0
    target: str = "/"

    @property
    def port(self) -> int:
        """The port that a browser connects to."""
        return self.given_port or DEFAULT_PORTS[self.scheme]

    @property
    def origin(self) -> Origin:
        """The address without its target."""
        return Origin(self.scheme, self.host, self.port)

    @property
    def url(self) -> str:
        """The whole address."""
        return f"{self.origin}{self.target}"

    @property
    def short(self) -> str:
        """The address as an address bar shows it."""
        return self.url.removeprefix("http://").removesuffix("/" if self.target == "/" else "")

    def joined(self, reference: str) -> PageAddress | None:
        """Return where a link or a redirect leads, or None if the pane cannot load that."""
        try:
            url = urljoin(self.url, reference.strip())
        except ValueError:
            return None
        return parse_address(url) if SCHEME.match(url) else None


def parse_address(text: str) -> PageAddress | None:
    """Return None unless the text is an HTTP or HTTPS address without credentials."""
    text = text.strip()
    if len(text) > ADDRESS_MAX or not text.isprintable():
        return None
    try:
        parts = urlsplit(text if SCHEME.match(text) else f"http://{text}")
        host, port = (parts.hostname or "").removesuffix("."), parts.port
    except ValueError:
        return None
    if parts.scheme not in DEFAULT_PORTS or not HOST.fullmatch(host) or port == 0 or "@" in parts.netloc:
        return None
    target = (parts.path or "/") + (f"?{parts.query}" if parts.query else "")
    return PageAddress(parts.scheme, host, port or 0, quote(target, safe=KEPT_IN_TARGET))
