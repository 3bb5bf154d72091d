"""The optional settings of a fault on a Pod: which packets, DNS names or containers it affects."""

from dataclasses import asdict, dataclass
from fnmatch import fnmatchcase
from functools import lru_cache
from ipaddress import ip_address, ip_network
from typing import Any, Self

from core.lib.language import noted

EGRESS, INGRESS = "egress", "ingress"
ITEMS_MAX, TEXT_MAX = 256, 320  # entries of a list, and characters of an entry
JITTER_MAX = 60.0
INVALID_SETTINGS = noted("the settings of a fault are invalid or too large")


@dataclass(frozen=True, slots=True)
class Settings:
    """An empty value does not restrict the fault.

    direction     `EGRESS` or `INGRESS`
    peers         the other ends of the packets: addresses or CIDRs, each with an optional `:PORT`
    jitter        the most seconds by which a delay is shorter or longer
    correlation   from 0 to 1, the weight of the previous random number in the next one
    patterns      DNS names, with the wildcards `*` and `?`
    uid           the UID of the Pod. The fault ends when that Pod is deleted.
    """

    direction: str = ""
    peers: tuple[str, ...] = ()
    jitter: float = 0.0
    correlation: float = 0.0
    patterns: tuple[str, ...] = ()
    containers: tuple[str, ...] = ()
    uid: str = ""

    @classmethod
    def from_row(cls, row: dict[str, Any] | None) -> Self:
        """Return the settings that were stored as `row`."""
        values: dict[str, Any] = {
            name: tuple(value) if isinstance(value, list) else value for name, value in (row or {}).items()
        }
        return cls(**values)

    def to_row(self) -> dict[str, Any]:
        """Return the values that are set, as JSON."""
        return {
            name: list(value) if isinstance(value, tuple) else value for name, value in asdict(self).items() if value
        }

    def matches_packet(self, direction: str, remote: str) -> bool:
        """Return whether the fault affects a packet. `remote` is the other end as the Pod sees it, as `address:port`."""
        return self.direction in ("", direction) and (not self.peers or _is_among(remote, self.peers))

    def matches_name(self, name: str) -> bool:
        """Return whether the fault affects DNS queries for a full name."""
        return not self.patterns or any(fnmatchcase(name, each.lower().removesuffix(".")) for each in self.patterns)

    def matches_container(self, name: str) -> bool:
        """Return whether the fault affects a container of its Pod."""
        return not self.containers or name in self.containers


def are_valid(row: object) -> bool:
    """Return whether untrusted JSON holds valid settings."""
    if not isinstance(row, dict) or not row.keys() <= asdict(Settings()).keys():
        return False
    settings = Settings.from_row(row)
    numbers = (settings.jitter, JITTER_MAX), (settings.correlation, 1)
    return (
        settings.direction in ("", EGRESS, INGRESS)
        and all(isinstance(value, int | float) and 0 <= value <= most for value, most in numbers)
        and all(map(_is_text_list, (settings.peers, settings.patterns, settings.containers, (settings.uid,))))
    )


def _is_text_list(items: object) -> bool:
    if not isinstance(items, tuple) or len(items) > ITEMS_MAX:
        return False
    return all(isinstance(each, str) and len(each) <= TEXT_MAX for each in items)


def _is_among(remote: str, peers: tuple[str, ...]) -> bool:
    address, _, port = remote.partition(":")
    ends = (peer.partition(":") for peer in peers)
    return any(
        wanted in ("", port) and (host == address or ("/" in host and _contains(host, address)))
        for host, _, wanted in ends
    )


@lru_cache(maxsize=4096)
def _contains(cidr: str, address: str) -> bool:
    try:
        return ip_address(address) in ip_network(cidr, strict=False)
    except ValueError:
        return False
