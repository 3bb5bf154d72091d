"""The new addresses of pages and headings that have moved, from `redirects.toml`.

The server redirects a page. A browser does not send the fragment of a URL, so the page's script redirects a heading.
"""

import tomllib
from functools import cache
from pathlib import Path
from typing import Any


def moved_pages() -> dict[str, str]:
    """Map the old address of each page to its new one."""
    return dict(_tables()["pages"])


def moved_sections(address: str) -> dict[str, str]:
    """Map each old anchor that can arrive at this page to its new address."""
    return dict(_tables()["sections"].get(address, {}))


@cache
def _tables() -> dict[str, Any]:
    return tomllib.loads(Path(__file__).with_suffix(".toml").read_text(encoding="utf-8"))
