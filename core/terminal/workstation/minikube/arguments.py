"""Parses the arguments of a subcommand, and formats its tables."""

from collections.abc import Sequence

from core.terminal.kubectl.cli.arguments import Command, Grammar

FLAGS = {
    **dict.fromkeys(("addons", "ip", "status", "tunnel", "version"), ""),
    "service": "namespace/n= url https all",
    "ssh": "node/n=",
}
"""By subcommand, in the notation of kubectl's allowlist."""


def parse(name: str, args: Sequence[str]) -> Command:
    """Parse the words after `minikube NAME`. Raises Refused."""
    return Grammar("minikube", FLAGS, "", {}).parse([name, *args])


def table(header: Sequence[str], rows: Sequence[Sequence[str]]) -> str:
    """Return a table with borders."""
    widths = [max(map(len, column)) for column in zip(header, *rows, strict=True)]
    rule = "|" + "|".join("-" * (width + 2) for width in widths) + "|\n"
    first, *others = ("| " + " | ".join(map(str.ljust, row, widths, strict=False)) + " |\n" for row in (header, *rows))
    return rule + first + rule + "".join(others) + rule
