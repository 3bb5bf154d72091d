"""Keeps the guessed leniencies of an uploaded exercise when a later upload only rewords it.

The guess also reads prose, so one added word can change it. The upload then writes the earlier guess into the exercise's
folder, which editions, backups and downloads copy. The file applies until anything other than prose changes.
"""

import json
import re
from hashlib import sha256
from pathlib import Path

from core.lib.kube.leniencies import leniencies_named
from core.teaching.labs.loading.images import description_files
from core.teaching.labs.loading.release_guess import Guess, scripts_in
from core.teaching.labs.parsing.fields import text_of

FILE = "guessed-leniencies.txt"
CODE = re.compile(r"^---[ \t]*\n[a-z_]+:(?s:.*?)(?:^---|\Z)|(```|~~~)(?s:.*?)(?:\1|\Z)|`[^`\n]+`|^ {4}.*", re.MULTILINE)
"""The parts of a lesson that are not prose: the fields of a step, code blocks and inline code."""
PROSE_FIELD = re.compile(r"^(?:title|about|hints):.*\n(?:(?: |- ).*\n)*", re.MULTILINE)


def code_digest(folder: Path) -> str:
    """Return a hash of the exercise without its prose. Raises BadLab."""
    lesson = [found[0] for found in CODE.finditer(text_of(folder / "lesson.md"))]
    code = [PROSE_FIELD.sub("", text) for text in (text_of(folder / "lab.yaml"), *lesson)]
    has_images = bool(description_files(folder))
    return sha256(json.dumps([code, *scripts_in(folder), has_images]).encode()).hexdigest()


def store_guess(folder: Path, guess: Guess) -> None:
    """Write the guess for the exercise as it is now. Raises OSError."""
    sets = [sorted(names) for names in (guess.leniencies, *guess.alternatives)]
    (folder / FILE).write_text(json.dumps({"digest": code_digest(folder), "leniencies": sets}))


def stored_guess(folder: Path) -> Guess | None:
    """Return the stored guess, or None if it is missing, damaged or outdated."""
    try:
        stored = json.loads(text_of(folder / FILE))
        first, *others = (frozenset(each.name for each in leniencies_named(names)) for names in stored["leniencies"])
        return Guess(first, tuple(others)) if stored["digest"] == code_digest(folder) else None
    except (KeyError, TypeError, ValueError, RecursionError):
        return None
