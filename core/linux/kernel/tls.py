"""Finds the certificate that a listening process presents."""

from collections.abc import Mapping
from typing import Any

STATE_KEY = "certificates"
"""In a server's state: `PORT NAME`, `PORT` or an empty string, for every port → a chain in PEM."""
BUILTIN_KEY = "builtin_server"
"""In a server's state: the built-in server to which it forwards requests, and whose issuers it shares."""


def presented(state: Mapping[str, Any], port: int, server_name: str) -> str:
    """Return the chain that a server presents, or an empty string if it has loaded none."""
    chains = state.get(STATE_KEY) or {}
    return str(chains.get(f"{port} {server_name}") or chains.get(str(port)) or chains.get("", ""))
