"""The errors in a lab's files, and how a reader collects them so that the author sees all of them at once."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager


class BadLab(ValueError):
    """An error at a line of a file. `str()` is `lesson.md:12: what is wrong`."""

    def __init__(self, place: str, line: int, message: str) -> None:
        super().__init__(f"{place}:{line}: {message}")
        self.place, self.line = place, line
        self.problems: Sequence[BadLab] = (self,)


class SeveralProblems(BadLab):
    """One or more errors. `str()` has a line for each of `problems`."""

    def __init__(self, problems: Sequence[BadLab]) -> None:
        super().__init__(problems[0].place, problems[0].line, "")
        self.args, self.problems = ("\n".join(map(str, problems)),), problems


class Problems(list[BadLab]):
    """The errors that have been found so far."""

    @contextmanager
    def collecting(self) -> Iterator[None]:
        """Add the error that ends the block, and continue after the block."""
        try:
            yield
        except BadLab as error:
            self.extend(error.problems)

    def in_order(self) -> list[BadLab]:
        """Return each error once, by file and line."""
        return sorted({str(each): each for each in self}.values(), key=lambda each: (each.place, each.line))

    def raise_any(self) -> None:
        """Raise BadLab with all errors, if there are any."""
        if self:
            raise SeveralProblems(self.in_order())
