"""Converts a temporary copy of stored exercises in place, and records the hashes that they had."""

from pathlib import Path

from core.models import FormerVersion
from core.models.turns import turn
from core.models.unreadable import skipping_unreadable
from core.teaching.exercise_format.loading import editions
from core.teaching.exercise_format.loading.images import read_descriptions
from core.teaching.exercise_format.loading.loader import CARD, LESSON, lab_name, text_digest
from core.teaching.exercise_format.loading.registry import list_exercises
from core.teaching.parsing.fields import BadLab, text_of
from core.teaching.parsing.problems import Problems
from core.teaching.upgrade.conversion import convert_exercise, files_in_utf8


def convert_folders(home: Path) -> bool:
    """Convert each exercise in `home`, and return whether any has changed."""
    changed = [folder for folder in list_exercises(home, "") if _convert_folder(folder)]
    return bool(changed)


def pack_folder(home: Path) -> bytes:
    """Return a zip file with everything in a folder."""
    files = sorted(path for path in home.rglob("*") if path.is_file())
    return editions.pack({path.relative_to(home): path.read_bytes() for path in files})


def _convert_folder(folder: Path) -> bool:
    """An exercise that cannot be converted is only re-encoded. Its proof then shows the teacher what fails."""
    former_files = editions.name_of([folder])
    original = {path.as_posix(): content for path, content in editions.files_of(folder).items()}
    encoded = files_in_utf8(original)
    converted = encoded
    with skipping_unreadable(f"the exercise {folder.name}"):
        converted = convert_exercise(folder.name, original)
    if converted == original:
        return False
    _replace_files(folder, original, encoded)
    former_digest = _digest(folder)
    _replace_files(folder, encoded, converted)
    hashes = {"files": editions.name_of([folder]), "digest": _digest(folder), "former_digest": former_digest}
    with turn():
        FormerVersion.objects.update_or_create({"exercise": lab_name(folder), **hashes}, former_files=former_files)
    return True


def _replace_files(folder: Path, before: dict[str, bytes], after: dict[str, bytes]) -> None:
    for path in before.keys() - after.keys():
        (folder / path).unlink()
    for path, content in after.items() - before.items():
        (folder / path).write_bytes(content)


def _digest(folder: Path) -> str:
    """Return `Lab.edition` without loading the exercise, which may fail before its conversion."""
    try:
        return text_digest(text_of(folder / CARD), text_of(folder / LESSON), read_descriptions(folder, Problems()))
    except BadLab:
        return ""
