"""The page on which an instructor reads and grades the written answers of a class."""

from collections.abc import Iterator
from typing import NamedTuple

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from core.lib.language import decimal, tr, trn
from core.models import ArchivedRun, Assignment, AssignmentWork, Course, LabRun
from core.teaching.classes.assigning import assignments
from core.teaching.classes.grading import grade_changes
from core.teaching.classes.grading.grades import Work, minutes_late
from core.teaching.classes.lookup import course_to_edit
from core.teaching.classes.submissions.read_only import masked_answer
from core.teaching.classes.submissions.views import is_assistant
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.steps import Write
from core.teaching.parsing.numbers import read_number
from core.teaching.runs.written_answers import BadAward, WrittenAnswer, written_answers


class Row(NamedTuple):
    """One student's answer."""

    work: AssignmentWork
    run: LabRun | ArchivedRun
    answer: WrittenAnswer
    shown_text: str

    @property
    def is_archived(self) -> bool:
        """Whether the answer is from an earlier attempt, or from a deleted cluster."""
        return isinstance(self.run, ArchivedRun)

    @property
    def is_late(self) -> bool:
        """Whether the student wrote this text after the due date. Its points count from the first answer."""
        due = self.work.classroom.due
        return due is not None and minutes_late(self.answer.answered, Work.of(self.work).deadline(due)) > 0

    @property
    def key(self) -> str:
        """The suffix of the row's field names."""
        return f"{self.work.pk}-{self.run.pk}" if self.is_archived else str(self.work.pk)

    @property
    def awarded(self) -> str:
        """The awarded points, as the reader would type them."""
        return "" if self.answer.awarded is None else decimal(f"{self.answer.awarded:g}")


class Sheet(NamedTuple):
    """The answers to one step of one assignment. `key` identifies its form."""

    key: str
    lab: Lab
    step: Write
    rows: list[Row]


@never_cache
@require_http_methods(["GET", "POST"])
def page(request: HttpRequest, code: str) -> HttpResponse:
    """List the answers by question. A POST stores the points that were changed in the form of one question."""
    course = course_to_edit(request, code)
    sheets = list(_sheets(course, hides_secrets=request.method == "GET" and is_assistant(request, course)))
    if request.method == "GET":
        return render(request, "classroom/written_answers.html", {"course": course, "sheets": sheets})
    saved = sum(_save(request, row) for sheet in sheets if sheet.key == request.POST.get("sheet") for row in sheet.rows)
    messages.info(request, trn("Saved the points for {count} answer.", "Saved the points for {count} answers.", saved))
    return redirect("written-answers", course.code)


def _sheets(course: Course, *, hides_secrets: bool) -> Iterator[Sheet]:
    for assignment in course.assignments.order_by("pk"):
        lab = assignments.lab_of(assignment)
        if lab is None or not (steps := [step for step in lab.steps if isinstance(step, Write)]):
            continue
        rows = [row for work, run in _runs(assignment) for row in _rows(work, run, lab, hides_secrets=hides_secrets)]
        for step in steps:
            key = f"{assignment.pk}-{lab.steps.index(step)}"
            yield Sheet(key, lab, step, [row for row in rows if row.answer.step is step])


def _rows(work: AssignmentWork, run: LabRun | ArchivedRun, lab: Lab, *, hides_secrets: bool) -> list[Row]:
    answers = written_answers(run, lab)
    return [Row(work, run, each, masked_answer(run, each.step.id) if hides_secrets else each.text) for each in answers]


def _runs(assignment: Assignment) -> Iterator[tuple[AssignmentWork, LabRun | ArchivedRun]]:
    works = assignment.students.select_related("cluster__run", "enrollment").prefetch_related("archived_runs")
    for work in works.order_by("enrollment__name", "pk"):
        yield from ((work, run) for run in work.archived_runs.all())
        if work.cluster is not None:
            yield work, work.cluster.run


def _save(request: HttpRequest, row: Row) -> bool:
    """The form says what it showed, so that an old page does not undo another instructor's grades."""
    typed = request.POST.get(f"points-{row.key}", "").strip()
    digest, _, shown = request.POST.get(f"shown-{row.key}", "").partition(" ")
    if typed == shown:
        return False
    try:
        if (points := read_number(typed, ("",), decimal("."))) is None and typed:
            raise BadAward(tr("Enter a number from 0 to {most:g}.", most=float(row.answer.step.points)))
        reason = grade_changes.Reason(request.user.get_username())
        grade_changes.grade_answer(row.work, row.run, row.answer, points, digest, reason)
    except BadAward as error:
        messages.error(request, f"{row.work.name}: {error}")
        return False
    return True
