"""The page on which an instructor describes the images of a class."""

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_http_methods

from core.kubernetes.runtime.descriptions.configmaps import check_description
from core.lib.language import tr
from core.models import Course
from core.teaching.classes.lookup import course_to_edit
from core.web.common.security import HtmxHttpRequest

NAME_SHOWN_MAX = 100


@require_http_methods(["GET", "POST"])
def class_images(request: HtmxHttpRequest, code: str) -> HttpResponse:
    """Show or replace the descriptions. After an error, the page keeps what was typed."""
    course, problem = course_to_edit(request, code), ""
    rows, known_only = list(course.images.items()), course.has_known_images_only
    if request.method == "POST":
        posted = zip(request.POST.getlist("name"), request.POST.getlist("description"), strict=False)
        rows = [(name.strip(), text.replace("\r\n", "\n")) for name, text in posted if text.strip()]
        known_only = "has_known_images_only" in request.POST
        if not (problem := _first_problem(rows)):
            Course.objects.filter(pk=course.pk).update(images=dict(rows), has_known_images_only=known_only)
            messages.info(request, tr("Your changes are saved."))
            return redirect("class-images", course.code)
    context = {"course": course, "rows": [*rows, ("", "")], "known_only": known_only, "problem": problem}
    return render(request, "classroom/images.html", context, status=400 if problem else 200)


def _first_problem(rows: list[tuple[str, str]]) -> str:
    accepted: dict[str, str] = {}
    for name, text in rows:
        if name in accepted:
            return tr("two descriptions have the name {name!r}", name=name)
        try:
            check_description(name, text, accepted)
        except ValueError as error:
            return tr("the description {name!r} is invalid: {error}", name=name[:NAME_SHOWN_MAX], error=str(error))
        accepted[name] = text
    return ""
