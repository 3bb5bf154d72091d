"""Writes the fragments that carry a text. `static/js/links/fragment.js` reads them, with the same limits. Pure."""

import zlib
from base64 import urlsafe_b64encode

VERSION = 1
DATA_MAX = 32 << 10  # characters after compression, or bytes of plain manifests
TEXT_MAX = 256 << 10  # bytes


def cluster_fragment(text: str) -> str:
    """Return the fragment of a cluster description, or an empty string if it is too large for a link."""
    content = text.encode(errors="replace")
    if len(content) > TEXT_MAX:
        return ""
    data = _encoded(zlib.compress(content, 9))
    return f"cluster={VERSION}.{data}" if len(data) <= DATA_MAX else ""


def manifests_fragment(text: str) -> str:
    """Return the fragment of plain manifests, or an empty string if they are too large for a link."""
    content = text.encode(errors="replace")
    return f"manifests={_encoded(content)}" if len(content) <= DATA_MAX else ""


def _encoded(content: bytes) -> str:
    return urlsafe_b64encode(content).decode().rstrip("=")
