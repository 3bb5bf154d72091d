"""Lists the files of a zip archive, whether Finder, Explorer or a command made it."""

import unicodedata
import zipfile
import zlib
from collections.abc import Iterator
from contextlib import suppress

UTF8_FLAG = 0x800
METHODS = (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED)
"""The compression methods that `zipfile` unpacks in bounded pieces."""
SYSTEM_FILES = frozenset({"__macosx", "thumbs.db", "ehthumbs.db", "desktop.ini", "icon\r"})

ZIP_ERRORS = (zipfile.BadZipFile, zlib.error, EOFError, OSError, RuntimeError, ValueError)
"""What `zipfile` raises for an archive that it cannot unpack."""


def user_files(archive: zipfile.ZipFile) -> Iterator[tuple[str, zipfile.ZipInfo]]:
    """Yield each file with its path, which has forward slashes. Skip hidden files and those that a system adds."""
    for info in archive.infolist():
        path = member_path(info)
        if not path.endswith("/") and not any(map(_is_ignored, path.split("/"))):
            yield path, info


def member_path(info: zipfile.ZipInfo) -> str:
    """Return the path of a member, with forward slashes."""
    return _decode_name(info).replace("\\", "/")


def _decode_name(info: zipfile.ZipInfo) -> str:
    name = info.filename
    if not info.flag_bits & UTF8_FLAG:  # Finder writes UTF-8 without setting the flag
        with suppress(UnicodeError):
            name = name.encode("cp437").decode()
    return unicodedata.normalize("NFC", name)


def _is_ignored(name: str) -> bool:
    return name.lower() in SYSTEM_FILES or (name.startswith(".") and name not in (".", ".."))
