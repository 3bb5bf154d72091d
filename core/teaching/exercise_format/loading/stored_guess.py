"""Keeps the guessed leniencies of an uploaded exercise when a later upload only rewords it.

The guess also reads prose, so one added word can change it. The upload then writes the earlier guess into the exercise's
folder, which editions, backups and downloads copy. The file applies until anything other than prose changes.
"""

import json
import re
from hashlib import sha256
from pathlib import Path

from core.lib.kube.leniencies import LENIENCIES, leniencies_named
from core.lib.releases import CURRENT_RELEASE, is_at_least
from core.teaching.exercise_format.loading.images import description_files
from core.teaching.exercise_format.loading.release_guess import Guess, scripts_in
from core.teaching.parsing.fields import text_of

FILE = "guessed-leniencies.txt"
LAST_WITHOUT_RELEASE = "0.5.0"  # later files name the release that wrote them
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
    stored = {"digest": code_digest(folder), "leniencies": sets, "release": CURRENT_RELEASE}
    (folder / FILE).write_text(json.dumps(stored))


def stored_guess(folder: Path, fitting: frozenset[str] = frozenset()) -> Guess | None:
    """Return the stored guess, or None if it is missing, damaged or outdated.

    `fitting` is today's selection. The result also has those of its leniencies that are newer than the file.
    """
    try:
        stored = json.loads(text_of(folder / FILE))
        if stored["digest"] != code_digest(folder):
            return None
        added = fitting & _added_after(str(stored.get("release", LAST_WITHOUT_RELEASE)))
        first, *others = (added | {each.name for each in leniencies_named(names)} for names in stored["leniencies"])
        return Guess(first, tuple(others))
    except KeyError, TypeError, ValueError, RecursionError:
        return None


def _added_after(release: str) -> set[str]:
    """Return the leniencies that a release did not know, because they were still its normal behavior."""
    return {each.name for each in LENIENCIES if is_at_least(each.release, release)}
