"""The terminal driver: turns keys into lines and signals, and echoes them.

It stands in for both Linux's line discipline and a shell's line editor, so every program gets a cursor and a history.
That is for kubectl on your own computer. The page's terminal edits lines in the browser.
"""

import codecs
import re
from typing import NamedTuple

from core.linux.kernel.encoding import from_text, to_bytes
from core.linux.kernel.errors import Signal

END_OF_FILE = "\x04"
"""In a terminal's input, it ends one read. Unlike with a pipe, more input can follow."""
LINE_MAX, HISTORY_MAX, ESCAPE_MAX = 4095, 100, 16
ESCAPE, BACK, CLEAR_TO_END = "\x1b", "\b", "\x1b[K"
CLEAR = "\x1b[H\x1b[J"
UNFINISHED_ESCAPE = re.compile(r"\x1b(\[[0-?]*[ -/]*|O)?")
SIGNALS = {"\x03": Signal.INT, "\x1c": Signal.QUIT, "\x1a": Signal.TSTP}
KEYS = {  # escape sequences, as the control characters that do the same
    **{
        f"{ESCAPE}{mode}{key}": same
        for mode in "[O"
        for key, same in zip("ABCDHF", "\x10\x0e\x06\x02\x01\x05", strict=True)
    },
    f"{ESCAPE}[1~": "\x01",
    f"{ESCAPE}[4~": "\x05",
}
DELETE = f"{ESCAPE}[3~"


class Typed(NamedTuple):
    """The result of some keys, as byte strings. `events` are input for the processes, and signals."""

    echo: str
    events: list[str | Signal]


class Terminal:
    """The line that is being typed, and the earlier ones."""

    def __init__(self) -> None:
        self._line = ""
        self._cursor = 0
        self._history: list[str] = []
        self._age = 0  # how many lines back in the history the shown one is
        self._escape = ""
        self._previous = ""
        self._decoder = codecs.getincrementaldecoder("utf-8")("replace")

    def type(self, data: str) -> Typed:
        """Handle keys. A character or an escape sequence can be split between two calls."""
        events: list[str | Signal] = []
        keys = filter(None, map(self._complete, self._decoder.decode(to_bytes(data))))
        return Typed(from_text("".join(self._press(key, events) for key in keys)), events)

    def _complete(self, character: str) -> str:
        """Return the key that `character` completes, if any."""
        is_repeated_newline = self._previous + character == "\r\n"
        self._previous = character
        key, self._escape = character if character < " " else self._escape + character, ""
        if UNFINISHED_ESCAPE.fullmatch(key) and len(key) < ESCAPE_MAX:
            self._escape = key
        return "" if self._escape or is_repeated_newline else KEYS.get(key, key)

    def _press(self, key: str, events: list[str | Signal]) -> str:
        line, cursor = self._line, self._cursor
        if key in "\r\n":
            if line.strip() and [line] != self._history[-1:]:
                self._history = [*self._history[1 - HISTORY_MAX :], line]
            events.append(from_text(f"{line}\n"))
            return self._finish("\n")
        if key in SIGNALS:
            events.append(SIGNALS[key])
            return self._finish(f"^{chr(ord(key) + 64)}")
        if key == END_OF_FILE and cursor == len(line):
            events.append(from_text(line) + END_OF_FILE)
            return self._finish("")
        if key in "\x10\x0e":  # Ctrl-P and Ctrl-N
            self._age = min(max(self._age + (1 if key == "\x10" else -1), 0), len(self._history))
            return self._show(self._history[-self._age] if self._age else "", "")
        if key == "\t":
            return self._show(line[:cursor] + key, line[cursor:])
        return self._show(*_edit(key, line[:cursor], line[cursor:]))

    def _finish(self, echo: str) -> str:
        rest = self._line[self._cursor :]
        self._line, self._cursor, self._age = "", 0, 0
        return rest + echo

    def _show(self, before: str, after: str) -> str:
        """Replace the line, with the cursor between its parts. Return the output that redraws it."""
        old, cursor, line = self._line, self._cursor, before + after
        if len(line) > LINE_MAX:
            return ""
        self._line, self._cursor = line, len(before)
        if line == old:
            return BACK * (cursor - len(before)) + line[cursor : len(before)]
        same = min(cursor, len(before))
        same = same if line[:same] == old[:same] else 0
        return BACK * (cursor - same) + line[same:] + CLEAR_TO_END * (len(line) < len(old)) + BACK * len(after)


def _edit(key: str, before: str, after: str) -> tuple[str, str]:
    """Return the text on both sides of the cursor after a key."""
    if len(key) == 1 and key.isprintable():
        return before + key, after
    return {
        "\x7f": (before[:-1], after),
        BACK: (before[:-1], after),
        DELETE: (before, after[1:]),
        END_OF_FILE: (before, after[1:]),
        "\x01": ("", before + after),  # Ctrl-A
        "\x05": (before + after, ""),  # Ctrl-E
        "\x02": (before[:-1], before[-1:] + after),  # Ctrl-B
        "\x06": (before + after[:1], after[1:]),  # Ctrl-F
        "\x0b": (before, ""),  # Ctrl-K
        "\x15": ("", after),  # Ctrl-U
        "\x17": (before[: before.rstrip(" ").rfind(" ") + 1], after),  # Ctrl-W
    }.get(key, (before, after))


def next_line(buffer: str) -> tuple[str, bool]:
    """Return what one read gets from a terminal's input, and whether the end of file follows it."""
    line, newline, _ = buffer.partition("\n")
    data, end, _ = line.partition(END_OF_FILE)
    return (data, True) if end else (line + newline, False)


def to_screen(data: str) -> str:
    """Return output as a terminal shows it: each newline also returns the carriage."""
    return data.replace("\n", "\r\n")
