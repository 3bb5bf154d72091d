"""Cleans one student ID or one name, and refuses a value that a spreadsheet has damaged."""

import re
import unicodedata

from core.lib.language import marked, tr
from core.teaching.classes.enrollment import names
from core.teaching.classes.enrollment.roster_file.table import BadRoster

NAME_MAX = 100  # characters
STUDENT_ID_MAX = 100  # characters; an email address can serve as the ID
TEXT_FORMULA = re.compile(r'="(.*)"')  # how exports keep a spreadsheet from dropping leading zeros
WHOLE_NUMBER = re.compile(r"(\d+)[.,]00?")
GROUPED = re.compile(r"[1-9]\d{0,2}([., '])\d{3}(\1\d{3})*")  # formatted with a thousands separator
ROUNDED = re.compile(r"\d+([.,]\d+E\+?|E\+)\d+", re.IGNORECASE)
SPREADSHEET_ERROR = re.compile(r"#(#+|N/?[AV]|[A-ZÜ/0]+[!?])")
NAME_SUFFIX = re.compile(r"([JS]r|II|III|IV|Ph\.?D|[BM]\.? ?Sc|[BM]\. ?A)\.?")
LETTER_BEFORE_SEPARATOR = re.compile("[ßÉ][\u00a0\u2013\u2019]")  # in Windows-1252, these pairs are also valid UTF-8

ROUNDED_ID = marked(
    "A spreadsheet has rounded the student ID to “{value}”. Export the roster again, with the column formatted as text."
)
LOST_CHARACTERS = marked("“{value}” has damaged characters. Export the roster again as CSV in UTF-8.")


def plain(cell: str) -> str:
    """Return the text of a cell, without what marks it as text for a spreadsheet."""
    formula = TEXT_FORMULA.fullmatch(cell)
    return names.clean(formula[1] if formula else re.sub(r"^'(?=[\d=+@-])", "", cell))


def student_id_in(cell: str) -> str:
    """Return the ID with its leading zeros. Raises BadRoster."""
    value = unicodedata.normalize("NFKC", _intact(cell))
    if not value:
        raise BadRoster(tr("The student ID is missing."))
    if ROUNDED.fullmatch(value):
        raise BadRoster(tr(ROUNDED_ID, value=value[:STUDENT_ID_MAX]))
    if len(value) > STUDENT_ID_MAX:
        raise BadRoster(tr("The student ID is longer than {most} characters.", most=STUDENT_ID_MAX))
    if grouped := GROUPED.fullmatch(value):
        return value.replace(grouped[1], "")
    return whole[1] if (whole := WHOLE_NUMBER.fullmatch(value)) else value


def name_in(cell: str, last_name: str = "") -> str:
    """Return a full name with the first name first. One part is enough, as not everybody has two. Raises BadRoster."""
    parts = [part for part in map(_intact, (cell, last_name)) if part not in ("", ".", "-")]
    name = _first_name_first(parts[0]) if len(parts) == 1 else " ".join(parts)
    if not names.key(name):
        raise BadRoster(tr("The name is missing."))
    if len(name) > NAME_MAX:
        raise BadRoster(tr("The name is longer than {most} characters.", most=NAME_MAX))
    return name


def _first_name_first(name: str) -> str:
    """Turn "King, Martin, Jr." into "Martin King, Jr."."""
    first, *rest = (part.strip() for part in name.split(","))
    suffixes = [part for part in rest if NAME_SUFFIX.fullmatch(part)]
    given = [part for part in rest if part not in suffixes]
    return ", ".join([f"{given[0]} {first}".strip(), *suffixes]) if len(given) == 1 else name


def _intact(cell: str) -> str:
    value = plain(cell)
    if SPREADSHEET_ERROR.fullmatch(value):
        raise BadRoster(tr("A cell holds the spreadsheet error “{value}”.", value=value[:NAME_MAX]))
    if "\ufffd" in value or "?" in value or _is_garbled(cell) or names.has_control_characters(cell):
        raise BadRoster(tr(LOST_CHARACTERS, value=value[:NAME_MAX]))
    return value


def _is_garbled(cell: str) -> bool:
    """Return whether the cell has UTF-8 that a spreadsheet has opened as Windows-1252."""
    if LETTER_BEFORE_SEPARATOR.search(cell):
        return False
    try:
        return cell.encode("cp1252").decode() != cell
    except UnicodeError:
        return False
