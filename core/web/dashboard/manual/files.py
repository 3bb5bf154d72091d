"""The files of the manual, by their addresses below /manual/.

A file's name is its path in a checkout, such as `docs/kits.md`. A request is looked up in these tables, and never
becomes a path itself.
"""

from functools import cache
from pathlib import Path

from core.lib.instance.paths import RESOURCES

README = "README.md"
CONTENT_TYPES = {
    ".png": "image/png",
    ".gif": "image/gif",
    ".webp": "image/webp",
    ".svg": "image/svg+xml",
    ".yaml": "text/plain; charset=utf-8",  # so that a browser displays it
}


def path_of(name: str) -> Path:
    """Return where the file is, in a checkout or in an installed wheel."""
    return RESOURCES / name


def address_of(name: str) -> str:
    """Return the address of a page, such as `kits/` for `docs/kits.md`, or of a picture or an example."""
    address = name.removeprefix("docs/")
    if name.endswith(".md"):
        return address.removesuffix(".md").removesuffix("/index").lower() + "/"
    return address


@cache
def page_names() -> dict[str, str]:
    """Map the address of each page to its name. A folder's `index.md` has the address of the folder."""
    names = [*_names_in_docs(".md"), README, "CHANGELOG.md"]
    return {address_of(name): name for name in names}


@cache
def attachment_names() -> dict[str, str]:
    """Map the address of each picture and example to its name."""
    return {address_of(name): name for suffix in CONTENT_TYPES for name in _names_in_docs(suffix)}


def is_served(name: str) -> bool:
    """Return whether the manual has this file. It has no source code."""
    address = address_of(name)
    return name in (page_names().get(address), attachment_names().get(address))


def _names_in_docs(suffix: str) -> list[str]:
    return sorted(path.relative_to(RESOURCES).as_posix() for path in path_of("docs").rglob(f"*{suffix}"))
