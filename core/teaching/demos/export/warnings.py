"""Tells an author what an export leaves out. The file has a `meta` element for each warning."""

from collections.abc import Iterator
from typing import Any

from core.lib.language import tr
from core.teaching.demos.virtual import VirtualDemo


def scene_warnings(demo: VirtualDemo, recorded: list[Any]) -> Iterator[str]:
    """Yield a warning for each line that has no effect in an export."""
    for number, (scene, content) in enumerate(zip(demo.script.acts, recorded, strict=True), 1):
        if set(scene.arguments("layout")) - {"diagram"}:
            yield tr("Scene {number}: an export ignores `layout`.", number=number)
        if scene.arguments("open") and scene.arguments("browse"):
            yield tr("Scene {number}: an export has room for either `open` or `browse`.", number=number)
        elif scene.arguments("open") and not content["panel"]:
            yield tr(
                "Scene {number}: the panel is left out, because it does not exist or needs write access.", number=number
            )
