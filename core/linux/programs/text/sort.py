"""sort: orders lines by their bytes, as in the C locale."""

import re
from collections.abc import Callable
from itertools import groupby
from typing import Any

from core.linux.kernel.calls import System
from core.linux.programs.options import fail, parse
from core.linux.programs.text.inputs import Inputs, join_lines

FLAGS = "nghVfrb"
KEY = re.compile(
    rf"([1-9]\d{{0,5}})(?:\.([1-9]\d{{0,5}}))?([{FLAGS}]*)(?:,([1-9]\d{{0,5}})(?:\.(\d{{1,6}}))?([{FLAGS}]*))?"
)
NUMBER = re.compile(r"[ \t]*(-?(?:\d+\.?\d*|\.\d+))([KMGTk]?)", re.ASCII)
FIELD = re.compile(r"[ \t]*[^ \t]+|[ \t]+")
LONG = {"reverse": "r", "numeric-sort": "n", "unique": "u", "key": "k:", "version-sort": "V", "human-numeric-sort": "h"}
Key = tuple[Callable[[str], Any], bool]


def main(system: System) -> int:
    """Sort by each key, and then by the whole line."""
    options = parse(system, f"{FLAGS}usk:t:o:", LONG, status=2)
    flags = "".join(flag for flag in FLAGS if flag in options)
    keys = [_key(system, text, options.get("t"), flags) for text in options.all("k")] or [(_by(flags), "r" in flags)]
    inputs = Inputs(system, options.operands)
    lines = inputs.all_lines()
    if inputs.failed:
        return 2
    if "s" not in options and "u" not in options:
        lines.sort(reverse="r" in flags)
    for key, is_reversed in reversed(keys):
        system.work(len(lines) // 4)
        lines.sort(key=key, reverse=is_reversed)
    if "u" in options:
        lines = [next(equal) for _, equal in groupby(lines, lambda line: [key(line) for key, _ in keys])]
    if "o" in options:
        system.write_file(options.get("o"), join_lines(lines))
    else:
        system.write(join_lines(lines))
    return 0


def _key(system: System, text: str, separator: str, inherited: str) -> Key:
    if (found := KEY.fullmatch(text)) is None:
        fail(system, f"invalid key '{text}'", 2)
    flags = found[3] + (found[6] or "") or inherited
    by, first, last = _by(flags), int(found[1]) - 1, int(found[4]) if found[4] else None

    def key(line: str) -> Any:
        fields = (line.split(separator) if separator else FIELD.findall(line))[first:last]
        if fields and int(found[5] or 0):
            fields[-1] = fields[-1][: int(found[5])]
        return by(separator.join(fields)[int(found[2] or 1) - 1 :])

    return key, "r" in flags


def _by(flags: str) -> Callable[[str], Any]:
    def number(text: str) -> tuple[int, float]:
        found = NUMBER.match(text)
        unit = " KMGT".index(found[2].upper() or " ") if found and "h" in flags else 0
        return unit, float(found[1]) if found else 0.0

    def version(text: str) -> list[tuple[str, float]]:
        return [(letters, float(digits or -1)) for letters, digits in re.findall(r"([^0-9]*)([0-9]*)", text)]

    def plain(text: str) -> str:
        text = text.lstrip(" \t") if "b" in flags else text
        return text.upper() if "f" in flags else text

    return number if set("ngh") & set(flags) else version if "V" in flags else plain
