"""Plays a script, and puts its scenes and the player into one file for each language."""

from collections.abc import Callable, Sequence
from dataclasses import asdict
from typing import Any

from django.utils import translation

from core.lib.language import speaking
from core.teaching.demos.export.capture import capture
from core.teaching.demos.export.masks import masked
from core.teaching.demos.export.warnings import scene_warnings
from core.teaching.demos.script import Script
from core.teaching.demos.virtual import VirtualDemo
from core.web.dashboard.recording.page import standalone_page

ENTRY, STYLES = "js/demos/page.js", "css/exported-demo.css"
BYTES_MAX = 2_000_000


def export_demo(
    script: Script,
    languages: Sequence[str],
    progress: Callable[[int, int], object] | None = None,
    home: str = "",
    live: dict[str, str] | None = None,
) -> dict[str, bytes]:
    """Return the file in each language, from one run in the current database. Raises DemoFailed.

    `progress` gets the number of each finished scene, and the total. `home` is the relative URL of a list of demos.
    `live` has the URL of the live demo in each language.
    """
    scenes: dict[str, list[Any]] = {code: [] for code in languages}
    with VirtualDemo(script) as demo:
        for number, translations in enumerate(capture(demo, languages), 1):
            for code, scene in translations.items():
                scenes[code].append(asdict(scene))
            if progress:
                progress(number, len(script.acts))
        scenes = masked(scenes, demo.driver.cluster, script)
        return {code: _file(demo, code, scenes[code], home, (live or {}).get(code, "")) for code in languages}


def _file(demo: VirtualDemo, language: str, scenes: list[Any], home: str, live: str) -> bytes:
    """While the file is too large, the scene with the most motion loses it."""
    with speaking(language), translation.override(language):
        context: dict[str, Any] = {
            "cluster": {"name": "demo"},
            "demo_title": demo.script.translations.say(demo.script.title),
            "home": home,
            "live": live,
        }
        context["menu_template"] = "recording/demo_menu.html"
        context["warnings"] = list(scene_warnings(demo, scenes))
        while True:
            page = standalone_page("recording/demo.html", context, {"scenes": scenes}, ENTRY, STYLES)
            if len(page) <= BYTES_MAX or context.get("is_too_large"):
                return page
            largest = max(scenes, key=lambda scene: len(str([scene["before"], scene["after"]])))
            context["megabytes_max"] = BYTES_MAX // 1_000_000
            context["has_lost_motion"] = True
            context["is_too_large"] = not (largest["before"] or largest["after"])
            largest.update(before=[], after=[])
