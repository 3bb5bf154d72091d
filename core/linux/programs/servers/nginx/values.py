"""The types of the arguments of nginx's directives. Each check returns nginx's error, or nothing. Pure."""

import re
from collections.abc import Callable
from math import inf

from core.lib.kube.settings.setting import Declarations, Setting

TIME_PART = re.compile(r"([0-9]{1,12}+)(ms|[yMwdhms]|$) *")
SIZE = re.compile(r"([0-9]{1,18})([kmg]?)")
DAY = 86400
SECONDS = {"y": 365 * DAY, "M": 30 * DAY, "w": 7 * DAY, "d": DAY, "h": 3600, "m": 60, "s": 1, "": 1, "ms": 0.001}
BYTES = {"": 1, "k": 1 << 10, "m": 1 << 20, "g": 1 << 30}
INVALID = '"{name}" directive invalid value'
ERRORS = {
    "switch": 'invalid value "{value}" in "{name}" directive, it must be "on" or "off"',
    "number": '"{name}" directive invalid number',
    "choice": 'invalid value "{value}"',
}


def seconds_of(text: str) -> float | None:
    """Return a time such as `5s` or `1h30m`, or None if it is invalid."""
    if not 0 < len(text) < 100 or TIME_PART.sub("", text):
        return None
    return sum(int(count) * SECONDS[unit] for count, unit in TIME_PART.findall(text))


def bytes_of(text: str) -> int | None:
    """Return a size such as `1m`, or None if it is invalid."""
    found = SIZE.fullmatch(text.lower())
    return int(found[1]) * BYTES[found[2]] if found else None


def _matching(pattern: str) -> Callable[[str], int | None]:
    return lambda text: 1 if re.fullmatch(pattern, text) else None


PARSERS: dict[str, Callable[[str], float | None]] = {
    "switch": _matching("(?i)on|off"),
    "number": lambda text: bytes_of(text) if text.isdecimal() else None,
    "size": lambda text: None if text.endswith(("g", "G")) else bytes_of(text),
    "size-or-variable": lambda text: 0 if "$" in text else bytes_of(text),
    "offset": bytes_of,
    "time": seconds_of,
    "seconds": lambda text: None if "ms" in text else seconds_of(text),
    "expiry": lambda text: 0 if "$" in text else seconds_of(text.lstrip("@+-")),
    "rate": _matching("0*[1-9][0-9]*(r/[sm])?"),
    "zone": _matching("[^:]+:[0-9]+[kKmM]?"),
    "session-cache": _matching("off|none|builtin(:[0-9]+)?|shared:[^:]+:[0-9]+[kKmM]?"),
    "aio": _matching("on|off|threads(=.+)?"),
    "access": _matching("(user|group|all):rw?"),
    "variable": _matching("[$].+"),
    "signed": _matching("[-+]?[0-9]+"),
    "mask": _matching("[01 ]+"),
    "choice": lambda text: None,
}


def value_error(setting: Setting, args: list[str]) -> str:
    """Check each argument. The type has a word for each, and its last word repeats. `choices` are valid in any type."""
    kinds = setting.type.split()
    for index, text in enumerate(args):
        kind = kinds[min(index, len(kinds) - 1)]
        if kind not in PARSERS or text.lower() in map(str.lower, setting.choices):
            continue
        if (value := PARSERS[kind](text)) is None:
            return setting.message(text, ERRORS.get(kind, INVALID))
        if not setting.allows(value):
            rule = "between {min} and {max}" if setting.max < inf else "equal to or greater than {min}"
            return setting.message(text, f"value must be {rule}")
    return ""


def parameter_error(parameters: Declarations, args: list[str]) -> str:
    """Check arguments such as `burst=5` and `nodelay`. One of the type `word` has no value."""
    for text in args:
        name, has_value, value = text.partition("=")
        if name not in parameters or bool(has_value) == (parameters[name].type == "word"):
            return f'invalid parameter "{text}"'
        if value_error(parameters[name], [value]):
            return parameters[name].message(text, 'invalid parameter "{value}"')
    return ""
