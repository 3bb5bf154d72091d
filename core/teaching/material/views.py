"""The page *Your material*, and what you can do with a whole draft. `editor/` has the views that change one."""

from collections.abc import Callable, Sequence
from http import HTTPStatus
from typing import Any
from urllib.parse import urlencode

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.views.decorators.csrf import ensure_csrf_cookie
from django.views.decorators.http import require_GET, require_http_methods, require_POST

from core.lib.language import tr
from core.models import Cluster, Course, ExerciseDraft
from core.models.turns import turn
from core.teaching.authoring.uploads import zipped
from core.teaching.exercise_format.loading.private_uploads import visible
from core.teaching.exercise_format.loading.registry import lab_catalog
from core.teaching.history_scripts.starts import Refused
from core.teaching.material import beginnings, drafts, publishing
from core.teaching.material.forms import TITLE_MAX, NewDraftForm
from core.teaching.material.listing import groups_of
from core.teaching.material.published import digest_of, published_as, published_in
from core.teaching.material.publishing import NotPublished, Overtaken, Problem
from core.teaching.material.trying import start_trial
from core.teaching.material.working_cluster import NotOpened
from core.teaching.runs.waivers import proofs_of
from core.teaching.uploads import views as uploads
from core.web.common.access.rights import Permission
from core.web.common.access.staff import StaffRole, role_in
from core.web.common.access.visitor import visitor_of
from core.web.common.pages import waits_for_job


@waits_for_job
@ensure_csrf_cookie
@require_http_methods(["GET", "POST"])
def page(request: HttpRequest) -> HttpResponse:
    """List the visitor's material. A POST installs or removes an upload."""
    return uploads.change(request, _list_page) if request.method == "POST" else _list_page(request)


def _list_page(request: HttpRequest, status: int = HTTPStatus.OK, problems: Sequence[str] = ()) -> HttpResponse:
    """The parameter `published` has the ID of a draft that has just been published."""
    visitor = visitor_of(request)
    groups = groups_of(visitor.user)
    entries = [entry for group in groups for entry in group.entries if entry.published]
    folders = {entry.name: entry.published.path for entry in entries if entry.published and entry.kind != "demo"}
    just_published = (each for each in entries if each.draft and str(each.draft.pk) == request.GET.get("published"))
    own_clusters = visitor.clusters().filter(guest=False, draft=None, tried_draft=None)
    open_classes = Course.objects.filter(closed=None).order_by("-opened")
    context = {
        "groups": groups,
        "just_published": next(just_published, None),
        "clusters": own_clusters.values_list("name", flat=True),
        "classes": [each for each in open_classes if role_in(each, visitor.user) >= StaffRole.CO_TEACHER],
        "title_max": TITLE_MAX,
        "problems": problems,
        "broken": visible(request, lab_catalog().problems),
        "proofs": proofs_of(folders),
    }
    return render(request, "material/list.html", context, status=status)


@waits_for_job
@require_POST
def new(request: HttpRequest) -> HttpResponse:
    """Begin a draft from the `cluster`, or from an empty one, and open it."""
    form = NewDraftForm(request.POST)
    if not form.is_valid():
        problem = tr("Choose a lab, a drill or a demo, with a title of at most {most} characters.", most=TITLE_MAX)
        return _refusal(request, tr("No draft was created"), [Problem(problem)], status=HTTPStatus.BAD_REQUEST)
    kind, title, name = (form.cleaned_data[each] for each in ("kind", "title", "cluster"))
    cluster = _own_cluster(request, name) if name else None
    return _open_new(request, lambda: beginnings.from_cluster(request, kind, title, cluster))


def _own_cluster(request: HttpRequest, name: str) -> Cluster:
    if Permission.KEEP not in visitor_of(request).rights(name):
        raise Http404
    return get_object_or_404(Cluster, name=name)


@require_POST
def copy(request: HttpRequest) -> HttpResponse:
    """Begin a draft as a copy of the `exercise` or the `demo`, and open it."""
    is_demo = "demo" in request.POST
    name = request.POST.get("demo" if is_demo else "exercise", "")
    return _open_new(request, lambda: beginnings.as_copy(request, name, is_demo=is_demo))


@require_POST
def edit_upload(request: HttpRequest, pack: str) -> HttpResponse:
    """Open the visitor's draft of the exercise or script at the `path` in an upload."""
    user = visitor_of(request).user
    published = next((each for each in published_in(pack) if each.path.name == request.POST.get("path")), None)
    if published is None:
        raise Http404
    return _open_new(request, lambda: beginnings.from_upload(user, published))


def _open_new(request: HttpRequest, begin: Callable[[], ExerciseDraft]) -> HttpResponse:
    try:
        return redirect("material-edit", begin().pk)
    except (Refused, drafts.DraftRefused) as error:
        return _refusal(request, tr("No draft was created"), [Problem(str(error))])


@waits_for_job
@require_POST
def publish(request: HttpRequest, pk: int) -> HttpResponse:
    """Publish a draft, and offer to assign it. `overwrites` confirms that it replaces a newer upload."""
    draft = drafts.of_request(request, pk)
    if published := published_as(draft):
        beginnings.follow_upload(draft, published)
    try:
        publishing.publish(draft, request.POST.get("overwrites", ""))
    except NotPublished as error:
        return _refusal(request, tr("The draft was not published"), error.problems, draft=draft)
    except Overtaken:
        overwrites = digest_of(published.files) if published else ""
        return _refusal(request, tr("The draft was not published"), [], draft=draft, overwrites=overwrites)
    return redirect(f"{reverse('material')}?{urlencode({'published': draft.pk})}")


@waits_for_job
@require_POST
def try_draft(request: HttpRequest, pk: int) -> HttpResponse:
    """Run a draft as a student would, from the part `step`."""
    draft = drafts.of_request(request, pk)
    try:
        return redirect(start_trial(request, draft, request.POST.get("step", "")))
    except NotOpened as error:
        return _refusal(request, tr("The draft did not start"), [Problem(str(error))], draft=draft)


@require_GET
def download(request: HttpRequest, pk: int) -> HttpResponse:
    """Return the zip file that *Publish* would install, so that you can upload it again."""
    package = publishing.package_of(drafts.of_request(request, pk))
    headers = {"Content-Disposition": f'attachment; filename="{package.upload}.zip"', "Cache-Control": "no-store"}
    return HttpResponse(zipped(package.files), "application/zip", headers=headers)


@require_POST
def delete(request: HttpRequest, pk: int) -> HttpResponse:
    """Delete a draft with its clusters. What was published from it stays."""
    draft = drafts.of_request(request, pk)
    with turn():
        draft.delete()
    messages.info(request, tr("The draft is deleted."))
    return redirect("material")


def _refusal(
    request: HttpRequest, heading: str, problems: Sequence[Problem], status: int = HTTPStatus.CONFLICT, **context: Any
) -> HttpResponse:
    context |= {"heading": heading, "problems": problems}
    return render(request, "material/refusal.html", context, status=status)
