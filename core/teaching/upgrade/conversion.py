"""Converts the files of an exercise that an earlier release stored. Convert each exercise only once.

The field `release` stays as it is, so the result does not show that it has been converted.
"""

import codecs
import re
import tempfile
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

from core.lib.releases import is_at_least
from core.simulator.engine.files import normalize_text
from core.teaching.authoring.solution_file import SOLUTION
from core.teaching.authoring.solutions.player import COMMANDS
from core.teaching.catalog import CATALOG
from core.teaching.drills.reading import DrillFormat
from core.teaching.drills.script import SCRIPTS
from core.teaching.exercise_format.loading.demo_files import SCRIPT_FILES
from core.teaching.exercise_format.loading.format import formats
from core.teaching.exercise_format.loading.loader import CARD, LESSON, read_leniently
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.game_days.proofs import DESIGNS
from core.teaching.parsing.problems import BadLab, Problems
from core.teaching.parsing.sections import split_card
from core.teaching.upgrade.lesson_conversion import add_earlier_defaults, convert_scripts, remove_unknown_targets
from core.teaching.upgrade.script_conversion import convert_script, convert_solution

Files = dict[str, bytes]
"""The content of each file, by its path in the exercise's folder."""

FIRST_WITH_TODAYS_SCRIPTS = "0.5.0"
FIRST_WITH_CHECKED_TARGETS = "0.6.0"
OBSOLETE_FILE = "guessed-leniencies.txt"
TEXT_SUFFIXES = (".yaml", ".md", ".txt", ".po", ".toml")
RELEASE_FIELD = re.compile(r"""^["']?release["']? *: *["']?([\d.]+)""", re.MULTILINE)
UNREAD_FIELD = re.compile(r"^sentences:.*\n?(?:[ -](?!--).*\n?)*", re.MULTILINE)
MAP_IN_PARENTHESES = re.compile(r"(?<![\w.])\(\s*(objects|parts|roles|answers)\s*\)(?=[\s)]*\.\s*(?:filter|map)\s*\()")
EARLIER_ENCODINGS = (
    (codecs.BOM_UTF32_LE, "utf-32"),  # begins like the mark of UTF-16, so it comes first
    (codecs.BOM_UTF32_BE, "utf-32"),
    (codecs.BOM_UTF16_LE, "utf-16"),
    (codecs.BOM_UTF16_BE, "utf-16"),
)


def convert_exercise(folder_name: str, files: Files) -> Files:
    """Return the files in UTF-8 and in today's language. Raises ValueError."""
    converted = files_in_utf8(files)
    converted.pop(OBSOLETE_FILE, None)
    exercise = _Exercise(folder_name, converted)
    card = split_card(exercise.text(CARD))[0]
    release = found[1] if (found := RELEASE_FIELD.search(card)) else ""
    is_drill = re.search(rf"^{DrillFormat.marker}:", card, re.MULTILINE)
    formats()  # registers the kinds of step
    exercise.rewrite(CARD, lambda text: UNREAD_FIELD.sub("", text) if UNREAD_FIELD.search(card) else text)
    for name in (LESSON, *SCRIPT_FILES):
        exercise.rewrite(name, lambda text: MAP_IN_PARENTHESES.sub(r"dyn(\1)", text))
    try:
        if not is_at_least(release, FIRST_WITH_TODAYS_SCRIPTS):
            (_convert_drill if is_drill else _convert_lab)(exercise)
        if not is_at_least(release, FIRST_WITH_CHECKED_TARGETS) and "targets:" in exercise.text(LESSON):
            exercise.rewrite(LESSON, lambda text: remove_unknown_targets(text, exercise.read()))
    except (BadLab, IndexError) as error:  # a lesson can have more steps than the loader reads
        raise ValueError(str(error)) from None
    return converted


def files_in_utf8(files: Files) -> Files:
    """Return the files with each text file in UTF-8."""
    return {path: to_utf8(each) if path.lower().endswith(TEXT_SUFFIXES) else each for path, each in files.items()}


def to_utf8(content: bytes) -> bytes:
    """Re-encode a text file. Earlier releases also read UTF-16 and UTF-32 with a byte order mark."""
    for mark, encoding in EARLIER_ENCODINGS:
        if content.startswith(mark):
            with suppress(UnicodeDecodeError):  # no release could read it
                return content.decode(encoding).encode()
    return content


class _Exercise:
    """Changes `files` in place. As in the loader, a file's name may be in any case."""

    def __init__(self, folder_name: str, files: Files) -> None:
        self.folder_name, self.files = folder_name, files

    def text(self, name: str) -> str:
        """Return the text of a file, or "" if it is missing or no release could read it."""
        try:
            return normalize_text(self.files.get(self._path(name), b"").decode())
        except UnicodeDecodeError:
            return ""

    def rewrite(self, name: str, convert: Callable[[str], str]) -> None:
        """Convert one file, if that changes it."""
        text = self.text(name)
        if text and not self._is_built_in(name) and (converted := convert(text)) != text:
            self.files[self._path(name)] = converted.encode()

    def read(self) -> Lab:
        """Return the lab, as far as it can be read. Raises BadLab."""
        problems = Problems()
        with tempfile.TemporaryDirectory() as temporary:
            folder = Path(temporary, "exercise")
            for path, content in self.files.items():
                (folder / path).parent.mkdir(parents=True, exist_ok=True)
                (folder / path).write_bytes(content)
            lab = read_leniently(folder, problems, is_strict=False)
        if lab is None or not lab.steps:
            problems.raise_any()
        assert lab is not None, "a lab without errors can be read"
        return lab

    def _path(self, name: str) -> str:
        return name if name in self.files else min((each for each in self.files if each.lower() == name), default=name)

    def _is_built_in(self, name: str) -> bool:
        """A file that today's catalog has unchanged is proven in today's language."""
        originals = (home / self.folder_name / name for home in CATALOG.iterdir())
        return any(path.is_file() and path.read_bytes() == self.files[self._path(name)] for path in originals)


def _convert_drill(exercise: _Exercise) -> None:
    exercise.rewrite(SCRIPTS, convert_script)
    exercise.rewrite(LESSON, lambda text: convert_scripts(text, "script"))


def _convert_lab(exercise: _Exercise) -> None:
    """A game day is a lab with designs."""
    exercise.rewrite(DESIGNS, convert_script)
    exercise.rewrite(SOLUTION, lambda text: convert_solution(text, COMMANDS))
    exercise.rewrite(LESSON, lambda text: convert_scripts(text, "setup"))
    exercise.rewrite(LESSON, lambda text: add_earlier_defaults(text, exercise.read()))
