"""Escapes control characters in text for the host's terminal. A container or a field can supply any of them. Pure."""

import logging
import re
import unicodedata

UNPRINTABLE = ("Cc", "Cf", "Cs", "Zl", "Zp")  # Unicode categories that can move the cursor or reorder a line
JOINERS = "\u200c\u200d"  # part of the spelling of Persian names and of emoji
BYTE_ORDER_MARK = "\ufeff"
LINE_END = re.compile(r"(\r?\n)")


def escaped(line: str) -> str:
    """Escape every control character but the tab."""
    if line.isprintable():
        return line
    return "".join(ascii(character)[1:-1] if _is_control(character) else character for character in line)


def escaped_lines(text: str) -> str:
    """Like `escaped`, but keep the line ends, and the byte order mark that a CSV file can start with."""
    body = text.removeprefix(BYTE_ORDER_MARK)
    parts = LINE_END.split(body)
    parts[::2] = map(escaped, parts[::2])
    return text[: len(text) - len(body)] + "".join(parts)


def _is_control(character: str) -> bool:
    return character != "\t" and character not in JOINERS and unicodedata.category(character) in UNPRINTABLE


class EscapingFormatter(logging.Formatter):
    """Formats a log record, whose message and traceback can quote an object."""

    def format(self, record: logging.LogRecord) -> str:
        """Return the escaped text of the record."""
        return escaped_lines(super().format(record))
