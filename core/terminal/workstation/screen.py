"""Filters output before the browser's terminal interprets it. Logs and objects can hold any bytes, from anybody.

Colors pass. Any other control character is shown as a symbol, so that it cannot hide or replace text, set the title or
the clipboard, or make the terminal type a response. A shell in a container may also move the cursor and erase.
"""

import codecs
import re

from core.linux.kernel.encoding import to_bytes
from core.linux.kernel.terminal import CLEAR

CLEAR_SCREEN = "\ue000"
"""Stands for `clear` in a terminal's output. Programs write byte strings, which cannot contain it."""

PICTURES = 0x2400  # where Unicode has a symbol for each control character
CONTROL = "[\x00-\x08\x0b-\x1f\x7f-\x9f]"
STYLE = "(?:0?[0-4]?|2[2-4]|3[0-79]|9[0-7])"  # reset, bold, faint, italic, underline, and the 16 colors of text
COLOR = rf"\x1b\[{STYLE}(?:;{STYLE}){{0,4}}m"
CURSOR = r"[\r\x08]|\x1b\[(?:\d{1,3}(?:;\d{1,3})?)?[A-DGH]|\x1b\[[0-2]?[JK]"
IN_LINE_MODE, IN_RAW_MODE = re.compile(f"({COLOR})|{CONTROL}"), re.compile(f"({COLOR}|{CURSOR})|{CONTROL}")
UNFINISHED = re.compile(r"\x1b(?:\[[\d;]{0,16})?\Z")


def printable(text: str) -> str:
    """Replace every control character but the tab and the line feed with a symbol."""
    return re.sub(CONTROL, lambda found: _symbol(found[0]), text)


def with_colors(text: str) -> str:
    """Like `printable`, but keep the sequences that set a color."""
    return IN_LINE_MODE.sub(_keep_or_show, text)


class Screen:
    """Turns a terminal's output into text. A character or an escape sequence can be split between two calls."""

    def __init__(self) -> None:
        self._decoder = codecs.getincrementaldecoder("utf-8")("replace")
        self._unfinished = ""
        self._ends_with_return = False

    def show(self, data: str, *, is_raw: bool) -> str:
        """Return the text for a byte string."""
        return CLEAR.join(self._filter(part, is_raw) for part in data.split(CLEAR_SCREEN))

    def flush(self) -> str:
        """Return what was held back, because the command has ended."""
        text, self._unfinished = self._unfinished + self._decoder.decode(b"", final=True), ""
        return printable(text)

    def _filter(self, data: str, is_raw: bool) -> str:
        text = self._unfinished + self._decoder.decode(to_bytes(data))
        end = found.start() if (found := UNFINISHED.search(text, max(len(text) - 20, 0))) else len(text)
        text, self._unfinished = text[:end], text[end:]
        follows_return, self._ends_with_return = self._ends_with_return, text.endswith("\r") and not is_raw
        if is_raw:
            return IN_RAW_MODE.sub(_keep_or_show, text)
        text = text.removeprefix("\n") if follows_return else text
        return with_colors(text.replace("\r\n", "\n").replace("\r", "\n"))


def _keep_or_show(found: re.Match[str]) -> str:
    return found[1] or _symbol(found[0])


def _symbol(character: str) -> str:
    return chr(PICTURES + ord(character)) if character < " " else "\ufffd"
