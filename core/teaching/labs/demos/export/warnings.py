"""Tells an author what an export leaves out. The file has a `meta` element for each warning."""

from collections.abc import Iterator
from typing import Any

from core.lib.language import tr
from core.teaching.labs.demos.script import Script


def scene_warnings(script: Script, recorded: list[Any]) -> Iterator[str]:
    """Yield a warning for each command that has no effect on the recorded scenes."""
    for number, (scene, content) in enumerate(zip(script.acts, recorded, strict=True), 1):
        if set(scene.arguments("layout")) - {"diagram"}:
            yield tr("Scene {number}: an export ignores `layout`.", number=number)
        if scene.arguments("open") and not content["panel"]:
            yield tr(
                "Scene {number}: the panel is left out, because it does not exist or needs write access.", number=number
            )
