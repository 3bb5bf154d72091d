"""Selects and parses the exercises and demos that the download contains."""

import tarfile
from collections.abc import Sequence
from contextlib import closing
from io import BytesIO
from pathlib import Path
from typing import NamedTuple

from core.lib.instance.paths import ROOT
from core.teaching.catalog import RELEASED_ARCHIVE
from core.teaching.demos.script_registry import script_files
from core.teaching.exercise_format.loading.demo_files import script_name, scripts_in
from core.teaching.exercise_format.loading.editions import files_of
from core.teaching.exercise_format.loading.loader import lab_name
from core.teaching.exercise_format.loading.registry import folders, list_exercises
from tools.site.folder import BuildError
from tools.site.play.files import Files, read_files
from tools.site.play.node import Pyodide

PARSE = "from core.browser.warm_up import parse_exercise; parse_exercise(argument)"


class Lesson(NamedTuple):
    """An exercise or a demo. `group` is a key of offered.json, and the paths are below /app."""

    group: str
    name: str
    path: str
    files: Files


def select_lessons(exercises: Sequence[str], demos: Sequence[str], own: Path | None) -> list[Lesson]:
    """Return the named built-in lessons, or all if a list is empty, and those in the folder `own`. Raises BuildError."""
    paths = _choose("exercise", {lab_name(folder): folder for folder in folders()}, exercises)
    paths += _choose("demo", script_files(), demos)
    lessons = [_read(path, path.parent.relative_to(ROOT).as_posix()) for path in paths]
    added = [*list_exercises(own, ""), *scripts_in(own)] if own else []
    if own and not added:
        raise BuildError(f"{own} contains no exercise folder and no demo script")
    for path in added:
        lesson = _read(path, "labs")
        if any((each.group, each.name) == (lesson.group, lesson.name) for each in lessons):
            raise BuildError(f"the name {lesson.name!r} is already in use; rename {path}")
        lessons.append(lesson)
    return lessons


def _choose(kind: str, paths: dict[str, Path], names: Sequence[str]) -> list[Path]:
    if unknown := [name for name in names if name not in paths]:
        raise BuildError(f"unknown {kind} {unknown[0]!r}; choose from: {', '.join(sorted(paths))}")
    return [path for name, path in paths.items() if name in names or not names]


def _read(path: Path, home: str) -> Lesson:
    target = f"{home}/{path.name}"
    if path.is_dir():
        files = {f"{target}/{name}": content for name, content in files_of(path).items()}
        return Lesson("exercises", lab_name(path), target, files)
    translations = {f"{home}/{name}": content for name, content in read_files(path.parent, "*.po").items()}
    return Lesson("demos", script_name(path), target, translations | {target: path.read_bytes()})


def lesson_files(lessons: Sequence[Lesson]) -> Files:
    """Return the lessons, and their versions from earlier releases, which an imported cluster can refer to."""
    names, archive = {lesson.name for lesson in lessons if lesson.group == "exercises"}, BytesIO()
    with tarfile.open(RELEASED_ARCHIVE) as released, tarfile.open(fileobj=archive, mode="w:xz", preset=3) as kept:
        for member in released:
            if lab_name(Path(member.name.split("/")[1])) in names:
                kept.addfile(member, released.extractfile(member))
    files = {name: content for lesson in lessons for name, content in lesson.files.items()}
    return files | {RELEASED_ARCHIVE.relative_to(ROOT).as_posix(): archive.getvalue()}


def parsed_exercises(lessons: Sequence[Lesson], folder: Path) -> Files:
    """Return the files of the setting `PARSED_EXERCISES`. Pyodide starts from `folder`. Raises BuildError."""
    paths = [lesson.path for lesson in lessons if lesson.group == "exercises"]
    with closing(Pyodide(folder)) as python:
        parsed = {f"parsed/{path}": bytes.fromhex(python.run(PARSE, f"/app/{path}")) for path in paths}
    return {name: content for name, content in parsed.items() if content}
