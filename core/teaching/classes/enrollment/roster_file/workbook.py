"""Turns the active sheet of an `.xlsx` workbook into CSV text. openpyxl uses defusedxml to refuse XML entities."""

import csv
import io
import zipfile
from contextlib import closing
from dataclasses import dataclass, field
from typing import Any

from defusedxml.ElementTree import iterparse

from core.lib.language import marked, tr
from core.teaching.classes.enrollment.roster_file.number_formats import changes_text, formatted
from core.teaching.classes.enrollment.roster_file.table import COLUMNS_MAX, FILE_MAX, WORKBOOK, BadRoster

UNPACKED_MAX = 8 << 20  # bytes
SHEETS_MAX = 20
CELLS_MAX = 2_000_000  # including empty ones
EXACT_MAX = 1e15
ROW_COST = 20  # cells that a narrower row counts as
TOO_LARGE = marked("The workbook is too large. Copy the roster into a new workbook, or save it as CSV.")


@dataclass(slots=True)
class Sheet:
    """`title` is set if the workbook has other sheets. `unformatted` has the row and column of each unsupported format."""

    text: str = ""
    title: str = ""
    hidden_rows: set[int] = field(default_factory=set)
    unformatted: set[tuple[int, int]] = field(default_factory=set)


def is_workbook(data: bytes) -> bool:
    """Return whether the file is a zip of a size that a roster can have."""
    return data.startswith(b"PK\x03\x04") and len(data) <= FILE_MAX


def read_sheet(data: bytes) -> Sheet:
    """Return the active sheet. Raises BadRoster."""
    from openpyxl.reader.excel import ExcelReader  # takes long to import, and few requests need it

    try:
        reader = ExcelReader(_unpacked(data), read_only=True, data_only=True, keep_links=False)
        reader.read()
        with closing(reader.wb) as book:
            sheet = _read_cells(book.active)
            sheet.title = book.active.title if len(book.sheetnames) > 1 else ""
            paths = {each.name: relation.target for each, relation in reader.parser.find_sheets()}
            sheet.hidden_rows = _hidden_rows(reader.archive.read(paths[book.active.title]))
            return sheet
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


def _hidden_rows(xml: bytes) -> set[int]:
    """openpyxl reports hidden rows only if it loads the whole workbook, which takes unbounded memory."""
    hidden, number = set(), 0
    for _, element in iterparse(io.BytesIO(xml)) if b"hidden" in xml else ():
        if element.tag.endswith("}row"):
            number = int(float(element.get("r", number + 1)))
            if element.get("hidden") in ("1", "true"):
                hidden.add(number)
        element.clear()
    return hidden


def _read_cells(sheet: Any) -> Sheet:
    text, count, result = io.StringIO(), 0, Sheet()
    writer = csv.writer(text, delimiter="\t", lineterminator="\n")
    sheet.reset_dimensions()  # some programs write wrong ones
    for row in sheet.iter_rows():
        cells = [_text_of(cell, result) for cell in row[: COLUMNS_MAX + 1]]
        count += max(len(row), ROW_COST)
        if count > CELLS_MAX or text.tell() + sum(map(len, cells)) > 2 * FILE_MAX:
            raise BadRoster(tr(TOO_LARGE))
        writer.writerow(cells)
    result.text = text.getvalue()
    return result


def _text_of(cell: Any, sheet: Sheet) -> str:
    """Google Sheets stores a whole number as `4321.0`. A float above EXACT_MAX has lost digits."""
    if cell.value is None:
        return ""
    is_whole = type(cell.value) is int or (
        type(cell.value) is float and cell.value.is_integer() and cell.value < EXACT_MAX
    )
    if is_whole and cell.value >= 0 and (text := formatted(int(cell.value), cell.number_format)) is not None:
        return text
    if changes_text(cell.number_format) if isinstance(cell.value, str) else cell.number_format != "General":
        sheet.unformatted.add((cell.row, cell.column - 1))
    return str(cell.value)
