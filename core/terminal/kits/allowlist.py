"""The URLs that a learner's browser may fetch for a command: the setting `FETCH`, from `CLUSTER_VIZ_FETCH`."""

import re
from urllib.parse import unquote, urlsplit

from django.conf import settings

from core.terminal.kits.addresses import RAW_HOST, WEB

URL_MAX = 2000
GITHUB_RAW = re.compile(r"^github\.com/([^/]+/[^/]+)/raw/")  # redirects to RAW_HOST


def allowed_target(url: str) -> str | None:
    """Return the URL that the browser requests in the place of `url`, or None. It has no query and no credentials."""
    if not WEB.match(url) or len(url) > URL_MAX:
        return None
    address = GITHUB_RAW.sub(rf"{RAW_HOST}/\1/", re.split("[?#]", url.partition("://")[2])[0])
    decoded = unquote(address)
    if ".." in decoded.replace(" ", "").split("/") or "\\" in decoded or not decoded.isprintable():
        return None  # a browser would resolve it to a path outside the prefix
    for prefix, target in sorted(settings.FETCH.items(), key=lambda pair: -len(pair[0])):
        if address.startswith(start := prefix.partition("://")[2]):
            return f"{target}{address.removeprefix(start)}"
    return None


def allowed_hosts() -> set[str]:
    """Return the host names of the URLs that have a target."""
    hosts = {urlsplit(prefix).hostname or "" for prefix in settings.FETCH}
    return hosts | {"github.com"} if RAW_HOST in hosts else hosts
