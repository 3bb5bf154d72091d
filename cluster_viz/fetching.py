"""Reads `CLUSTER_VIZ_FETCH`: the URL prefixes that a learner's browser may fetch for a command in the terminal."""

import re

from core.lib.instance.environment import refuse

RAW_FILES = "https://raw.githubusercontent.com/"
EXAMPLES = f"{RAW_FILES}kubernetes/website/main/content/en/examples/"
DEFAULT = f"{RAW_FILES},https://k8s.io/examples/={EXAMPLES},https://kubernetes.io/examples/={EXAMPLES}"
PREFIX = re.compile(r"https?://[a-z0-9.-]+(:\d+)?/[\w./~%@+-]*", re.ASCII)


def parse_allowlist(text: str) -> dict[str, str]:
    """Return the target of each prefix. An item is `PREFIX`, `PREFIX=TARGET` or `default`. Raises SystemExit."""
    allowed: dict[str, str] = {}
    for item in text.replace(",", " ").split():
        if item == "default":
            allowed |= parse_allowlist(DEFAULT)
            continue
        urls = [url.removesuffix("/") + "/" for url in item.split("=", 1)]
        if not all(map(PREFIX.fullmatch, urls)):
            raise refuse(f"CLUSTER_VIZ_FETCH: {item!r} must be a URL prefix such as {RAW_FILES}, or PREFIX=TARGET")
        allowed[urls[0]] = urls[-1]
    return allowed
