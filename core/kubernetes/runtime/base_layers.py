"""The bottom layer of an image, which holds one release of a distribution. All releases have the same simulated size."""

from functools import cache

from core.kubernetes.runtime.built.manifest import digest_of
from core.kubernetes.runtime.catalog import read_catalog
from core.kubernetes.runtime.layers import description_of, release_of

MB = 1_000_000


def base_size(base: str) -> int:
    """Return the compressed size of a base layer in bytes."""
    return int(read_catalog()["bases"][base] * MB)


def base_digest(base: str, release: str) -> str:
    """Return the digest of a base layer. The default release keeps the one that stored disks have."""
    is_default = release == release_of(base, ())
    return digest_of(f"base:{base}" if is_default else f"base:{base} {release}")


def base_of_size(size: int) -> str:
    """Return the base whose layers have this size, or an empty string. A stored layer does not record its base."""
    return next((base for base in read_catalog()["bases"] if size and base_size(base) == size), "")


def base_name(digest: str, size: int) -> str:
    """Return a name such as `debian 12` for a base layer, or an empty string for any other layer."""
    base = base_of_size(size)
    return f"{base} {_versions(base).get(digest, '')}".rstrip() if base else ""


@cache
def _versions(base: str) -> dict[str, str]:
    releases = description_of(base).get("releases", ())
    return {base_digest(base, release): release.partition(" ")[0] for release in releases}
