"""Turns the active sheet of an `.xlsx` workbook into CSV text. openpyxl uses defusedxml to refuse XML entities."""

import csv
import io
import re
import zipfile
from contextlib import closing
from typing import Any

from core.classroom.roster_file.table import COLUMNS_MAX, FILE_MAX, WORKBOOK, BadRoster
from core.language import marked, tr

UNPACKED_MAX = 8 << 20  # bytes
SHEETS_MAX = 20
CELLS_MAX = 2_000_000  # including empty ones
ROW_COST = 20  # cells that a narrower row counts as
TOO_LARGE = marked("The workbook is too large. Copy the roster into a new workbook, or save it as CSV.")


def is_workbook(data: bytes) -> bool:
    """Return whether the file is a zip of a size that a roster can have."""
    return data.startswith(b"PK\x03\x04") and len(data) <= FILE_MAX


def read_workbook(data: bytes) -> tuple[str, str]:
    """Return the text and, if the workbook has several sheets, the title of the one that was read. Raises BadRoster."""
    import openpyxl  # takes long to import, and few requests need it

    try:
        with closing(openpyxl.load_workbook(_unpacked(data), read_only=True, data_only=True, keep_links=False)) as book:
            return _as_csv(book.active), book.active.title if len(book.sheetnames) > 1 else ""
    except BadRoster:
        raise
    except Exception as error:  # openpyxl has no common exception for damaged files
        raise BadRoster(tr(WORKBOOK)) from error


def _unpacked(data: bytes) -> io.BytesIO:
    """Return an uncompressed copy. Each read is bounded, because a zip can lie about its sizes."""
    copy, left = io.BytesIO(), UNPACKED_MAX
    with zipfile.ZipFile(io.BytesIO(data)) as source, zipfile.ZipFile(copy, "w") as target:
        for member in source.infolist():
            if member.compress_type not in (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED):
                raise BadRoster(tr(WORKBOOK))
            with source.open(member) as file:
                content = file.read(left + 1)
            left -= len(content)
            if left < 0 or content.count(b"sheetId") > SHEETS_MAX:
                raise BadRoster(tr(TOO_LARGE))
            target.writestr(member.filename, content)
    return copy


def _as_csv(sheet: Any) -> str:
    text, count = io.StringIO(), 0
    writer = csv.writer(text, delimiter="\t", lineterminator="\n")
    sheet.reset_dimensions()  # some programs write wrong ones
    for row in sheet.iter_rows():
        cells = [_text_of(cell) for cell in row[: COLUMNS_MAX + 1]]
        count += max(len(row), ROW_COST)
        if count > CELLS_MAX or text.tell() + sum(map(len, cells)) > 2 * FILE_MAX:
            raise BadRoster(tr(TOO_LARGE))
        writer.writerow(cells)
    return text.getvalue()


def _text_of(cell: Any) -> str:
    """A number format such as `00000` holds the leading zeros of a student ID."""
    if isinstance(cell.value, int) and re.fullmatch("0{1,100}", cell.number_format):
        return str(cell.value).zfill(len(cell.number_format))
    return "" if cell.value is None else str(cell.value)
