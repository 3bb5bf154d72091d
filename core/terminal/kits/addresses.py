"""Reduces the spellings of a URL or a Git remote to one, so that they can be compared. Pure."""

import re
from collections.abc import Iterator
from urllib.parse import unquote

WEB = re.compile(r"https?://", re.IGNORECASE)
ADDRESS = re.compile(r"(?:git::)?(?:[A-Za-z+]+://)?(?:[^/@]*@)?([^/:?#]*(?::\d+(?![^/]))?)[/:]?([^?#]*)")
RAW_HOST = "raw.githubusercontent.com"
FORGES = ("github.com", "gitlab.com", "bitbucket.org", "codeberg.org", RAW_HOST)
RAW_FILE = re.compile(r"(.+?)/(?:-/)?raw/(?:refs/heads/|refs/tags/|branch/|tag/)?(.+)")
DEFAULT_REFS = ("", "main", "master", "HEAD")
ADDRESS_MAX = 4096  # characters that are compared, because a lookup tries every prefix
REF_NAMES_MAX = 3  # a branch can have slashes in its name


def address_of(url: str) -> str:
    """Return `host/path`, without scheme, user, query and final slash. `git@host:path` has the same address."""
    found = ADDRESS.match(url.strip()[:ADDRESS_MAX])
    assert found is not None  # every part is optional
    return "/".join([found[1].lower(), *filter(None, unquote(found[2]).split("/"))])


def remote_of(url: str) -> str:
    """Return the address of a Git remote. Hosting services ignore its case and a final `.git`."""
    return address_of(url).lower().removesuffix(".git").removeprefix("www.")


def raw_file_readings(url: str) -> Iterator[tuple[str, str, str]]:
    """Yield each remote, branch and path that the URL of a repository's raw file can stand for."""
    address = re.sub(rf"^{re.escape(RAW_HOST)}/([^/]+/[^/]+)/", r"github.com/\1/raw/", address_of(url))
    if url.endswith("?raw=true"):
        address = address.replace("/blob/", "/raw/", 1)
    if found := RAW_FILE.fullmatch(address):
        names = found[2].split("/")
        for count in range(1, min(len(names), REF_NAMES_MAX + 1)):
            yield remote_of(found[1]), "/".join(names[:count]), "/".join(names[count:])


def directory_readings(url: str) -> Iterator[tuple[str, str, str]]:
    """Yield each remote, branch and directory that a remote target of Kustomize can stand for."""
    ref = re.search(r"[?&](?:ref|version)=([^&]*)", url)
    names = address_of(url).split("/")
    for count in range(2, min(len(names), 8) + 1):
        yield remote_of("/".join(names[:count])), ref[1] if ref else "", "/".join(names[count:])
