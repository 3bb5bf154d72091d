"""Finds the zone and the server block that a name belongs to."""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

Server = Mapping[str, Any]


def matching_zone(name: str, zones: Iterable[str]) -> str | None:
    """Return the longest of the zones that contain a name."""
    return max((zone for zone in zones if not zone or f".{name}".endswith(f".{zone}")), key=len, default=None)


def server_for(servers: Sequence[Server], name: str) -> Server | None:
    """Return the server block that answers for a name."""
    zone = matching_zone(name, (zone for server in servers for zone in server["zones"]))
    return next((server for server in servers if zone in server["zones"]), None)
