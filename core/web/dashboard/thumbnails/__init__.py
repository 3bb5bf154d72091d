"""Small pictures of topics and demos, in the diagram's shapes and colors.

`thumbnails.yaml` describes each picture as a list of shapes, `shapes.py` draws them as SVG, and
`static/css/thumbnails.css` colors them. A picture repeats the title beside it, so it is
hidden from screen readers, and has no words that need a translation.

Start with: `thumbnails.yaml`.
"""

from functools import cache
from pathlib import Path

import yaml

from core.web.dashboard.thumbnails.shapes import draw

SOURCE = Path(__file__).with_name("thumbnails.yaml")
FALLBACK = "other"


@cache
def descriptions() -> dict[str, dict[str, str]]:
    """Return the description of each picture, by its group and its name."""
    loader = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
    groups: dict[str, dict[str, str]] = yaml.load(SOURCE.read_text(encoding="utf-8"), loader)
    return groups


def thumbnail(group: str, name: str, sprite: str) -> str:
    """Return a picture as SVG, or a plain cluster if it has none. `sprite` is the icons' URL."""
    groups = descriptions()
    return draw(groups[group].get(name) or groups["page"][FALLBACK], sprite)
