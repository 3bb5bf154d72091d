"""Draws the diagrams of a chain with the player of exported demos, in a page that needs no server. `#2` is the second.

The player is imported on first use, because the web process starts without it.
"""

from dataclasses import asdict
from typing import Any

from django.template.loader import render_to_string

from core.teaching.drills.outage_debrief import ShownLink

STYLES = "css/live-chain.css"


def scene_number(links: list[ShownLink], number: int) -> int:
    """Return the scene that draws a link, or 0 if the link has no diagram. Both numbers count from 1."""
    return sum(bool(link.diagram) for link in links[:number]) if links[number - 1].diagram else 0


def chain_page(title: str, links: list[ShownLink], *, has_captions: bool, nonce: str = "") -> bytes:
    """Return the page, with a scene for each link that has a diagram. A page in a `srcdoc` needs its parent's `nonce`."""
    from core.teaching.demos.export.page import ENTRY
    from core.web.dashboard.recording.page import standalone_page

    drawn = [link for link in links if link.diagram]
    scenes = [_scene(link, number, len(drawn)) for number, link in enumerate(drawn, 1)]
    context = {
        "cluster": {"name": "chain"},
        "demo_title": title,
        "menu_template": "recording/demo_menu.html",
        "has_captions": has_captions,
        "nonce": nonce,
    }
    return standalone_page("classroom/live/debrief/chain_page.html", context, {"scenes": scenes}, ENTRY, STYLES)


def _scene(link: ShownLink, number: int, total: int) -> dict[str, Any]:
    from core.teaching.demos.export.capture import Scene
    from core.web.dashboard.packed_diagram import unpack_diagram

    recorded = unpack_diagram(link.diagram)
    presentation = {"level": recorded["level"], "highlight": recorded["highlight"]}
    context = {"link": link, "presentation": presentation, "number": number, "total": total}
    caption = render_to_string("classroom/live/debrief/link_caption.html", context)
    diagram = {"report": recorded["report"], "application": recorded["application"]}
    return asdict(Scene(still={"snapshot": recorded["snapshot"], "diagram": diagram, "speed": 1}, caption=caption))
