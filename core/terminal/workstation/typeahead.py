"""Holds pasted lines until the shell asks for them, so that a command cannot read the commands after it."""

import re
from collections import deque

from core.simulator.engine.files import normalize_text
from core.terminal.workstation.limits import PASTED_MAX

COPIED_PROMPT = re.compile(r"^\s*\$(?:\s+|$)")
BLANKS_AFTER_BACKSLASH = re.compile(r"(?<=[ \t]\\)[ \t]+$")
HERE_DOCUMENT = re.compile(r"""(?<!<)<<-?[ \t]*['"\\]?(\w+)""")
CONTROL = re.compile("[\x00-\x08\x0b-\x1f\x7f]")


def clean(text: str) -> str:
    """Return typed or pasted text with plain line ends and without control characters."""
    return CONTROL.sub("", normalize_text(text))


class Typeahead:
    """The lines that the shell has not read yet."""

    def __init__(self) -> None:
        self._lines: deque[str] = deque()
        self._delimiter: str | None = None

    def __bool__(self) -> bool:
        return bool(self._lines)

    def add(self, text: str) -> bool:
        """Queue the lines of a text. Return False, and queue none, if that would exceed the limit."""
        if len(text) + sum(map(len, self._lines)) + len(self._lines) > PASTED_MAX:
            return False
        self._lines += clean(text).removesuffix("\n").split("\n")
        return True

    def clear(self) -> None:
        """Drop the lines, as Ctrl-C does."""
        self._lines.clear()

    def take(self, *, is_continuation: bool) -> str:
        """Return the next line, or the rest of a here-document.

        Commands are often copied from a tutorial, so this drops a leading `$ `, and blanks after a final backslash.
        """
        if is_continuation and self._delimiter is not None and self._delimiter in self._lines:
            count, self._delimiter = self._lines.index(self._delimiter) + 1, None
            return "\n".join(self._lines.popleft() for _ in range(count))
        line = BLANKS_AFTER_BACKSLASH.sub("", self._lines.popleft())
        if not is_continuation:
            line, self._delimiter = COPIED_PROMPT.sub("", line), None
        if self._delimiter is None and (found := HERE_DOCUMENT.search(line)):
            self._delimiter = found[1]
        return line
