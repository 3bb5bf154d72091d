"""A matrix as the browser receives it. All text is translated."""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from typing import NamedTuple

from core.lib.kube.objects import Key
from core.lib.language import tr

SIDE_MAX = 80  # rows, and columns
LISTED_MAX = 20  # reasons in a cell, and items in a reason
ALL, SOME, NONE = "all", "some", "none"


class Filters(NamedTuple):
    """The text that a row's or a column's heading must contain, and whether built-in bindings get rows."""

    rows: str = ""
    columns: str = ""
    has_built_in: bool = False


@dataclass(frozen=True, slots=True)
class Heading:
    """`detail` is the second line, such as a namespace. The name of the `workload` decides the color of the `icon`."""

    name: str
    detail: str = ""
    icon: str = field(default="", compare=False)
    workload: str = field(default="", compare=False)

    def contains(self, text: str) -> bool:
        """Return whether it passes a filter."""
        return text.strip().lower() in f"{self.detail}/{self.name}".lower()


@dataclass(frozen=True, slots=True)
class Link:
    """`subject` opens the object in the inspector."""

    kind: str
    name: str
    subject: str

    @classmethod
    def to(cls, kind: str, resource: str, key: Key | str) -> Link:
        """Return the link to an object."""
        return cls(kind, str(key), f"object/{resource}/{key}")


@dataclass(frozen=True, slots=True)
class Reason:
    """One statement about a cell, with the objects behind it."""

    text: str
    links: tuple[Link, ...] = ()


@dataclass(frozen=True, slots=True)
class Cell:
    """`extent` is ALL, SOME or NONE. `cause` names the policies or bindings that decide it."""

    extent: str
    text: str
    cause: str
    reasons: tuple[Reason, ...]


@dataclass(frozen=True, slots=True)
class Matrix:
    """Most cells are equal, so `grid` has indexes into `cells`."""

    rows: list[Heading] = field(default_factory=list)
    columns: list[Heading] = field(default_factory=list)
    grid: list[list[int]] = field(default_factory=list)
    cells: list[Cell] = field(default_factory=list)
    note: str = ""


def build_matrix[RowT, ColumnT](
    rows: Mapping[Heading, RowT],
    columns: Mapping[Heading, ColumnT],
    cell_of: Callable[[RowT, ColumnT], Cell],
    filters: Filters,
) -> Matrix:
    """Compute the cells of the rows and columns that pass the filters."""
    left = [each for each in rows if each.contains(filters.rows)]
    top = [each for each in columns if each.contains(filters.columns)]
    if not left or not top:
        return Matrix(note=tr("Nothing matches the filters."))
    note = ""
    if max(len(left), len(top)) > SIDE_MAX:
        note = tr(
            "The matrix shows at most {count} rows and columns. Use the filters to see the others.", count=SIDE_MAX
        )
    left, top = left[:SIDE_MAX], top[:SIDE_MAX]
    indexes: dict[Cell, int] = {}
    grid = [[indexes.setdefault(cell_of(rows[row], columns[each]), len(indexes)) for each in top] for row in left]
    return Matrix(left, top, grid, list(indexes), note)


def listed(texts: Iterable[str]) -> str:
    """Join the different texts, up to LISTED_MAX."""
    found = list(dict.fromkeys(texts))
    return ", ".join(found if len(found) <= LISTED_MAX else [*found[:LISTED_MAX], "…"])
