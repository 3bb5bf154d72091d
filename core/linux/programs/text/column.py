"""column, which aligns fields as a table, or fills columns with lines."""

import re
from itertools import zip_longest

from core.linux.kernel.calls import System
from core.linux.kernel.encoding import from_text, to_text
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.limits import STRING_MAX
from core.linux.programs.options import Options, fail, parse

LONG = {"table": "t", "separator": "s:", "output-separator": "o:", "table-columns": "N:"}
WIDTH, TAB = 80, 8


def main(system: System) -> None:
    """Read all input, and print it in columns."""
    options, lines = parse(system, "ts:o:N:", LONG), []
    for path in options.operands or [""]:
        try:
            text = system.read_file(path) if path else system.read_all()
        except SystemCallError as error:
            fail(system, f"{path}: {error}")
        system.work(len(text) // 32)
        lines += [line for line in to_text(text).split("\n") if line.strip()]
    if lines:
        system.print(from_text("\n".join(_table(system, options, lines) if "t" in options else _filled(lines))))


def _table(system: System, options: Options, lines: list[str]) -> list[str]:
    separators, gap = re.escape(to_text(options.get("s"))), to_text(options.get("o", "  "))
    rows = [to_text(options.get("N")).split(",")] if "N" in options else []
    rows += [re.split(f"[{separators}]", line) if separators else line.split() for line in lines]
    system.work(len(rows) * max(map(len, rows)) // 32)
    *widths, _ = (max(map(len, column)) for column in zip_longest(*rows, fillvalue=""))
    if len(rows) * sum(width + len(gap) for width in widths) > STRING_MAX:
        system.not_simulated(f"a table of more than {STRING_MAX >> 20} MiB")
    return [gap.join(map(str.ljust, row + [""] * len(widths), [*widths, 0], strict=False)) for row in rows]


def _filled(lines: list[str]) -> list[str]:
    tabs = max(map(len, lines)) // TAB + 1
    height = -(-len(lines) // max(WIDTH // TAB // tabs, 1))
    rows = (lines[start::height] for start in range(height))
    return ["".join(cell + "\t" * (tabs - len(cell) // TAB) for cell in cells) + last for *cells, last in rows]
