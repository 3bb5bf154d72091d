"""Writes a drill's variables back into what was recorded in one of its variants. Pure."""

import re
from collections.abc import Mapping
from typing import Any

from core.teaching.exercise_format.loading.loader import CARD
from core.teaching.material.folders.drill import DrillFolder
from core.teaching.parsing.variants import EACH, VARIABLE


def variable_names(folder: DrillFolder, values: Mapping[str, str]) -> dict[str, str]:
    """Return the name of each value that the drill uses. One that was captured from a cluster uses none."""
    used = set(VARIABLE.findall(folder.file_text(CARD)))
    if EACH in used:
        used |= {"app", "app2"}
    for part in folder.parts:
        used.update(VARIABLE.findall(f"{part.text} {part.script}"))
    return {value: name for name, value in values.items() if name in used and value}


def with_variables(value: Any, names: Mapping[str, str]) -> Any:
    """Replace whole words in a text, or in all texts of a list or a mapping."""
    if isinstance(value, dict):
        return {key: with_variables(each, names) for key, each in value.items()}
    if isinstance(value, list):
        return [with_variables(each, names) for each in value]
    if not isinstance(value, str) or not names:
        return value
    words = "|".join(map(re.escape, sorted(names, key=len, reverse=True)))
    return re.sub(rf"(?<!\w)(?:{words})(?!\w)", lambda found: f"{{{{{names[found[0]]}}}}}", value)
