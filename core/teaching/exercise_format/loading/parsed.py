"""Loads the exercises that a build has parsed. Parsing all of them would take seconds in a browser.

The files are pickles, so only the build may write to the folder `PARSED_EXERCISES`. An installation has no such folder.
"""

import pickle
from pathlib import Path

from django.conf import settings

from core.lib.instance.paths import ROOT
from core.teaching.exercise_format.model.lab import Lab


def load_parsed(folder: Path) -> Lab | None:
    """Return the exercise in a folder with the seed 0, or None if the build has not parsed it."""
    if not settings.PARSED_EXERCISES or not folder.is_relative_to(ROOT):
        return None
    file = settings.PARSED_EXERCISES / folder.relative_to(ROOT)
    return pickle.loads(file.read_bytes()) if file.is_file() else None
