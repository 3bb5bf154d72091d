"""Tells an author what an export leaves out. The file has a `meta` element for each warning."""

from collections.abc import Iterator
from typing import Any

from core.lib.language import marked, tr
from core.teaching.demos.virtual import VirtualDemo

UNEXPECTED = marked("Scene {number}: line {line} failed or printed unexpected output. `lab check` shows the details.")


def scene_warnings(demo: VirtualDemo, recorded: list[Any]) -> Iterator[str]:
    """Yield a warning for each line that has no effect or an unexpected result. Output can be secret, so omit it."""
    for number, (scene, content) in enumerate(zip(demo.script.acts, recorded, strict=True), 1):
        for line, _ in demo.playback.record(number - 1).get("warnings", ()):
            yield tr(UNEXPECTED, number=number, line=line)
        if set(scene.arguments("layout")) - {"diagram"}:
            yield tr("Scene {number}: an export ignores `layout`.", number=number)
        if scene.arguments("open") and not content["panel"]:
            yield tr(
                "Scene {number}: the panel is left out, because it does not exist or needs write access.", number=number
            )
