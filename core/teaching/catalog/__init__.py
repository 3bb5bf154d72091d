"""The built-in lessons, as text files: labs, drills, game days and demos.

Start with: `labs/02-why-three/lesson.md`.
"""

from pathlib import Path

CATALOG = Path(__file__).parent
