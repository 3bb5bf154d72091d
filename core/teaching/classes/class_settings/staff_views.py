"""The page on which the owner of a class or an upload chooses its co-teachers and assistants."""

from typing import Any

from django.contrib import messages
from django.contrib.auth.models import User
from django.db import transaction
from django.http import Http404, HttpRequest, HttpResponse, QueryDict
from django.shortcuts import redirect, render
from django.views.decorators.http import require_http_methods

from core.lib.language import marked, tr
from core.models import Upload
from core.models.staff import Staffed
from core.models.turns import turn
from core.teaching.classes.lookup import course_to_edit
from core.teaching.exercise_format.loading.registry import uploads_folder
from core.web.common.access.staff import StaffRole, role_in
from core.web.common.access.visitor import visitor_of
from core.web.common.errors import BadRequest

ROLES = {
    "": marked("Not on the staff"),
    "assistant": marked("Assistant"),
    "co-teacher": marked("Co-teacher"),
    "owner": marked("Owner"),
}


@require_http_methods(["GET", "POST"])
def class_staff(request: HttpRequest, code: str) -> HttpResponse:
    """Show or change the staff of a class."""
    course = course_to_edit(request, code)
    return _page(request, course, "classroom/staff.html", "classes", {"course": course})


@require_http_methods(["GET", "POST"])
def upload_staff(request: HttpRequest, pack: str) -> HttpResponse:
    """Show or change the staff of an upload."""
    if pack not in {folder.name for folder in uploads_folder().glob("*")}:
        raise Http404
    with turn():
        upload, _ = Upload.objects.get_or_create(name=pack)
    return _page(request, upload, "labs/staff.html", "material", {})


def _page(request: HttpRequest, resource: Staffed, template: str, index: str, context: dict[str, Any]) -> HttpResponse:
    """An owner who leaves the staff returns to the route `index`."""
    user = visitor_of(request).user
    instructors = list(User.objects.filter(is_staff=True, is_active=True).order_by("username"))
    if request.method == "POST":
        try:
            _save(resource, instructors, request.POST)
            messages.info(request, tr("Your changes are saved."))
        except BadRequest as error:
            messages.error(request, str(error))
        return redirect(request.path if role_in(resource, user) else index)
    listed: dict[User | None, str] = dict.fromkeys(resource.assistants.all(), "assistant")
    listed.update(dict.fromkeys(resource.co_teachers.all(), "co-teacher"))
    listed[resource.teacher] = "owner"
    context |= {
        "resource": resource,
        "rows": [(each, listed.get(each, "")) for each in instructors],
        "roles": {value: tr(label) for value, label in ROLES.items()},
        "is_owner": role_in(resource, user) == StaffRole.OWNER,
    }
    return render(request, template, context)


def _save(resource: Staffed, instructors: list[User], form: QueryDict) -> None:
    """Raises BadRequest."""
    chosen = {role: [each for each in instructors if form.get(f"role-{each.username}", "") == role] for role in ROLES}
    if len(chosen["owner"]) != 1 or sum(map(len, chosen.values())) != len(instructors):
        raise BadRequest(tr("choose a role for each instructor, and exactly one owner"))
    with turn(), transaction.atomic():
        resource.teacher, resource.is_private = chosen["owner"][0], "is_private" in form
        resource.save(update_fields=["teacher", "is_private"])
        resource.co_teachers.set(chosen["co-teacher"])
        resource.assistants.set(chosen["assistant"])
