"""Finds the directory that has a new kit's configuration, and the files that only look like configuration. Pure."""

import posixpath
import re
from contextlib import suppress

from core.terminal.kits.config import FILE_NAME, Config, text_of
from core.terminal.kits.entries import BadFiles
from core.terminal.kits.folders import Folder, check_paths

WRAPPERS_MAX = 2  # directories around a course
SIMILAR_NAME = re.compile(r"\W*(?:kit|image)s?\b.*\.to?ml\b")
POSSIBLE_NAME = re.compile(r"kit(?:\.(?!md$)\w+)?|.*\.toml")
URL_TABLE = re.compile(rb"^\[(?:git|urls|helm)\]\s*+(?:#.*+\s*+){0,50}[\"']\w+://", re.MULTILINE)


def course_directory(folder: Folder) -> str:
    """Return the only directory of a zip, if it has the `kit.toml` and the files beside it can move into it."""
    homes = [posixpath.dirname(path) for path in folder.files if posixpath.basename(path) == FILE_NAME]
    home = min(homes, key=len, default="")
    if not home or home.count("/") >= WRAPPERS_MAX:
        return ""
    if any("/" in path and not path.startswith(f"{home}/") for path in folder.files):
        return ""
    try:
        check_paths([path.removeprefix(f"{home}/") for path in folder.files])
    except BadFiles:
        return ""
    return home


def unread_files(folder: Folder, config: Config) -> list[str]:
    """Return the files that look like configuration, but have no effect."""
    names = {path: posixpath.basename(path).lower() for path in folder.files if path != FILE_NAME}
    similar = (path for path, name in names.items() if _is_similar(name, folder.files[path]))
    return [path for path in similar if not _is_description(folder, path, config)]


def _is_similar(name: str, content: bytes) -> bool:
    return bool(SIMILAR_NAME.match(name) or (POSSIBLE_NAME.fullmatch(name) and URL_TABLE.search(content)))


def _is_description(folder: Folder, path: str, config: Config) -> bool:
    with suppress(BadFiles):
        return text_of(folder.files, path) in config.images.values()
    return False
