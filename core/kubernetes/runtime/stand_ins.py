"""Adds a stand-in's settings to the entry of its image, from which its programs read them."""

from collections.abc import Mapping
from typing import Any

from core.lib.kube.stand_ins import from_text


def with_stand_in(entry: Mapping[str, Any], text: str) -> Mapping[str, Any]:
    """Return an image's entry for one container. `text` is the `stand_in` of its `Config`."""
    if not text:
        return entry
    stand_in = from_text(text)
    values = {
        "chosen_ports": stand_in.ports,
        "chosen_memory": stand_in.memory,
        "start_seconds": stand_in.start_seconds,
        "stand_in_calls": stand_in.calls,
    }
    return {**entry, **{name: value for name, value in values.items() if value}}
