"""Scenario files: text that reads as a lesson and is checked exactly. `core/teaching/scripts/scenario.py` parses them.

`run(path, execute)` executes every command in order and compares; with `rewrite` it writes the real output into the file
instead, for a person to read in the diff.
"""

from collections.abc import Callable
from pathlib import Path

from core.teaching.scripts.scenario import Exchange, parse

Execute = Callable[[list[str], str], str]


def run(path: Path, execute: Execute, *, rewrite: bool = False) -> None:
    """Play the file; AssertionError with file, line and difference where the output is another."""
    exchanges = parse(path.read_text())
    lesson = exchanges[0].expected[0] if exchanges else ""
    assert lesson.startswith("# "), f"{path.name} opens with a paragraph that says what is shown and why"
    written: list[str] = []
    for exchange in exchanges:
        if exchange.command:
            output = execute(exchange.command.split(), "\n".join(exchange.given))
            actual = [line.rstrip() for line in output.rstrip("\n").splitlines()] if output else []
            if not rewrite:
                assert actual == exchange.expected, difference(path, exchange, actual)
            written += [f"> {exchange.command}", *(f"| {line}".rstrip() for line in exchange.given), *actual]
        else:
            written += exchange.expected
    if rewrite:
        path.write_text("\n".join(written) + "\n")


def difference(path: Path, exchange: Exchange, actual: list[str]) -> str:
    wanted, got = "\n".join(exchange.expected), "\n".join(actual)
    where = f"{path.name}:{exchange.line}: > {exchange.command}"
    return f"{where}\n--- expected\n{wanted}\n--- got\n{got}\n(--rewrite updates the file)"
