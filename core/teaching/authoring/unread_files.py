"""Finds the files that look like a part of a lab, but that no lab reads because of their name or their place."""

import re
from collections.abc import Iterable
from pathlib import Path, PurePosixPath
from typing import IO

from core.kubernetes.runtime.descriptions.configmaps import name_in
from core.kubernetes.runtime.descriptions.parser import KEY
from core.lib.language import marked, tr
from core.simulator.engine.archives import open_zip, user_files
from core.teaching.exercise_format.loading.demo_files import has_script_name
from core.teaching.exercise_format.loading.loader import CARD
from core.teaching.exercise_format.loading.registry import PARTS
from core.teaching.parsing.translations import FILES

WARNINGS_MAX, SHOWN_MAX = 10, 200  # files, and characters of a path
ADDITIONS = re.compile(r"(?: ?\(\d+\))?(\.\w+)(?:\1|\.txt)?$")  # of a second download, or a hidden extension
UNREAD = marked("The file {path} is not read. To use it, save it as {name} in the lab’s folder.")


def unread_in_zip(file: IO[bytes]) -> list[str]:
    """Return the warnings about a zip that was installed. Unpacking has changed its names to lowercase."""
    with open_zip(file) as archive:
        return _warnings(path.lower() for path, _ in user_files(archive))


def unread_in_folder(folder: Path) -> list[str]:
    """Return the warnings about a lab's folder and its subfolders."""
    paths = sorted([*folder.glob("*"), *folder.glob("*/*")])
    return _warnings(path.relative_to(folder.parent).as_posix() for path in paths)


def _warnings(names: Iterable[str]) -> list[str]:
    paths = [PurePosixPath(name) for name in names]
    labs = {path.parent for path in paths if path.name.lower() == CARD}
    scripts = [path for path in paths if has_script_name(path) and labs.isdisjoint(path.parents)]
    demo_translations = {path.with_name(name) for path in scripts for name in FILES.values()}
    warnings = []
    for path in (each for each in paths if each not in demo_translations):
        name = _suggested_name(path.name[:SHOWN_MAX])
        if _is_part(name) and not (path.parent in labs and _is_part(path.name)):
            warnings.append(tr(UNREAD, path=str(path)[:SHOWN_MAX], name=name))
    return warnings[:WARNINGS_MAX]


def _suggested_name(name: str) -> str:
    plain = ADDITIONS.sub(r"\1", name.lower())
    return "image.NAME.toml" if plain == KEY else plain


def _is_part(name: str) -> bool:
    return name.lower() in PARTS or bool(name_in(name))
