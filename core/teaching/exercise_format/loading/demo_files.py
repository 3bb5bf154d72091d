"""Recognizes and names the demo scripts among an instructor's files."""

import re
from contextlib import suppress
from pathlib import Path, PurePath
from typing import IO
from zlib import crc32

from core.teaching.exercise_format.loading.loader import PLACE, folder_slug

SCRIPT_FILES = ("scripts.txt", "solution.txt", "designs.txt")  # of an exercise
STEM_MAX = 35  # characters, so that `demo-STEM` fits into the name of an upload
HEAD_SIZE = 8192  # bytes
SIGNATURE = re.compile(rb"(?im)(?:^|\r)\W{0,4}>\W{0,4}(?:cluster\W{0,8}(?:--|$)|clu\w+\W+(?:members|workers|release) )")
"""A `cluster` line, even a mistyped one. Solutions and set-ups have none."""


def script_stem(path: PurePath) -> str:
    """Return `01-my-demo` for `01 My Demo.txt`. A checksum keeps long names and non-Latin names distinct."""
    slug = folder_slug(path.stem)
    if 0 < len(slug) <= STEM_MAX:
        return slug
    return folder_slug(f"{slug[: STEM_MAX - 9] or 'demo'}-{crc32(ascii(path.stem).encode()):x}")


def script_name(path: PurePath) -> str:
    """Return the name of a demo in URLs and commands. As for a lab, a leading number only sets the order."""
    return PLACE.sub("", script_stem(path))


def has_script_name(path: PurePath) -> bool:
    """Return whether this is a text file that is neither hidden nor a part of a lab."""
    return (
        path.suffix.lower() == ".txt"
        and not path.name.startswith(".")
        and f"{script_stem(path)}.txt" not in SCRIPT_FILES
    )


def looks_like_script(file: IO[bytes]) -> bool:
    """Return whether a file in any encoding is meant as a demo script, even if it is invalid."""
    return bool(SIGNATURE.search(file.read(HEAD_SIZE).replace(b"\0", b"")))


def scripts_in(folder: Path, name: str | None = None) -> list[Path]:
    """Return the demo scripts in a folder, or only those with this name."""
    found = []
    for path in sorted(filter(has_script_name, folder.glob("*"))):
        if name in (None, script_name(path)) and path.is_file():
            with suppress(OSError), path.open("rb") as file:
                found += [path] if looks_like_script(file) else []
    return found
