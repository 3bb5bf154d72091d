"""Turns the rows of a roster into students, and reports every row that it skips or cannot read."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, field
from itertools import dropwhile

from core.lib.language import marked, tr
from core.teaching.classes.enrollment import names
from core.teaching.classes.enrollment.roster_file.cells import name_in, plain, student_id_in
from core.teaching.classes.enrollment.roster_file.columns import (
    AmbiguousColumns,
    Columns,
    Field,
    columns_by_content,
    columns_by_header,
    count_headings,
    field_of,
    find_header,
    label,
)
from core.teaching.classes.enrollment.roster_file.table import (
    DEFAULT_ENCODING,
    ENCODINGS,
    BadRoster,
    Row,
    WrongEncoding,
    decode,
    delimiters_of,
    split_rows,
)
from core.teaching.classes.enrollment.roster_file.workbook import Sheet, is_workbook, read_sheet

NOT_A_STUDENT = re.compile(
    r"points possible|mögliche punkte|manual posting|student, test|test student|teststudent|.*_previewuser|# .*",
    re.IGNORECASE,
)
TOTAL = re.compile(
    r"(total|sum|summe|gesamt|count|anzahl|average|overall average|durchschnitt|mittelwert)(:.*| \d.*)?",
    re.IGNORECASE,
)
STAFF = re.compile(
    r"(non-editing )?teacher|instructor|ta|(kurs)?(tutor|administrator)(/?-?in)?|(dozent|trainer)(/?-?in)?|lehrende",
    re.IGNORECASE,
)
NOT_ENROLLED = re.compile(
    r"dropped|withdrawn|wait[ -]?list(ed)?|inactive|suspended|deleted|abgemeldet|warteliste|storniert|inaktiv",
    re.IGNORECASE,
)

SUBSTITUTE_ID = marked("The student ID is missing, so this student joins with “{value}”.")
SELECTED_ENCODING = marked("The file was read as {encoding}. Check the names that have accents.")
EXTRA_CELLS = marked(
    "There are more cells than headings. Put quotation marks around a value that contains “{delimiter}”."
)
HIDDEN_ROW = marked("This row is hidden, but {name} is imported. To leave the student out, delete the row.")
UNKNOWN_FORMAT = marked("The number format is not supported, so the student ID is read as “{value}”.")
SAME_ID = marked("The student ID “{value}” is also in row {other}, with a different name.")
SAME_NAME = marked("The name “{value}” is also in row {other}. Add a column of student IDs to tell the two apart.")


@dataclass(frozen=True, slots=True)
class Entry:
    """A student in the file. `student_id` is empty only if the file has no such column."""

    row: int
    student_id: str
    name: str


@dataclass(frozen=True, slots=True)
class Remark:
    """A translated message, which starts with the number of its row unless it is about the whole file."""

    row: int | None
    message: str


@dataclass(slots=True)
class RosterFile:
    """What a file holds. Import `entries` only if there are no `problems`; `notices` belong in the preview.

    `labels` names each column for a reader who wants to choose others than `columns`.
    """

    entries: list[Entry] = field(default_factory=list)
    problems: list[Remark] = field(default_factory=list)
    notices: list[Remark] = field(default_factory=list)
    columns: Columns = field(default_factory=Columns)
    labels: list[str] = field(default_factory=list)
    needs_encoding: bool = False  # the encoding does not fit, or is not the default


def parse_roster(data: bytes, columns: Columns | None = None, encoding: str = DEFAULT_ENCODING) -> RosterFile:
    """Read a roster from the given columns, or else from those that it detects. Every failure becomes a problem."""
    roster = RosterFile()
    try:
        _read(roster, data, columns, encoding)
    except BadRoster as error:
        roster.problems.append(_remark(error.row, str(error)))
        roster.needs_encoding |= isinstance(error, WrongEncoding)
        if isinstance(error, AmbiguousColumns):
            roster.columns = error.likely
    if not roster.entries and not roster.problems:
        roster.problems.append(Remark(None, tr("The file lists no students.")))
    roster.notices.sort(key=lambda notice: notice.row or 0)
    return roster


def _table(roster: RosterFile, data: bytes | Sheet, encoding: str) -> tuple[str, list[Row], Row | None]:
    """Return the delimiter, which is empty for a workbook, the rows and the header."""
    if isinstance(data, Sheet):
        if data.title:
            roster.notices.append(Remark(None, tr("Only the active sheet, “{name}”, was read.", name=data.title)))
        rows = split_rows(data.text, "\t")
        return "", rows, find_header(rows)
    roster.needs_encoding = encoding != DEFAULT_ENCODING
    text = decode(data, encoding)
    if roster.needs_encoding:
        roster.notices.append(Remark(None, tr(SELECTED_ENCODING, encoding=ENCODINGS[encoding])))
    return _best_table(text)


def _read(roster: RosterFile, data: bytes, chosen: Columns | None, encoding: str) -> None:
    sheet = read_sheet(data) if is_workbook(data) else None
    delimiter, rows, header = _table(roster, sheet or data, encoding)
    rows = _student_rows(roster, rows, header)
    if not rows:
        return
    width = max(row.width for row in (header or rows[0], *rows))
    roster.labels = [label(column, header or rows[-1]) for column in range(width)]
    roster.columns = columns = chosen or (columns_by_header(header, rows) if header else columns_by_content(rows))
    used = [column for column in (columns.student_id, columns.name, columns.last_name) if column is not None]
    if columns.name is None or len(set(used)) < len(used) or not all(0 <= column < width for column in used):
        raise BadRoster(tr("Choose a column for the name, and use each column only once."))
    if header is None:
        rows = _without_titles(roster, rows)
    earlier: dict[str, Entry] = {}
    for row in rows:
        try:
            if delimiter and header and row.width > len(header.cells):
                raise BadRoster(tr(EXTRA_CELLS, delimiter=delimiter.replace("\t", "⇥")))
            _add(roster, row, header, earlier)
        except BadRoster as error:
            roster.problems.append(_remark(row.number, str(error)))
    if sheet:
        _note_cells(roster, sheet)


def _note_cells(roster: RosterFile, sheet: Sheet) -> None:
    """Point out the students whom the spreadsheet shows differently."""
    for entry in roster.entries:
        if entry.row in sheet.hidden_rows:
            roster.notices.append(_remark(entry.row, tr(HIDDEN_ROW, name=entry.name)))
        if (entry.row, roster.columns.student_id) in sheet.unformatted:
            roster.notices.append(_remark(entry.row, tr(UNKNOWN_FORMAT, value=entry.student_id)))


def _best_table(text: str) -> tuple[str, list[Row], Row | None]:
    """Use the most likely delimiter, unless another one reveals more headings. Raises BadRoster."""
    likely, *others = delimiters_of(text)
    tables = []
    for delimiter in (likely, *others):
        try:
            rows = split_rows(text, delimiter)
        except BadRoster:
            if delimiter == likely:
                raise
        else:
            tables.append((delimiter, rows, find_header(rows)))
    best = max(tables, key=lambda table: count_headings(table[2]) if table[2] else 0)
    if best[2] and len(best[2].cells) == 1:  # in a list of names, a comma is part of "Last, First"
        return next((table for table in tables if table[0] != "," and table[2] == best[2]), best)
    return best


def _student_rows(roster: RosterFile, rows: Sequence[Row], header: Row | None) -> list[Row]:
    """Leave out titles, repeated headers, totals, staff, and the rows that learning platforms add."""
    fields = [field_of(cell) for cell in header.cells] if header else []
    identifying = [column for column, each in enumerate(fields) if each not in (None, Field.ROLE)]
    roles = [column for column, each in enumerate(fields) if each is Field.ROLE]
    kept = []
    for row in rows:
        if header and row.cells[: row.width] == header.cells[: header.width]:
            continue
        first, *others = filter(None, row.cells)
        is_total = TOTAL.fullmatch(first) and not any(map(str.isalpha, "".join(others)))  # Sum is also a last name
        if (
            (header and row.number < header.number)
            or is_total
            or any(NOT_A_STUDENT.fullmatch(cell) for cell in (first, *map(row.cell, identifying)))
            or any(STAFF.fullmatch(row.cell(column)) for column in roles)
        ):
            _skip(roster, row)
        elif status := next(filter(NOT_ENROLLED.fullmatch, map(row.cell, roles)), ""):
            roster.notices.append(_remark(row.number, tr("Skipped, because the status is “{value}”.", value=status)))
        else:
            kept.append(row)
    return kept


def _without_titles(roster: RosterFile, rows: list[Row]) -> list[Row]:
    """Without a known header, the students start at the first ID that has a digit or an @."""
    column = roster.columns.student_id

    def is_title(row: Row) -> bool:
        value = row.cell(column)
        return not re.search(r"[\d@]", value) or (" " in value and not row.cell(roster.columns.name))

    students = list(dropwhile(is_title, rows)) or rows
    for row in rows[: len(rows) - len(students)]:
        _skip(roster, row)
    return students


def _student_id(roster: RosterFile, row: Row, header: Row | None) -> str:
    """The login or the email address stands in for a missing ID. Raises BadRoster."""
    cell = row.cell(roster.columns.student_id)
    for column, heading in enumerate(header.cells if header and not cell else ()):
        if row.cell(column) and field_of(heading) in (Field.LOGIN, Field.EMAIL):
            substitute = student_id_in(row.cell(column))
            roster.notices.append(_remark(row.number, tr(SUBSTITUTE_ID, value=substitute)))
            return substitute
    return student_id_in(cell)


def _add(roster: RosterFile, row: Row, header: Row | None, earlier: dict[str, Entry]) -> None:
    """Raises BadRoster."""
    columns = roster.columns
    name = name_in(row.cell(columns.name), row.cell(columns.last_name))
    student_id = "" if columns.student_id is None else _student_id(roster, row, header)
    entry = Entry(row.number, student_id, name)
    other = earlier.setdefault(names.key(student_id or name), entry)
    if other is entry:
        roster.entries.append(entry)
    elif not student_id:
        raise BadRoster(tr(SAME_NAME, value=name, other=other.row))
    elif names.key(other.name) != names.key(name):
        raise BadRoster(tr(SAME_ID, value=student_id, other=other.row))
    else:
        roster.notices.append(_remark(row.number, tr("Skipped, because it repeats row {other}.", other=other.row)))


def _skip(roster: RosterFile, row: Row) -> None:
    text = plain(", ".join(filter(None, row.cells))[:60])
    roster.notices.append(_remark(row.number, tr("Skipped, because it is not a student: “{value}”.", value=text)))


def _remark(row: int | None, cause: str) -> Remark:
    return Remark(row, cause if row is None else tr("Row {row}: {cause}", row=row, cause=cause))
