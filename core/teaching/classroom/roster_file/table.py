"""Turns the bytes of a CSV file into numbered rows, whatever its encoding and delimiter."""

import codecs
import csv
import io
import re
from collections import Counter
from dataclasses import dataclass
from itertools import islice

from core.lib.language import marked, tr
from core.simulator.engine.files import ENCODINGS, normalize_text

FILE_MAX = 1 << 20  # bytes
ROWS_MAX = 2000  # rows that are not blank
COLUMNS_MAX = 1000
HEAD_ROWS = 30  # rows that are searched for the delimiter and the header
DELIMITERS = "\t;,|"  # a comma can be part of a name, so a tab or a semicolon wins a tie
SEPARATOR_LINE = re.compile(r'\A"?sep=([^\w" \n])"?[\t;,]*(?=\n|$)', re.IGNORECASE)
LEGACY_ENCODINGS = {"cp1252": "Windows-1252", "mac_roman": "Mac OS Roman", "cp850": "DOS (code page 850)"}
ENCODING_CHOICES = (
    LEGACY_ENCODINGS
    | {f"cp{page}": f"Windows-{page}" for page in (1250, 1251, *range(1253, 1258))}
    | {"gb18030": "GBK", "big5": "Big5", "cp932": "Shift JIS", "cp949": "EUC-KR"}
)
WORKBOOK_MARKS = (b"PK\x03\x04", b"\xd0\xcf\x11\xe0")  # .xlsx, .ods and .numbers; .xls

WORKBOOK = marked("The workbook cannot be read. Save it as .xlsx without a password, or as CSV.")
NOT_CSV = marked("The file is not CSV text. Save the roster as CSV in UTF-8.")
UNCLOSED = marked("A quotation mark is not closed.")


class BadRoster(ValueError):
    """The file, or its row number `row`, cannot be read. The message is translated."""

    def __init__(self, message: str, row: int | None = None) -> None:
        super().__init__(message)
        self.row = row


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


def decode(data: bytes, encoding: str = "") -> tuple[str, str]:
    """Return the text and, if the file is not Unicode, the name of the encoding that was assumed. Raises BadRoster."""
    if len(data) > FILE_MAX:
        raise BadRoster(tr("The file is larger than {most} KiB.", most=FILE_MAX // 1024))
    if data.startswith(WORKBOOK_MARKS):
        raise BadRoster(tr(WORKBOOK))
    try:
        text, assumed = data.decode(_unicode_encoding(data)), ""
    except UnicodeDecodeError:
        text, assumed = _decode_legacy(data.removeprefix(codecs.BOM_UTF8), encoding)
    text = normalize_text(text).rstrip("\x1a")  # DOS ends a file with Ctrl-Z
    if "\0" in text or re.match(r"\s*(%PDF|\{\\rtf|<[?!a-zA-Z])", text):
        raise BadRoster(tr(NOT_CSV))
    return text, assumed


def _unicode_encoding(data: bytes) -> str:
    """UTF-16 without a byte order mark shows in the zero bytes of its delimiters, digits and line ends."""
    for mark, name in ENCODINGS:
        if data.startswith(mark):
            return name
    if data.count(0) * 20 <= len(data):
        return "utf-8"
    return "utf-16-be" if data[::2].count(0) > data[1::2].count(0) else "utf-16-le"


def _decode_legacy(data: bytes, encoding: str) -> tuple[str, str]:
    """Lines that are valid UTF-8 stay so, because a roster may be two exports pasted together."""
    if encoding in ENCODING_CHOICES:
        return data.decode(encoding, "replace"), ENCODING_CHOICES[encoding]
    if encoding:
        raise BadRoster(tr(NOT_CSV))
    lines = data.splitlines(keepends=True)
    texts = {name: "".join(_decode_line(line, codec) for line in lines) for codec, name in LEGACY_ENCODINGS.items()}
    best = min(texts, key=lambda name: _count_unlikely(texts[name]))
    return texts[best], best


def _decode_line(line: bytes, codec: str) -> str:
    try:
        return line.decode()
    except UnicodeDecodeError:
        return line.decode(codec, "replace")


def _count_unlikely(text: str) -> int:
    """Count the characters that a wrong encoding produces in a word: symbols, and capitals between small letters."""
    return sum(
        not character.isascii()
        and character not in "\u2019\u00b4\u2013\u00a0"
        and (before.isalpha() or after.isalpha())
        and (not character.isalpha() or (character.isupper() and before.islower()))
        for before, character, after in zip(f" {text}", text, f"{text[1:]} ", strict=False)
    )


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
