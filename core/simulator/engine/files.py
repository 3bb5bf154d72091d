"""Reads the text files that users bring, and writes files all at once."""

import os
import re
import secrets
import stat
from pathlib import Path

from yaml.reader import Reader, ReaderError

from core.lib.language import noted

LINE_END = re.compile(r"\r\n?")
BYTE_ORDER_MARK = re.compile("^\ufeff+", re.MULTILINE)  # also after the first line, where files were concatenated

NOT_TEXT = noted("the file is not UTF-8 text: save it with the UTF-8 encoding")
TOO_LARGE = noted("the file is larger than {most} KiB")


class BadText(ValueError):
    """The file cannot be read as text. `line` is where the problem starts."""

    def __init__(self, message: str, line: int = 1) -> None:
        super().__init__(message)
        self.line = line


class _YamlReader(Reader):
    def check_printable(self, data: str) -> None:
        """Leave control characters to the parser, whose errors have a line."""


def normalize_text(text: str) -> str:
    """Remove byte order marks, and end every line with a line feed."""
    text = LINE_END.sub("\n", text)
    return BYTE_ORDER_MARK.sub("", text) if "\ufeff" in text else text


def read_text(path: Path, limit: int) -> str:
    """Read at most `limit` bytes as `decode_text` does. Raises BadText, OSError."""
    with path.open("rb") as file:
        data = file.read(limit + 1)
    if len(data) > limit:
        raise BadText(TOO_LARGE.format(most=limit // 1024))
    return decode_text(data)


def decode_text(data: bytes) -> str:
    """Return the normalized text of a file in UTF-8, with or without a byte order mark. Raises BadText."""
    try:
        text = data.decode("utf-8-sig")
    except UnicodeDecodeError as error:
        raise BadText(NOT_TEXT, _line_after(error.object[: error.start])) from None
    return _checked_text(text)


def decode_yaml(data: bytes) -> str:
    """Like `decode_text`, for a manifest. As with kubectl, it can also be UTF-16 with a byte order mark."""
    try:
        text = _YamlReader(data).prefix(len(data) + 1)
    except ReaderError as error:
        raise BadText(NOT_TEXT, _line_after(data[: error.position])) from None
    return _checked_text(text.removesuffix("\0"))  # the reader marks the end of its input with a NUL


def _line_after(start: bytes) -> int:
    return max(start.count(b"\n"), start.count(b"\r")) + 1


def _checked_text(text: str) -> str:
    """Binary data, and UTF-16 without a byte order mark, can be valid UTF-8 with NUL characters."""
    text = normalize_text(text)
    if "\0" in text:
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
