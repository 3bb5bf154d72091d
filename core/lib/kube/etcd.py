"""The IDs of etcd members and clusters, computed as etcd computes them and written in hexadecimal."""

import hashlib
from collections.abc import Iterable

DEFAULT_TOKEN = "etcd-cluster"  # --initial-cluster-token


def member_id(peer_url: str, token: str = DEFAULT_TOKEN) -> str:
    """Return the ID of the member with this peer URL. For a member that is added later, `token` includes the time."""
    return _digest(f"{peer_url}{token}".encode())


def cluster_id(member_ids: Iterable[str]) -> str:
    """Return the ID of the cluster that these members found."""
    return _digest(b"".join(number.to_bytes(8) for number in sorted(int(each, 16) for each in member_ids)))


def _digest(data: bytes) -> str:
    return f"{int.from_bytes(hashlib.sha1(data, usedforsecurity=False).digest()[:8]):x}"
