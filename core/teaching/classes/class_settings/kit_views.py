"""The page on which an instructor uploads the kit of a class, and reads what in it will not work."""

from functools import lru_cache
from typing import Any

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.utils.http import content_disposition_header
from django.views.decorators.http import require_http_methods

from core.lib.language import language, marked, speaking, tr
from core.models import Course
from core.teaching.classes.lookup import course_to_edit
from core.teaching.kit_check import findings
from core.teaching.kit_check.findings import Finding, Report
from core.teaching.kit_check.summary import ONLY_IMITATES, summary_lines
from core.terminal.kits.attachment import attach_to_class
from core.terminal.kits.config import FILE_NAME
from core.terminal.kits.entries import BadFiles
from core.terminal.kits.kit import EMPTY, kit_from_zip
from core.terminal.kits.storage import load, store
from core.web.common.security import HtmxHttpRequest

SECTIONS = {
    findings.URL: marked("URLs and repositories"),
    findings.IMAGE: marked("Images"),
    findings.COMMAND: marked("Commands"),
    findings.API_VERSION: marked("API versions"),
    findings.NAME: marked("Nodes, ports and controllers"),
    findings.FILE: marked("Files"),
}
ROWS_MAX, PLACES_MAX = 200, 3  # that a section and a row show; the download has all findings
REPORT_NAME, VERDICTS_NAME = "findings.txt", "verdicts.txt"


@require_http_methods(["GET", "POST"])
def class_kit(request: HtmxHttpRequest, code: str) -> HttpResponse:
    """Show, replace or remove the kit. A bad upload leaves the current one in place."""
    course = course_to_edit(request, code)
    context: dict[str, Any] = {"course": course, "only_imitates": ONLY_IMITATES}
    if request.method == "POST":
        try:
            _change_kit(request, course)
            return redirect("class-kit", course.code)
        except BadFiles as error:
            context["problem"] = str(error)
    if course.kit_id:
        report = _report(course.kit_id, language())
        if (name := request.GET.get("download")) in (FILE_NAME, REPORT_NAME, VERDICTS_NAME):
            return _download(report, name)
        context |= {"kit": load(course.kit_id), "report": report, "sections": _sections(report)}
    return render(request, "classroom/kit.html", context, status=400 if "problem" in context else 200)


def _change_kit(request: HtmxHttpRequest, course: Course) -> None:
    if "remove" in request.POST:
        attach_to_class(course, None)
    elif (upload := request.FILES.get("kit")) is None or upload.file is None:
        raise BadFiles(tr(EMPTY))
    else:
        attach_to_class(course, store(kit_from_zip(upload.name or "", upload.file)))
    messages.info(request, tr("Your changes are saved."))


@lru_cache(maxsize=4)
def _report(digest: str, language_code: str) -> Report:
    from core.teaching.kit_check.report import check_kit  # on first use, because it loads the whole terminal

    with speaking(language_code):
        return check_kit(load(digest))


def _download(report: Report, name: str) -> HttpResponse:
    lines = summary_lines(report) if name == VERDICTS_NAME else report.findings
    text = report.draft if name == FILE_NAME else "".join(f"{line}\n" for line in lines)
    headers = {"Content-Disposition": content_disposition_header(True, name)}
    return HttpResponse(text, "text/plain; charset=utf-8", headers=headers)


def _sections(report: Report) -> list[dict[str, Any]]:
    """Return a section for each kind, with a row for each problem, the most frequent one first."""
    places: dict[findings.Problem, list[Finding]] = {}
    for finding in report.findings:
        key = finding.problem._replace(effect=findings.Effect.ALWAYS)
        places.setdefault(key, []).append(finding)
    sections = []
    for kind, title in SECTIONS.items():
        groups = sorted((group for problem, group in places.items() if problem.kind == kind), key=len, reverse=True)
        rows = [(group[0].problem, group[:PLACES_MAX], len(group[PLACES_MAX:])) for group in groups[:ROWS_MAX]]
        if groups:
            sections.append({"title": tr(title), "count": len(groups), "rows": rows, "more": len(groups[ROWS_MAX:])})
    return sections
