"""Renders the console's students and the requests for help. Both reload often and change little, so rows are cached."""

import re
from collections.abc import Iterable, Sequence
from functools import lru_cache
from math import ceil

from django.template.loader import render_to_string
from django.utils.safestring import SafeString, mark_safe

from core.lib.language import durations, language
from core.teaching.classes import dates
from core.teaching.classes.console.exam_progress import ExamProgress, ExamRow
from core.teaching.classes.console.help_requests import OpenRequest
from core.teaching.classes.console.progress import Progress, Row
from core.web.dashboard.views.miniature import SIGNS

ROWS_MAX = 1024  # in the cache
ONE_TABLE_MAX = 10  # rows of an exam
TIME = mark_safe("<time>")  # marks where the time goes; names are escaped, so none can contain it
INDENT = re.compile(r"\n\s+")


def render_rows(students: Iterable[Progress], *, can_act: bool = True) -> SafeString:
    """Return the `<tr>` elements in the current language."""
    code = language()
    rows = (_render(each.row, code, can_act).replace(TIME, durations.span(each.since)) for each in students)
    return mark_safe("".join(rows))


@lru_cache(ROWS_MAX)
def _render(row: Row, language_code: str, can_act: bool) -> str:
    """The key is all that the template reads, so an entry is never outdated."""
    parts = [(name, state, SIGNS.get(state, "")) for name, state in row.parts]
    html = render_to_string(
        "classroom/student_row.html", {"row": row, "parts": parts, "time": TIME, "can_act": can_act}
    )
    return INDENT.sub("\n", html)


def render_exam_tables(people: Sequence[ExamProgress]) -> list[SafeString]:
    """Return the `<tr>` elements of each table. A larger class gets two tables side by side, so that it fits a laptop."""
    code = language()
    rows = [_render_exam_row(row, code).replace(TIME, durations.span(seconds)) for row, seconds in people]
    size = ceil(len(rows) / 2) if len(rows) > ONE_TABLE_MAX else ONE_TABLE_MAX
    return [mark_safe("".join(part)) for part in (rows[:size], rows[size:]) if part]


@lru_cache(ROWS_MAX)
def _render_exam_row(row: ExamRow, language_code: str) -> str:
    return INDENT.sub("\n", render_to_string("classroom/exam-row.html", {"row": row, "time": TIME}))


def render_requests(requests: Iterable[OpenRequest], class_code: str, zone: str) -> list[SafeString]:
    """Return an `<li>` element for each request for help, in the current language."""
    code = language()
    return [mark_safe(_render_request(each, class_code, zone, code)) for each in requests]


@lru_cache(ROWS_MAX)
def _render_request(request: OpenRequest, class_code: str, zone: str, language_code: str) -> str:
    context = {"item": request, "code": class_code, "time": dates.local(request.requested, zone), "zone": zone}
    return INDENT.sub("\n", render_to_string("classroom/help/request.html", context))
