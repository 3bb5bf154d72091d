"""Reads the text files that users bring, however their editor saved them, and writes files all at once."""

import codecs
import os
import re
import secrets
import stat
from pathlib import Path

from core.lib.language import noted

ENCODINGS = (
    (codecs.BOM_UTF32_LE, "utf-32"),  # begins like the mark of UTF-16, so it comes first
    (codecs.BOM_UTF32_BE, "utf-32"),
    (codecs.BOM_UTF16_LE, "utf-16"),
    (codecs.BOM_UTF16_BE, "utf-16"),
)
LINE_END = re.compile(r"\r\n?")
BYTE_ORDER_MARK = re.compile("^\ufeff+", re.MULTILINE)  # also after the first line, where files were concatenated

NOT_TEXT = noted("the file is not UTF-8 text: save it with the UTF-8 encoding")
TOO_LARGE = noted("the file is larger than {most} KiB")


class BadText(ValueError):
    """The file cannot be read as text. `line` is where the problem starts."""

    def __init__(self, message: str, line: int = 1) -> None:
        super().__init__(message)
        self.line = line


def normalize_text(text: str) -> str:
    """Remove byte order marks, and end every line with a line feed."""
    text = LINE_END.sub("\n", text)
    return BYTE_ORDER_MARK.sub("", text) if "\ufeff" in text else text


def read_text(path: Path, limit: int) -> str:
    """Read at most `limit` bytes of UTF-8, or of UTF-16 or UTF-32 with a byte order mark. Raises BadText, OSError."""
    with path.open("rb") as file:
        data = file.read(limit + 1)
    if len(data) > limit:
        raise BadText(TOO_LARGE.format(most=limit // 1024))
    return decode_text(data)


def intended_name(name: str) -> str:
    """Return a file name in lowercase, without what Notepad, a hidden extension or a second download has added."""
    return re.sub(r"(?: ?\(\d+\))?(\.\w+)(?:\1|\.txt)?$", r"\1", name.lower())


def decode_text(data: bytes) -> str:
    """Decode the content of a file as `read_text` does. Raises BadText."""
    encoding = next((name for mark, name in ENCODINGS if data.startswith(mark)), "utf-8")
    try:
        text = normalize_text(data.decode(encoding))
    except UnicodeDecodeError as error:
        readable = normalize_text(data[: error.start].decode(encoding, "replace"))
        raise BadText(NOT_TEXT, readable.count("\n") + 1) from None
    if "\0" in text:  # binary data, or UTF-16 without a byte order mark
        raise BadText(NOT_TEXT, text.count("\n", 0, text.index("\0")) + 1)
    return text


def write_file(path: Path, content: bytes, *, mode: int | None = None) -> None:
    """Write all of `content` or nothing: on OSError, an existing file is unchanged and no new file is left.

    Without `mode`, an existing file keeps its permissions.
    """
    exists = path.exists()
    if exists and not path.is_file():  # a device or a pipe cannot be replaced
        path.write_bytes(content)
        return
    target = path.resolve()
    if mode is None and exists:
        mode = stat.S_IMODE(target.stat().st_mode)
    draft = target.with_name(f".{secrets.token_hex(8)}.tmp")
    try:
        with os.fdopen(os.open(draft, os.O_WRONLY | os.O_CREAT | os.O_EXCL, mode or 0o666), "wb") as file:
            file.write(content)
            if exists:  # some file systems report a full disk only here
                file.flush()
                os.fsync(file.fileno())
        draft.replace(target)
    except OSError as error:
        raise OSError(error.errno, error.strerror, str(path)) from None
    finally:
        draft.unlink(missing_ok=True)
