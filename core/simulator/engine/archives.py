"""Lists the files of a zip archive, whether Finder, Explorer or a command made it."""

import unicodedata
import zipfile
import zlib
from collections.abc import Iterator
from typing import IO

from core.lib.language import Phrase, phrase

METHODS = (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED)
"""The compression methods that `zipfile` unpacks in bounded pieces."""
SYSTEM_FILES = frozenset({"__macosx", "thumbs.db", "ehthumbs.db", "desktop.ini", "icon\r"})

ZIP_ERRORS = (zipfile.BadZipFile, zlib.error, EOFError, OSError, RuntimeError, ValueError)
"""What `zipfile` raises for an archive that it cannot unpack."""
SHOWN_MAX = 200  # bytes of a path in a message

NAME_NOT_UTF8 = phrase(
    "the name {name!r} is not UTF-8; use only ASCII in file names, or create the zip file with UTF-8 names"
)


def open_zip(file: IO[bytes]) -> zipfile.ZipFile:
    """Read all names as UTF-8, which Finder writes without the flag for it. Raises UnicodeDecodeError, ZIP_ERRORS."""
    return zipfile.ZipFile(file, metadata_encoding="utf-8")


def name_problem(error: UnicodeDecodeError) -> Phrase:
    """Return the message for a name that `open_zip` could not read."""
    return NAME_NOT_UTF8.format(name=error.object[:SHOWN_MAX].decode(errors="replace"))


def user_files(archive: zipfile.ZipFile) -> Iterator[tuple[str, zipfile.ZipInfo]]:
    """Yield each file with its path, which has forward slashes. Skip hidden files and those that a system adds."""
    for info in archive.infolist():
        path = member_path(info)
        if not path.endswith("/") and not any(map(_is_ignored, path.split("/"))):
            yield path, info


def member_path(info: zipfile.ZipInfo) -> str:
    """Return the path of a member, with forward slashes and composed accents."""
    return unicodedata.normalize("NFC", info.filename).replace("\\", "/")


def _is_ignored(name: str) -> bool:
    return name.lower() in SYSTEM_FILES or (name.startswith(".") and name not in (".", ".."))
