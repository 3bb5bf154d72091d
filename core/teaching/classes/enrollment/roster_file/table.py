"""Turns the bytes of a CSV file into numbered rows, whatever its delimiter."""

import csv
import io
import re
from collections import Counter
from dataclasses import dataclass
from itertools import islice

from core.lib.language import marked, tr
from core.simulator.engine.files import normalize_text

FILE_MAX = 1 << 20  # bytes
ROWS_MAX = 2000  # rows that are not blank
COLUMNS_MAX = 1000
HEAD_ROWS = 30  # rows that are searched for the delimiter and the header
DELIMITERS = "\t;,|"  # a comma can be part of a name, so a tab or a semicolon wins a tie
SEPARATOR_LINE = re.compile(r'\A"?sep=([^\w" \n])"?[\t;,]*(?=\n|$)', re.IGNORECASE)
DEFAULT_ENCODING = "utf-8"
ENCODINGS = {
    DEFAULT_ENCODING: "UTF-8",
    "cp1252": "Windows-1252 (Excel, CSV)",
    "utf-16": "UTF-16 (Excel, Unicode Text)",
    "mac_roman": "Mac OS Roman (Excel, Macintosh CSV)",
    "cp850": "CP850 (Excel, MS-DOS CSV)",
    **{f"cp{page}": f"Windows-{page}" for page in (1250, 1251, *range(1253, 1258))},
    "gb18030": "GBK",
    "big5": "Big5",
    "cp932": "Shift JIS",
    "cp949": "EUC-KR",
}
WORKBOOK_MARKS = (b"PK\x03\x04", b"\xd0\xcf\x11\xe0")  # .xlsx, .ods and .numbers; .xls

WORKBOOK = marked("The workbook cannot be read. Save it as .xlsx without a password, or as CSV.")
NOT_CSV = marked("The file is not CSV text. Save the roster as CSV in UTF-8.")
WRONG_ENCODING = marked(
    "The file is not in the encoding {encoding}. Select the one in which it was saved, or save it as CSV in UTF-8."
)
UNKNOWN_ENCODING = marked("The encoding must be one of {names}.")
UNCLOSED = marked("A quotation mark is not closed.")


class BadRoster(ValueError):
    """The file, or its row number `row`, cannot be read. The message is translated."""

    def __init__(self, message: str, row: int | None = None) -> None:
        super().__init__(message)
        self.row = row


class WrongEncoding(BadRoster):
    """Another encoding may fit the file."""


@dataclass(frozen=True, slots=True)
class Row:
    """`number` counts from 1 and includes blank rows, as in a spreadsheet."""

    number: int
    cells: tuple[str, ...]

    def cell(self, column: int | None) -> str:
        """Return the text in a column, or an empty string if the row has no such column."""
        return self.cells[column] if column is not None and 0 <= column < len(self.cells) else ""

    @property
    def width(self) -> int:
        """The number of cells, without the empty ones at the end."""
        return max((column + 1 for column, text in enumerate(self.cells) if text), default=0)


def decode(data: bytes, encoding: str) -> str:
    """Return the text of a file in one of the `ENCODINGS`. Raises BadRoster."""
    if len(data) > FILE_MAX:
        raise BadRoster(tr("The file is larger than {most} KiB.", most=FILE_MAX // 1024))
    if data.startswith(WORKBOOK_MARKS):
        raise BadRoster(tr(WORKBOOK))
    if encoding not in ENCODINGS:
        raise WrongEncoding(tr(UNKNOWN_ENCODING, names=", ".join(ENCODINGS)))
    try:
        text = data.decode(encoding)
    except UnicodeDecodeError:
        raise WrongEncoding(tr(WRONG_ENCODING, encoding=ENCODINGS[encoding])) from None
    text = normalize_text(text).rstrip("\x1a")  # DOS ends a file with Ctrl-Z
    if "\0" in text:
        raise WrongEncoding(tr(WRONG_ENCODING, encoding=ENCODINGS[encoding]))
    if re.match(r"\s*(%PDF|\{\\rtf|<[?!a-zA-Z])", text):
        raise BadRoster(tr(NOT_CSV))
    return text


def delimiters_of(text: str) -> list[str]:
    """Return the delimiter that a `sep=` line names, or else all that could apply, the most likely first."""
    if named := SEPARATOR_LINE.match(text):
        return [named[1]]
    return sorted(DELIMITERS, key=lambda delimiter: -_count_equal_rows(text, delimiter))


def _count_equal_rows(text: str, delimiter: str) -> int:
    """Return how many of the first rows the delimiter splits into the same number of cells."""
    try:
        records = islice(filter(None, csv.reader(io.StringIO(text), delimiter=delimiter)), HEAD_ROWS)
        widths = Counter(len(cells) for cells in records if len(cells) > 1)
    except csv.Error:
        return 0
    return max(widths.values(), default=0)


def split_rows(text: str, delimiter: str) -> list[Row]:
    """Return the rows that are not blank. Raises BadRoster."""
    lines = io.StringIO(SEPARATOR_LINE.sub("", text)).readlines()
    rows: list[Row] = []
    number = start = 0
    try:
        reader = csv.reader(lines, delimiter=delimiter, skipinitialspace=True)
        for cells in reader:
            if any("\n" in cell for cell in cells):  # a cell can have several lines, but only between two quotes
                list(csv.reader(lines[start : reader.line_num], reader.dialect, strict=True))
            number, start = number + 1, reader.line_num
            row = Row(number, tuple(cell.strip() for cell in cells[: COLUMNS_MAX + 1]))
            if row.width > COLUMNS_MAX:
                raise BadRoster(tr("There are more than {most} columns.", most=COLUMNS_MAX), number)
            if row.width:
                rows.append(row)
            if len(rows) > ROWS_MAX:
                raise BadRoster(tr("The file has more than {most} rows.", most=ROWS_MAX))
    except csv.Error as error:
        raise BadRoster(tr(NOT_CSV if "limit" in str(error) else UNCLOSED), number + 1) from None
    return rows
