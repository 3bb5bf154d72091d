"""Built-in lessons refer to each other by catalog number. The learning path has another order, so pages show titles."""

import re
from functools import cache

from core.teaching.exercise_format.loading.curriculum import ORDER
from core.teaching.exercise_format.loading.registry import UnknownLab, lab_named
from core.teaching.exercise_format.model.lab import Lab

REFERENCE = re.compile(r"\b[Ll]abs?\s\d+(?:(?:,|\s(?:and|or|und|oder))\s\d+)*")
NUMBER = re.compile(r"\d+")


def lesson_text(lab: Lab, text: str) -> str:
    """Translate the Markdown of a step, and name the labs that it refers to."""
    return with_lab_titles(lab.name, lab.translations.say(text))


def with_lab_titles(name: str, text: str) -> str:
    """Replace "lab 1" with "lab *Pods*" in a text of the lab `name`, if that lab is built in."""
    if name not in ORDER:
        return text
    return REFERENCE.sub(lambda reference: NUMBER.sub(_title, reference[0]), text)


def _title(number: re.Match[str]) -> str:
    try:
        lab = _lab_numbered(int(number[0]))
    except UnknownLab:  # a site can leave it out
        return f"*{ORDER[int(number[0]) - 1]}*"
    return f"*{lab.translations.say(lab.title)}*"


@cache
def _lab_numbered(number: int) -> Lab:
    return lab_named(ORDER[number - 1])
