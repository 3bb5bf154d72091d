"""The animation that the diagram plays for a panel row: moving dots, highlighted components and a caption.

A playable row has a `data-play` attribute with its steps in order. `static/js/tour.js` moves through the rows.
"""

import json
from collections.abc import Iterable
from typing import NamedTuple


class Dot(NamedTuple):
    """Something that moves from one place to another, as `static/js/places.js` names them; `kind` gives it its colour, and
    `word` rides beside it."""

    kind: str
    start: str
    end: str
    word: str = ""


class Keyframe(NamedTuple):
    """What is seen while a sentence is read. `light`: the subjects of what takes part; `flights`: dots that fly
    together, one flight after the other."""

    caption: str
    light: tuple[str, ...] = ()
    flights: tuple[tuple[Dot, ...], ...] = ()


def animation_data(caption: str, acts: Iterable[Keyframe]) -> str:
    """The value of `data-play`: the sentence in large, and the acts."""
    return json.dumps([caption, list(acts)], ensure_ascii=False, separators=(",", ":"))
