"""Writes the fragment that carries a text. `static/js/links/fragment.js` reads it, with the same limits. Pure.

zlib ends its data with a checksum, by which the reader refuses a truncated or altered link.
"""

import zlib
from base64 import urlsafe_b64encode

VERSION = 1
DATA_MAX = 32 << 10  # characters after compression
TEXT_MAX = 256 << 10  # bytes


def cluster_fragment(text: str) -> str:
    """Return the fragment of a cluster description, or an empty string if it is too large for a link."""
    content = text.encode(errors="replace")
    if len(content) > TEXT_MAX:
        return ""
    data = urlsafe_b64encode(zlib.compress(content, 9)).decode().rstrip("=")
    return f"cluster={VERSION}.{data}" if len(data) <= DATA_MAX else ""
