"""Checks the value of a Redis setting against its declaration in `settings.toml`. Pure."""

import re
from collections.abc import Callable
from pathlib import Path

from core.lib.kube.settings.setting import Declarations, Setting, read_declarations

DECLARATIONS = Path(__file__).with_name("settings.toml")
SIZE = re.compile(r"([0-9]{1,19})([kmg]?)(b?)")
LARGEST = (1 << 63) - 1
CLIENT_CLASSES = ("normal", "replica", "slave", "pubsub")


def declarations() -> Declarations:
    """Return every setting of Redis."""
    return read_declarations(DECLARATIONS)["redis"]


def normalized(setting: Setting, words: list[str]) -> str:
    """Return a value as `CONFIG GET` shows it. Raises ValueError with the message of Redis."""
    if len(words) == 1 and setting.arguments[1] > 1:
        words = words[0].split(" ")
    if not setting.takes(len(words)):
        raise ValueError("wrong number of arguments")
    if setting.choices:
        if not all(setting.allows(word.lower()) for word in words):
            raise ValueError(f"argument(s) must be one of the following: {', '.join(setting.choices)}")
        return " ".join(words).lower()
    value = PARSERS[setting.type](" ".join(words))
    if not setting.allows(value):
        raise ValueError(f"argument must be between {setting.min} and {min(setting.max, LARGEST)} inclusive")
    return str(value)


def _matching(pattern: str, error: str) -> Callable[[str], str]:
    def parse(text: str) -> str:
        if not re.fullmatch(pattern, text):
            raise ValueError(error)
        return text

    return parse


_yes_or_no = _matching("yes|no", "argument must be 'yes' or 'no'")
_digits = _matching("0|-?[1-9][0-9]{0,18}", "argument couldn't be parsed into an integer")


def _memory(text: str) -> int:
    if (found := SIZE.fullmatch(text.lower())) is None:
        raise ValueError("argument must be a memory value")
    return int(int(found[1]) * (1024 if found[3] else 1000) ** " kmg".index(found[2] or " "))


def _primary(text: str) -> str:
    if text.lower() == "no one":
        return ""
    if not re.fullmatch("[0-9]{1,5}", port := text.rpartition(" ")[2]) or int(port) > 65535:
        raise ValueError("Invalid master port")
    return text


def _buffer_limits(text: str) -> str:
    words = text.lower().split(" ")
    if len(words) % 4:
        raise ValueError("Wrong number of arguments in buffer limit configuration.")
    if not set(words[::4]).issubset(CLIENT_CLASSES):
        raise ValueError("Invalid client class specified in buffer limit configuration.")
    if not all(SIZE.fullmatch(word) for index, word in enumerate(words) if index % 4):
        raise ValueError("Error in hard, soft or soft_seconds setting in buffer limit configuration.")
    return text


PARSERS: dict[str, Callable[[str], str | int]] = {
    "string": str,
    "bool": lambda text: _yes_or_no(text.lower()),
    "int": lambda text: int(_digits(text)),
    "memory": _memory,
    "memory-or-percent": _matching(
        "(?i)[0-9]+[kmg]?b?|(100|[0-9]{1,2})%", "argument must be a memory or percent value"
    ),
    "octal": _matching("0?[0-7]{1,3}", "argument couldn't be parsed as an octal number"),
    "filename": _matching(r"[^/\\]*", "the value can't be a path, just a filename"),
    "events": _matching("[Ag$lshzxeKEtmdnoc]*", "Invalid event class character. Use 'Ag$lshzxeKEtmdn'."),
    "save": _matching("([0-9]{1,9} [0-9]{1,9}( (?!$)|$))*", "Invalid save parameters"),
    "primary": _primary,
    "buffer-limits": _buffer_limits,
}
