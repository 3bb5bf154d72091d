"""Parses the arguments of a subcommand, and formats its tables."""

from collections.abc import Sequence

from core.kubectl.cli.arguments import Command, Grammar


def parse(name: str, flags: str, args: Sequence[str]) -> Command:
    """Parse the words after `minikube NAME`. `flags` has the notation of kubectl's allowlist. Raises Refused."""
    return Grammar("minikube", {name: flags}, "", {}).parse([name, *args])


def table(header: Sequence[str], rows: Sequence[Sequence[str]]) -> str:
    """Return a table with borders."""
    widths = [max(map(len, column)) for column in zip(header, *rows, strict=True)]
    rule = "|" + "|".join("-" * (width + 2) for width in widths) + "|\n"
    first, *others = ("| " + " | ".join(map(str.ljust, row, widths)) + " |\n" for row in (header, *rows))
    return rule + first + rule + "".join(others) + rule
