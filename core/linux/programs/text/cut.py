"""cut: prints some fields or bytes of each line."""

import re

from core.linux.kernel.calls import System
from core.linux.programs.options import fail, parse
from core.linux.programs.text.inputs import Inputs

RANGE = re.compile(r"([1-9]\d{0,8})?(-)?([1-9]\d{0,8})?", re.ASCII)
LONG = {"delimiter": "d:", "fields": "f:", "characters": "c:", "bytes": "b:", "only-delimited": "s"}


def main(system: System) -> int:
    """Print the parts in the order of the line."""
    options = parse(system, "d:f:c:b:s", LONG)
    lists = [value for name, value in options.given if name in "fcb"]
    if len(lists) != 1:
        fail(system, "expected a list of bytes, characters, or fields")
    ranges, delimiter = _ranges(system, lists[0]), options.get("d", "\t")
    if len(delimiter) != 1:
        fail(system, "the delimiter must be a single character")

    def cut(line: str) -> str | None:
        system.work(len(ranges) // 32)
        if "f" not in options:
            return "".join(line[start:end] for start, end in ranges)
        if delimiter not in line:
            return None if "s" in options else line
        fields = line.split(delimiter)
        return delimiter.join(field for start, end in ranges for field in fields[start:end])

    return Inputs(system, options.operands).map_lines(cut)


def _ranges(system: System, text: str) -> list[tuple[int, int]]:
    """Return sorted slices that do not overlap."""
    given = []
    for part in text.split(","):
        found = RANGE.fullmatch(part)
        if found is None or not (found[1] or found[3]):
            fail(system, f"invalid range {part}")
        given.append((int(found[1] or 1) - 1, int(found[3] or 1 << 40) if found[2] else int(found[1])))
    merged: list[tuple[int, int]] = []
    for start, end in sorted(given):
        merged.append((max(start, merged[-1][1]), max(end, merged[-1][1])) if merged else (start, end))
    return merged
