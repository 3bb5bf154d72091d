"""Finds the paths that an nginx passes on to another server. Pure."""

import re
from collections.abc import Iterator

from core.linux.programs.servers.nginx.syntax import parse, walk

LITERAL = re.compile(r"\^?(/[\w./~-]*?)(\.[*+].*|[^\w./~-].*)?")


def proxied_paths(text: str) -> Iterator[str]:
    """Yield a path for each `location` with a `proxy_pass`, if the text is a configuration of nginx."""
    for directive in walk(parse(text, "nginx.conf")) if "proxy_pass" in text else ():
        is_proxy = any(each.name == "proxy_pass" for each in directive.block or ())
        pattern = "".join(directive.args[-1:]).removeprefix("=")
        if directive.name == "location" and is_proxy and pattern.startswith(("/", "^/")):
            yield example_of(pattern)


def example_of(pattern: str) -> str:
    """Return a path that a prefix or a regular expression matches, such as `/api/` for `/api(/|$)(.*)`."""
    found = LITERAL.fullmatch(pattern)
    if found is None:
        return "/"
    start, rest = found[1], found[2] or ""
    return f"{start}/" if rest.startswith("(/") and not start.endswith("/") else start
