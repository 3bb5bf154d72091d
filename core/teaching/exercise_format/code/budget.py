"""How much a program may do. Steps are its only currency: they stand for time, and for memory as well."""

from typing import Any

from core.lib.language import phrase

LETTERS = 16  # of a text cost as much as one step

ENDLESS = phrase("the program ran too long and was stopped; check for an endless loop")
PYTHON_SAYS = phrase("{error_of_python}")  # which is English: another language quotes it


class Stopped(Exception):
    """The program cannot go on; `why` says it to whoever wrote it, `line` is where. 0: nowhere in particular."""

    def __init__(self, why: str, line: int = 0) -> None:
        super().__init__(why)
        self.why = why
        self.line = line

    def __str__(self) -> str:
        return str(self.message)

    @property
    def message(self) -> str:
        """Where and why, as a phrase."""
        return phrase("line {line}: {why}", line=self.line, why=self.why) if self.line else self.why


class Budget:
    """Steps that are left."""

    __slots__ = ("left",)

    def __init__(self, steps: int) -> None:
        self.left = steps

    def spend(self, steps: int) -> None:
        """Pay, before it is done. Raises Stopped."""
        self.left -= steps
        if self.left < 0:
            raise Stopped(ENDLESS)

    def spend_on(self, value: Any, times: int = 1) -> None:
        """Pay for reading or making a text, or the entries of anything else, so many times. Raises Stopped."""
        size = len(value) * max(0, times)
        self.spend(1 + (size // LETTERS if isinstance(value, str) else size))
