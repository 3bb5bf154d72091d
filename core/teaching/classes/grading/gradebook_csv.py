"""Writes the gradebook as CSV, with a row for each student. docs/reference/formats.md lists the columns."""

import csv
import io
import re
from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from core.lib.language import marked, tr
from core.teaching.classes import dates
from core.teaching.classes.grading import week_grades
from core.teaching.classes.grading.gradebook import Column, Gradebook, Row
from core.teaching.classes.grading.grades import Grade
from core.teaching.runs.report import BOM, harmless

HEADINGS = (
    marked("{title}: points"),
    marked("{title}: maximum"),
    marked("{title}: points by the due date"),
    marked("{title}: status"),
    marked("{title}: handed in"),
    marked("{title}: minutes late"),
    marked("{title}: minutes spent"),
)
ON_TIME = marked("Total by the due dates")
SAFE_IN_FORMULA = re.compile(r"[\w.,:/ -]+")
KEPT_BY_EXCEL = re.compile(r"[1-9][0-9]{0,10}|\D*")
"""IDs that Excel shows as they are. It may turn any other ID into a number or a date, such as 007, 1E5 or MAR-12."""


@dataclass(frozen=True, slots=True)
class Dialect:
    """Excel splits a file at the list separator of the computer's region, which goes with its decimal mark."""

    separator: str
    decimal_mark: str
    is_for_excel: bool = True

    def number(self, value: float | None) -> str:
        """Return a number with at most two decimals, or an empty cell for None."""
        return "" if value is None else f"{round(value, 2):.10g}".replace(".", self.decimal_mark)

    def student_id(self, text: str) -> str:
        """Excel keeps text only as a string constant. The pattern admits no quotation mark that could end the string."""
        if self.is_for_excel and not KEPT_BY_EXCEL.fullmatch(text) and SAFE_IN_FORMULA.fullmatch(text):
            return f'="{text}"'
        return str(harmless(text))

    def time(self, seconds: float | None, zone: str) -> str:
        """Excel reads no UTC offset, so its files name the time zone in a column."""
        if seconds is None:
            return ""
        moment = dates.local(seconds, zone)
        return f"{moment:%Y-%m-%d %H:%M:%S}" if self.is_for_excel else moment.isoformat(timespec="seconds")


DIALECTS = {"comma": Dialect(",", "."), "semicolon": Dialect(";", ","), "plain": Dialect(",", ".", is_for_excel=False)}


def write(gradebook: Gradebook, dialect: Dialect, now: float) -> str:
    """Return the detailed file, in the reader's language."""
    units = week_grades.units_of(gradebook)
    rows = []
    for row in gradebook.rows:
        grades = [week_grades.grade_in(unit, row, now) for unit in units]
        total = week_grades.total_of(units, grades)
        rows.append([*_cells(gradebook, row, dialect), *map(dialect.number, (total.percent, total.percent_on_time))])
    return _file([*_headings(gradebook), *(f"{title} (%)" for title in (tr("Total"), tr(ON_TIME)))], rows, dialect)


def write_by_week(gradebook: Gradebook, dialect: Dialect, now: float) -> str:
    """Return the short file: the total, each graded unit and the total by the due dates, in percent."""
    units = week_grades.units_of(gradebook)
    titles = _distinct([tr("Total"), *(unit.title for unit in units), tr(ON_TIME)])
    rows = []
    for row in gradebook.rows:
        grades = [week_grades.grade_in(unit, row, now) for unit in units]
        total = week_grades.total_of(units, grades)
        cells = [_unit_cell(grade, dialect) for grade in grades]
        person = dialect.student_id(row.enrollment.student_id), harmless(row.enrollment.name)
        rows.append([*person, dialect.number(total.percent), *cells, dialect.number(total.percent_on_time)])
    return _file([tr("Student ID"), tr("Name"), *(f"{title} (%)" for title in titles)], rows, dialect)


def _unit_cell(grade: week_grades.UnitGrade, dialect: Dialect) -> str:
    if grade.is_excused:
        return tr("excused")
    return "" if grade.is_missed else dialect.number(grade.percent)


def _file(headings: Iterable[str], rows: Iterable[Iterable[str]], dialect: Dialect) -> str:
    """Excel reads the file as UTF-8 only because it starts with a byte order mark."""
    text = io.StringIO()
    text.write(BOM if dialect.is_for_excel else "")
    writer = csv.writer(text, delimiter=dialect.separator)
    writer.writerow(map(harmless, headings))
    writer.writerows(rows)
    return text.getvalue()


def _distinct(titles: Iterable[str]) -> Iterator[str]:
    seen: Counter[str] = Counter()
    for title in titles:
        seen[title] += 1
        yield title if seen[title] == 1 else f"{title} ({seen[title]})"


def _headings(gradebook: Gradebook) -> Iterator[str]:
    yield from (tr("Student ID"), tr("Name"), tr("Total points"), tr("Total maximum"))
    for title in _distinct(column.title for column in gradebook.columns):
        yield from (tr(heading, title=title) for heading in HEADINGS)
    yield tr("Time zone")


def _cells(gradebook: Gradebook, row: Row, dialect: Dialect) -> Iterator[str]:
    zone = gradebook.course.time_zone
    yield from (dialect.student_id(row.enrollment.student_id), harmless(row.enrollment.name))
    yield from (dialect.number(row.points), dialect.number(row.maximum))
    for column, grade in zip(gradebook.columns, row.grades, strict=True):
        yield from _grade_cells(column, grade, dialect, zone)
    yield zone


def _grade_cells(column: Column, grade: Grade, dialect: Dialect, zone: str) -> Iterator[str]:
    yield from map(dialect.number, (grade.points, column.maximum_of(grade), grade.points_on_time))
    yield from (tr(grade.status.value), dialect.time(grade.handed_in if grade.is_handed_in else None, zone))
    yield dialect.number(None if grade.handed_in is None else grade.minutes_late)
    yield dialect.number(None if grade.seconds is None else round(grade.seconds / 60, 1))
