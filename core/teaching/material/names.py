"""Chooses the name of a new exercise, which is a part of its links and of its students' progress."""

import re
from collections.abc import Mapping
from itertools import count
from pathlib import PurePath

from core.teaching.demos.script_registry import added_files, script_files
from core.teaching.exercise_format.loading.demo_files import has_script_name, script_name
from core.teaching.exercise_format.loading.loader import folder_slug, lab_name
from core.teaching.exercise_format.loading.registry import folders, uploads_folder
from core.teaching.material.folders.folder import Files

NAME_MAX = 30  # characters, which leaves room for a number
DEMO_UPLOAD = "demo-"  # precedes the name of a demo in that of its upload, as for an uploaded script


def free_name(kind: str, title: str) -> str:
    """Return a name for this title that no exercise, demo or upload has."""
    slug = folder_slug(title.replace("/", " "))
    wanted = re.sub(r"^[\d-]+", "", slug)[:NAME_MAX].strip("-") or kind
    taken = _taken_names()
    names = (f"{wanted}-{number}" if number > 1 else wanted for number in count(1))
    return next(name for name in names if name not in taken and has_script_name(PurePath(f"{name}.txt")))


def is_free(name: str) -> bool:
    """Return whether a new upload can have an exercise with this name."""
    return name not in _taken_names()


def _taken_names() -> set[str]:
    uploads = [path.name.lower() for path in uploads_folder().glob("*")]
    uploads += [name.removeprefix(DEMO_UPLOAD) for name in uploads]
    return {*map(lab_name, folders()), *script_files(), *map(script_name, added_files()), *uploads}


def with_name(kind: str, files: Mapping[str, bytes], name: str) -> Files:
    """Return the files of an exercise under another name. Only a demo has a file with its name."""
    if kind != "demo":
        return files
    return {f"{name}.txt" if path.lower().endswith(".txt") else path: data for path, data in files.items()}
