"""A dashboard in the room view has the instructor's login, but the whole room reads it. It gets an assistant's rights.

Its address has the parameter `projected`. Its requests name that address as their referrer, and its socket repeats the
parameter (static/js/socket.js). The parameter only removes rights, so it needs no signature.
"""

import re
from dataclasses import replace

from core.web.common.access.visitor import Visitor

PARAMETER = re.compile(r"(?:^|[?&])projected=1(?:&|$)")


def as_projected(visitor: Visitor, *addresses: str) -> Visitor:
    """Return the visitor of a request with these addresses or query strings."""
    return replace(visitor, is_projected=True) if any(map(PARAMETER.search, addresses)) else visitor
