"""Finds the descriptions that come with cluster-viz, in `shipped/REGISTRY/REPOSITORY.toml`."""

from functools import cache
from pathlib import Path

SHIPPED = Path(__file__).with_name("shipped")


@cache
def shipped_descriptions() -> dict[str, str]:
    """Return the text of each shipped description, by the full name of its repository."""
    paths = sorted(SHIPPED.rglob("*.toml"))
    return {path.relative_to(SHIPPED).with_suffix("").as_posix(): path.read_text(encoding="utf-8") for path in paths}
