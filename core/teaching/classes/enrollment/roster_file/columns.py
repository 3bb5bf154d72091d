"""Finds the header of a roster, and the columns that hold the student ID and the name."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from enum import Enum, auto

from core.lib.language import marked, tr
from core.teaching.classes.enrollment.roster_file.cells import plain
from core.teaching.classes.enrollment.roster_file.table import HEAD_ROWS, BadRoster, Row


class Field(Enum):
    """What a column holds."""

    STUDENT_ID = auto()
    OTHER_ID = auto()
    LOGIN = auto()
    EMAIL = auto()
    FULL_NAME = auto()
    NAME = auto()  # the full name, or the last name if there is a column of first names
    FIRST_NAME = auto()
    LAST_NAME = auto()
    ROLE = auto()


HEADINGS = {
    Field.STUDENT_ID: "student(id|idnumber|number|no|nr)|idnumber|idnummer|sisuserid|orgdefinedid|matrikel|mtknr"
    "|(matrikel|matr|mat|matric|matriculation|registration|roll)(nummer|number|nr|no)|(studierenden|studenten|teilnehmer)id",
    Field.OTHER_ID: "id|userid|benutzerid|kennung",
    Field.LOGIN: "username|login|(sis)?loginid|loginname|netid|(be)?nutzernamen?|anmeldename|benutzerkennung",
    Field.EMAIL: "e?mail(address|adresse)?",
    Field.FULL_NAME: "(full|student|display|sortable)name|students?|participants?|studierender?|teilnehmer(in)?|teilnehmende"
    "|vollständigername|(lastname|surname)firstname|firstname(lastname|surname)|(nach)?namevorname|vor(name|und)nachname",
    Field.NAME: "name",
    Field.FIRST_NAME: "(first|given|fore)names?|first|vornamen?",
    Field.LAST_NAME: "(last|family|sur|nach|familien|zu)name|last",
    Field.ROLE: "roles?|rollen?|status|rollestatus|rolestatus",
}
"""Patterns for a heading in lower case, without spaces and punctuation."""
ID_FIELDS = (Field.STUDENT_ID, Field.OTHER_ID, Field.LOGIN, Field.EMAIL)  # in order of preference
NUMBER_LIKE = re.compile(r"(?!\d+[./-]\d+[./-]\d{4}$|\d{4}-\d\d-\d\d)[^\s@]*\d[^\s@]*")  # has a digit, and is no date

TWO_IDS = marked("Columns {first} and {second} could both hold the student ID. Choose the columns.")
TWO_NAMES = marked("Columns {first} and {second} could both hold the name. Choose the columns.")
NO_NAME = marked("No column holds the full name. Choose the columns.")
UNKNOWN_ID = marked("Column {column} may hold the student ID, but its heading is unknown. Choose the columns.")
NAME_ORDER = marked("Without a known header, the order of the first and last name is unclear. Choose the columns.")


@dataclass(frozen=True, slots=True)
class Columns:
    """Column numbers, from 0. `name` holds the full name, or the first name if `last_name` is set."""

    student_id: int | None = None
    name: int | None = None
    last_name: int | None = None


class AmbiguousColumns(BadRoster):
    """The reader has to choose the columns. `likely` is the choice to offer."""

    def __init__(self, message: str, row: Row, likely: Columns) -> None:
        super().__init__(message, row.number)
        self.likely = likely


def field_of(heading: str) -> Field | None:
    """Return what a heading names, ignoring a remark in brackets."""
    key = re.sub(r"\(.*?\)|\[.*?\]|[\W_]", "", plain(heading[:80]).casefold())
    return next((field for field, pattern in HEADINGS.items() if re.fullmatch(pattern, key)), None)


def find_header(rows: Sequence[Row]) -> Row | None:
    """Return the first of the rows with the most known headings. Rows above it are titles."""
    header = max(rows[:HEAD_ROWS], key=count_headings, default=None)
    return header if header and count_headings(header) else None


def count_headings(row: Row) -> int:
    """A row with a number in a cell of its own may be a student with an unusual name, so it needs two headings."""
    count = len({field_of(cell) for cell in row.cells if cell} - {None, Field.ROLE})
    return 0 if count == 1 and any(map(str.isdecimal, row.cells)) else count


def columns_by_header(header: Row, rows: Sequence[Row]) -> Columns:
    """A column without any value does not count, as Moodle exports "ID number" even if unused. Raises AmbiguousColumns."""
    found: dict[Field | None, list[int]] = {field: [] for field in (*Field, None)}
    for column, heading in enumerate(header.cells):
        if any(row.cell(column) for row in rows):
            found[field_of(heading)].append(column)
    ids = next((found[field] for field in ID_FIELDS if found[field]), [])
    first, last = found[Field.FIRST_NAME], found[Field.LAST_NAME] or found[Field.NAME]
    full = found[Field.FULL_NAME] or found[Field.NAME]
    if first and last and not (last == full and _holds_full_names(last[0], first[0], rows)):
        name_columns = [first, last]
    else:
        name_columns = [full] if full else []
    likely = Columns(ids[0] if ids else None, *(each[0] for each in name_columns))
    for message, candidates in ((TWO_IDS, ids), *((TWO_NAMES, each) for each in name_columns)):
        for other in candidates[1:]:
            if any(row.cell(other) != row.cell(candidates[0]) for row in rows):
                raise AmbiguousColumns(
                    tr(message, first=label(candidates[0], header), second=label(other, header)), header, likely
                )
    if not name_columns:
        raise AmbiguousColumns(tr(NO_NAME), header, likely)
    if not ids and (unknown := [column for column in _id_columns(rows) if column in found[None]]):
        likely = Columns(unknown[0], likely.name, likely.last_name)
        raise AmbiguousColumns(tr(UNKNOWN_ID, column=label(unknown[0], header)), header, likely)
    return likely


def _holds_full_names(column: int, first_name: int, rows: Sequence[Row]) -> bool:
    return all(set(row.cell(first_name).split()) < set(row.cell(column).split()) for row in rows)


def columns_by_content(rows: Sequence[Row]) -> Columns:
    """Find the columns of a file without a known header. Raises AmbiguousColumns."""
    ids = _id_columns(rows) or _columns_like(r"\S+@\S+", rows)
    texts = _columns_like(r"[^\d@]+", rows)
    likely = Columns(ids[0] if ids else None, *texts[:2])
    if len(ids) > 1:
        raise AmbiguousColumns(tr(TWO_IDS, first=letter(ids[0]), second=letter(ids[1])), rows[0], likely)
    if len(texts) != 1:
        raise AmbiguousColumns(tr(NAME_ORDER if texts else NO_NAME), rows[0], likely)
    return likely


def _id_columns(rows: Sequence[Row]) -> list[int]:
    """Short numbers, such as row numbers and groups, count only if there are no longer ones."""
    numbers = _columns_like(NUMBER_LIKE, rows)
    values = {column: [row.cell(column) for row in rows if row.cell(column)] for column in numbers}
    distinct = [column for column in numbers if len(set(values[column])) * 2 > len(values[column])]
    return [column for column in distinct if max(map(len, values[column])) > 2] or distinct


def _columns_like(pattern: str | re.Pattern[str], rows: Sequence[Row]) -> list[int]:
    """Return the columns in which most of the first rows match. Titles are narrower than the table, and do not count."""
    head = [row for row in rows[:HEAD_ROWS] if sum(map(bool, row.cells)) > 1] or rows[:HEAD_ROWS]
    return [
        column
        for column in range(max(row.width for row in head))
        if sum(bool(re.fullmatch(pattern, plain(row.cell(column)[:200]))) for row in head) * 2 > len(head)
    ]


def letter(column: int) -> str:
    """Return a spreadsheet's name for a column: A to Z, then AA."""
    return (letter(column // 26 - 1) if column >= 26 else "") + chr(ord("A") + column % 26)


def label(column: int, row: Row) -> str:
    """Name a column by its letter and by its text in `row`."""
    text = plain(row.cell(column)[:40])
    return f"{letter(column)} ({text})" if text else letter(column)
