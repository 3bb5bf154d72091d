"""A missing translation fails only `make check`, because an untranslated message falls back to English."""

import os
from collections.abc import Iterable

CHECKS_TRANSLATIONS = os.environ.get("CHECK_TRANSLATIONS") == "1"


def required_translations(untranslated: Iterable[str]) -> list[str]:
    """Return the untranslated texts that fail this run. A test that checks nothing else uses the marker instead."""
    texts = list(untranslated)
    return texts if CHECKS_TRANSLATIONS else []
