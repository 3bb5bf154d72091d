"""The result of a shell command that ran without a terminal."""

from typing import NamedTuple


class ShellResult(NamedTuple):
    """`output` has standard output and standard error."""

    output: str
    status: int
