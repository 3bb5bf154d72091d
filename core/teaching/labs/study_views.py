"""Shows the text of a lab step that teaches a subject. It needs no cluster, and changes no run."""

from typing import Any

from django.http import Http404, HttpResponse
from django.shortcuts import render
from django.views.decorators.csrf import ensure_csrf_cookie
from django.views.decorators.http import require_GET

from core.teaching.exercise_format.model.lab import Lab, find_step
from core.teaching.exercise_format.model.step import Step
from core.teaching.exercise_format.steps import Predict
from core.teaching.exercise_format.steps.explain import Explain
from core.teaching.labs.lab_references import lesson_text
from core.teaching.parsing.text import html_without_dashboard
from core.teaching.runs.progress import Item, progress_of
from core.teaching.topics.topics import LAB, subjects_of, topic_of
from core.web.common.access.rights import Permission
from core.web.common.access.visitor import Visitor, visitor_of
from core.web.common.guards.middleware import refusal
from core.web.common.security import HtmxHttpRequest


@ensure_csrf_cookie
@require_GET
def lab_step(request: HtmxHttpRequest, lab: str, step: str) -> HttpResponse:
    """Show a step that `topics.yaml` names. Other steps stay closed, because they can answer a graded question."""
    visitor = visitor_of(request)
    if visitor.enrollment is None and Permission.MAKE not in visitor.rights():
        return refusal(request, visitor)
    if not any((each.lab, each.step) == (lab, step) for each in subjects_of(lab)):
        raise Http404
    item = progress_of(visitor).item(LAB, lab)
    begun = item.attempts[-1].lab if item.can_resume else None
    for lesson in (begun, item.exercise):
        if lesson and (found := find_step(lesson.steps, step)):
            context = _context(item, lesson, found, is_homework=_is_homework(visitor, item))
            return render(request, "learn/step.html", context)
    raise Http404


def _context(item: Item, lab: Lab, step: Step, *, is_homework: bool) -> dict[str, Any]:
    say, last = lab.translations.say, lab.steps[-1]
    has_summary = isinstance(last, Explain) and last is not step and not is_homework
    texts = [text for each in _with_lead_in(lab, step) for text in _texts(each)]
    return {
        "item": item,
        "lab": lab,
        "topic": topic_of(lab.name),
        "heading": say(step.heading),
        "number": lab.steps.index(step) + 1,
        "texts": [html_without_dashboard(lesson_text(lab, text)) for text in texts],
        "manifest": getattr(step, "manifest", ""),
        "hints": [] if is_homework else [html_without_dashboard(lesson_text(lab, hint)) for hint in step.hints],
        "result": "" if is_homework else html_without_dashboard(lesson_text(lab, step.result)),
        "summary": html_without_dashboard(lesson_text(lab, last.text)) if has_summary else "",
    }


def _texts(step: Step) -> list[str]:
    question = getattr(step, "question", None)
    return [step.text, question.ask] if question else [step.text]


def _with_lead_in(lab: Lab, step: Step) -> list[Step]:
    """An explanation or a prediction just before a step introduces its concept."""
    previous = lab.steps[: lab.steps.index(step)][-1:]
    return [*(each for each in previous if isinstance(each, Explain | Predict)), step]


def _is_homework(visitor: Visitor, item: Item) -> bool:
    """The hints, results and summary of an assigned lab can answer its graded questions."""
    enrollment = visitor.enrollment
    return (
        enrollment is not None and not item.is_passed and enrollment.course.assignments.filter(lab=item.name).exists()
    )
