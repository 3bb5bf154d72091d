"""Writes a path in a container as part of a panel's address. A name can hold any byte, and an address cannot."""

from urllib.parse import quote, unquote

ESCAPE = "~"  # instead of `%`, which the browser and the server would each decode
BYTES = "latin-1"  # the kernel's byte strings


def encoded(path: str) -> str:
    """Return an absolute path for an address. The root is empty."""
    return quote(path.rstrip("/"), encoding=BYTES).replace(ESCAPE, "%7E").replace("%", ESCAPE)


def decoded(text: str) -> str:
    """Return the absolute path in an address."""
    return "/" + unquote(text.replace(ESCAPE, "%").encode(errors="replace"), encoding=BYTES).strip("/")
