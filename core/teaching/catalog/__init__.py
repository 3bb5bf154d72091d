"""The built-in lessons, as text files: labs, drills, game days and demos.

Start with: `labs/02-why-three/lesson.md`.
"""

import json
from functools import cache
from pathlib import Path

from core.lib.releases import COMMITS

CATALOG = Path(__file__).parent

RELEASED = tuple(COMMITS[name] for name in ("Preview 2", "0.1.0", "0.2.0", "0.3.0"))
"""The commits, oldest first, whose assignments kept no copy of a built-in exercise."""

ARCHIVED = tuple(COMMITS.values())[1:]
"""The commits of all releases that have exercises, oldest first. Each also names an edition."""

RELEASED_ARCHIVE = CATALOG / "released.tar.xz"
"""Their exercises in today's language, as `COMMIT/FOLDER/FILE`. `tests/support/upgrade/released_catalogs.py` builds it."""

RELEASED_DIGESTS = CATALOG / "released.json"


@cache
def released_digests() -> dict[str, dict[str, str]]:
    """Return commit → exercise → the `Lab.edition` that the release computed, which its submissions name."""
    digests: dict[str, dict[str, str]] = json.loads(RELEASED_DIGESTS.read_text())
    return digests
