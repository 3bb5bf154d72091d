"""Finds the descriptions that come with cluster-viz, in `shipped/REGISTRY/REPOSITORY.toml`."""

from functools import cache
from pathlib import Path

SHIPPED = Path(__file__).with_name("shipped")


@cache
def shipped_descriptions() -> dict[str, str]:
    """Return the text of each shipped description, by the full name of its repository."""
    paths = {path.relative_to(SHIPPED).as_posix(): path for path in SHIPPED.glob("**/*.toml")}
    return {name.removesuffix(".toml"): path.read_text(encoding="utf-8") for name, path in sorted(paths.items())}
