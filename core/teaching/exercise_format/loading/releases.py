"""Reads the field `release`. It selects no behavior: it labels an exercise, and an earlier release refuses the file."""

import re

from core.lib.releases import CURRENT_RELEASE, is_newer, release_error
from core.teaching.parsing.fields import Fields

FIELD = "release"
FIELD_LINE = re.compile(rf"^{FIELD}:.*\n?", re.MULTILINE)


def read_release(card: Fields) -> str:
    """Take the field from `lab.yaml`, and return its value or an empty string. Report an unknown or newer release."""
    if not card.has(FIELD):
        return ""
    release = card.take(FIELD, str)
    if error := release_error(release):
        card.report(error, FIELD)
        return release if is_newer(release) else CURRENT_RELEASE
    return release


def without_release(card_text: str) -> str:
    """Return `lab.yaml` without the field, which is no part of the text that a submission refers to."""
    return FIELD_LINE.sub("", card_text, count=1)
