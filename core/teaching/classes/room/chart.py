"""A poll as the room view draws it. Pure."""

from dataclasses import dataclass

TEXT_SIZES = ((420, "large"), (620, "medium"))  # the size for a poll of up to so many characters
LINE = 60  # characters; a short choice still takes a line
MARK = 20  # characters; the room for the words that mark a correct answer or a misconception


@dataclass(frozen=True, slots=True)
class Bar:
    """One answer. `count` and `percent` are None while the responses are hidden."""

    label: str
    count: int | None = None
    percent: int | None = None
    is_correct: bool = False


@dataclass(frozen=True, slots=True)
class Chart:
    """It holds only what the class may see now.

    note            a remark below the bars, such as a correct answer that has no bar
    misconceptions  the false beliefs that the answer disproves
    """

    question: str
    answered: int
    bars: tuple[Bar, ...]
    note: str = ""
    misconceptions: tuple[str, ...] = ()

    @property
    def text_size(self) -> str:
        """The largest type in which the poll fits on the screen."""
        lines = (*(bar.label for bar in self.bars), *self.misconceptions)
        marks = sum(bar.is_correct for bar in self.bars) + len(self.misconceptions)
        length = len(self.question) + len(self.note) + MARK * marks + sum(max(LINE, len(line)) for line in lines)
        return next((size for most, size in TEXT_SIZES if length <= most), "small")


def counted_bar(label: str, count: int, total: int, *, is_correct: bool = False) -> Bar:
    """Return a bar for `count` out of `total`."""
    return Bar(label, count, round(100 * count / total) if total else 0, is_correct)
