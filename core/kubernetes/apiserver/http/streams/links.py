"""Rewrites the links in an HTML page, so that they stay behind the proxy.

Reference: apimachinery `pkg/util/proxy/transport.go`.
"""

import re
from collections.abc import Callable

TAG_MAX = 4096  # bytes
TAG = re.compile(rb"<[a-zA-Z][^<>]{0,%d}>" % TAG_MAX)
ATTRIBUTE = re.compile(rb"""\s(?P<name>[-\w]++)\s*+=\s*+(?P<quote>["'])?(?P<url>(?(quote)[^"']*+|[^\s>]*+))""")
URL_ATTRIBUTES = frozenset(
    {b"action", b"background", b"cite", b"data", b"formaction", b"href", b"longdesc", b"manifest", b"poster", b"src"}
)


class LinkRewriter:
    """Passes each URL of a page through `relocate`. The page can arrive in pieces."""

    def __init__(self, relocate: Callable[[bytes], bytes]) -> None:
        self._relocate = relocate
        self.pending = b""  # the start of a tag; send it when the page ends

    def feed(self, piece: bytes) -> bytes:
        """Return the rewritten text up to the last complete tag."""
        text = self.pending + piece
        start = text.rfind(b"<", -TAG_MAX)
        end = start if start > text.rfind(b">") else len(text)
        self.pending = text[end:]
        return TAG.sub(lambda tag: ATTRIBUTE.sub(self._rewrite, tag[0]), text[:end])

    def _rewrite(self, attribute: re.Match[bytes]) -> bytes:
        if attribute["name"].lower() not in URL_ATTRIBUTES:
            return attribute[0]
        return attribute[0].removesuffix(attribute["url"]) + self._relocate(attribute["url"])
