"""Prints the API server's tables as kubectl does, keeping column widths stable while rows are added. No I/O."""

from collections.abc import Iterable, Sequence

from core.kubernetes.apiserver.tables.columns import labels_text
from core.lib.apimachinery.templates.govalues import go_text
from core.lib.kube.objects import Obj, labels_of

GAP, WIDTH_MIN = 3, 6  # of `GetNewTabWriter`


class Printer:
    """Prints one table, piece by piece. Each of `labels` gets a column of its own."""

    def __init__(
        self, *, wide: bool = False, namespaces: bool = False, labels: Sequence[str] = (), all_labels: bool = False
    ) -> None:
        self.wide = wide
        self.namespaces = namespaces
        self.labels = labels
        self.all_labels = all_labels
        self.widths: list[int] = []

    def cells(self, table: Obj, prefix: str = "") -> list[list[str]]:
        """Return the header and the rows of a Table. `prefix` precedes each name when several kinds are listed."""
        columns = table["columnDefinitions"]
        shown = [number for number, column in enumerate(columns) if self.wide or not column["priority"]]
        more = [label.rpartition("/")[2] for label in self.labels] + ["labels"] * self.all_labels
        header = [*["namespace"] * self.namespaces, *(columns[number]["name"] for number in shown), *more]
        rows = [[name.upper() for name in header]]
        for row in table["rows"]:
            labels = labels_of(row["object"])
            rows.append(
                [row["object"]["metadata"].get("namespace", "")] * self.namespaces
                + [prefix * (columns[number]["format"] == "name") + cell_of(row["cells"][number]) for number in shown]
                + [labels.get(label, "") for label in self.labels]
                + [labels_text(labels)] * self.all_labels
            )
        return rows

    def lines(self, rows: Iterable[Sequence[str]]) -> str:
        """Return rows in columns that are as wide as their widest cell so far."""
        rows = list(rows)
        for row in rows:
            widths = [max(len(text) + GAP, WIDTH_MIN) for text in row]
            self.widths = [max(pair) for pair in zip(self.widths or widths, widths, strict=True)]
        return "".join(f"{''.join(map(str.ljust, row[:-1], self.widths, strict=False))}{row[-1]}\n" for row in rows)


def cell_of(value: object) -> str:
    """Return a cell as one line."""
    first, more, _ = ("" if value is None else go_text(value)).partition("\n")
    return f"{first}..." if more else first
