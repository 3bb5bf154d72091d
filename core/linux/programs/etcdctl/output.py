"""The output formats of etcdctl and etcdutl: comma-separated rows, tables, JSON, and log lines."""

from collections.abc import Mapping, Sequence
from itertools import zip_longest
from typing import Any

import orjson

from core.linux.kernel.calls import System
from core.linux.kernel.encoding import from_bytes, from_text, to_text
from core.linux.programs.etcdctl.command_line import BAD_FEATURE, CommandError, Invocation
from core.linux.programs.servers.lifecycle import format_time

SIMPLE, TABLE, JSON = "simple", "table", "json"
CELL_WIDTH = 30  # past it, a table breaks a cell at its spaces


def format_of(run: Invocation, *, has_table: bool = False) -> str:
    """Return the value of `--write-out`. Raises CommandError if the command has no such format."""
    chosen = run.flags["write-out"]
    if chosen in ("fields", "protobuf"):
        run.system.not_simulated(f"the output format {chosen}")
    if chosen not in (SIMPLE, TABLE, JSON):
        raise CommandError("unsupported output format", BAD_FEATURE)
    if chosen == TABLE and not has_table:
        raise CommandError("table not supported as output format", BAD_FEATURE)
    return chosen


def print_rows(run: Invocation, header: Sequence[str], rows: Sequence[Sequence[object]], document: Any) -> None:
    """Print a result in the chosen format. `document` is its JSON."""
    cells = [[str(cell).lower() if isinstance(cell, bool) else str(cell) for cell in row] for row in rows]
    chosen = format_of(run, has_table=True)
    if chosen == JSON:
        print_json(run.system, document)
    else:
        lines = table(header, cells) if chosen == TABLE else [", ".join(row) for row in cells]
        run.system.write(from_text("".join(f"{line}\n" for line in lines)))


def print_json(system: System, document: Any) -> None:
    """Print one line of JSON."""
    system.print(from_bytes(orjson.dumps(document)))


def without_zeros(fields: Mapping[str, Any]) -> dict[str, Any]:
    """Return the fields that Go's `omitempty` keeps."""
    return {name: value for name, value in fields.items() if value}


def table(header: Sequence[str], rows: Sequence[Sequence[str]]) -> list[str]:
    """Return the lines of a table with a centered header and right-aligned cells."""
    lines = [line for row in rows for line in zip_longest(*map(_wrap, row), fillvalue="")]
    widths = [max(len(line[column]) for line in (header, *lines)) for column in range(len(header))]
    rule = f"+{'+'.join('-' * (width + 2) for width in widths)}+"
    titles = [
        title.upper().rjust((width + len(title)) // 2).ljust(width) for title, width in zip(header, widths, strict=True)
    ]
    body = [[cell.rjust(width) for cell, width in zip(line, widths, strict=True)] for line in lines]
    return [rule, f"| {' | '.join(titles)} |", rule, *(f"| {' | '.join(line)} |" for line in body), rule]


def human_bytes(size: int) -> str:
    """Return a size in decimal units, with one decimal below 10: `20 kB`, `2.1 GB`."""
    power = (len(str(size)) - 1) // 3
    tenths = (size * 10 + 1000**power // 2) // 1000**power
    number = f"{tenths / 10:.1f}" if tenths < 100 and size >= 10 else f"{tenths / 10:.0f}"
    return f"{number} {('', *'kMGTPE')[power]}B"


def log(system: System, level: str, caller: str, message: str, values: Mapping[str, Any] | None = None) -> None:
    """Write a line of JSON to standard error, as etcd's logger does. Strings in `values` are byte strings."""
    time = format_time(system.time(), "%Y-%m-%dT%H:%M:%S.%fZ")
    fields = {name: to_text(each) if isinstance(each, str) else each for name, each in (values or {}).items()}
    system.print(from_bytes(orjson.dumps({"level": level, "ts": time, "caller": caller, "msg": message} | fields)), 2)


def _wrap(cell: str) -> list[str]:
    if len(cell) <= CELL_WIDTH or " " not in cell:
        return [cell]
    lines: list[str] = []
    for word in cell.split(" "):
        if lines and len(lines[-1]) + 1 + len(word) <= CELL_WIDTH:
            lines[-1] += f" {word}"
        else:
            lines.append(word)
    return [lines[0].rjust(CELL_WIDTH), *lines[1:]]
