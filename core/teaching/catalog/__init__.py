"""The built-in lessons, as text files: labs, drills, game days and demos.

Start with: `labs/02-why-three/lesson.md`.
"""

from pathlib import Path

CATALOG = Path(__file__).parent

RELEASED = ("6d0b96d3", "aea12f78", "a43662dc", "2f1a4656")
"""The commits, oldest first, whose assignments kept no copy of a built-in exercise. Each also names an edition."""

RELEASED_ARCHIVE = CATALOG / "released.tar.xz"
"""Their exercises, as `COMMIT/FOLDER/FILE`. `tests/support/upgrade/released_catalogs.py` builds it."""
