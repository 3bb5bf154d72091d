"""The page on which an instructor uploads, downloads and removes custom labs, and sees their errors."""

from http import HTTPStatus
from itertools import islice

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.csrf import ensure_csrf_cookie
from django.views.decorators.http import require_GET, require_http_methods

from core.lib.kube.leniencies import Leniency, leniencies_named
from core.lib.language import phrase, tr
from core.teaching.labs.authoring.checking import upload_warnings
from core.teaching.labs.authoring.ownership import install_as, remove_as, role_of
from core.teaching.labs.authoring.unread_files import unread_in_zip
from core.teaching.labs.authoring.uploads import BadPack, export
from core.teaching.labs.loading.loader import lab_name
from core.teaching.labs.loading.private_uploads import visible
from core.teaching.labs.loading.registry import added_labs, drill_catalog, lab_catalog, uploads_folder
from core.teaching.labs.model.lab import Lab
from core.teaching.labs.pages.forms import UploadForm
from core.web.common.access import staff
from core.web.common.access.visitor import visitor_of

WARNINGS_MAX = 20
NO_FILE = phrase("choose a zip file first")
NOT_WRITTEN = phrase("the server cannot write to its data folder: {why}")


@ensure_csrf_cookie
@require_http_methods(["GET", "POST"])
def labs(request: HttpRequest) -> HttpResponse:
    """List the uploaded labs. A POST installs the zip file `labs`, or deletes the upload that `remove` names."""
    problems: tuple[str, ...] = ()
    status, user = HTTPStatus.OK, visitor_of(request).user
    if request.method == "POST":
        form = UploadForm(request.POST, request.FILES)
        try:
            if not form.is_valid():
                raise BadPack(NO_FILE)
            if (name := form.cleaned_data["remove"]) is not None:
                remove_as(user, name)
            else:
                _warn(request, install_as(user, form.cleaned_data["labs"].file, form.cleaned_data["labs"].name))
                for warning in unread_in_zip(form.cleaned_data["labs"].file):
                    messages.warning(request, warning)
            return redirect("own-labs")
        except BadPack as error:
            problems, status = error.problems, HTTPStatus.BAD_REQUEST
        except OSError as error:
            problems, status = (NOT_WRITTEN.format(why=error.strerror),), HTTPStatus.SERVICE_UNAVAILABLE
    drills, packs = drill_catalog().labs, []
    for pack in sorted(uploads_folder().glob("[!.]*")):
        if not (role := role_of(user, pack.name)):
            continue
        folders = sorted(pack.iterdir())
        own_drills = [drills[name] for name in map(lab_name, folders) if name in drills]
        packs.append((pack.name, [folder.name for folder in folders], own_drills, role >= staff.StaffRole.CO_TEACHER))
    context = {"packs": packs, "problems": problems, "broken": visible(request, lab_catalog().problems)}
    return render(request, "labs/own.html", context | {"lenient": _leniencies(request)}, status=status)


def _warn(request: HttpRequest, installed: list[Lab]) -> None:
    problems = (f"{lab.name}/{problem}" for lab in installed for problem in upload_warnings(lab))
    for problem in islice(problems, WARNINGS_MAX):
        messages.warning(request, tr("Uploaded with a problem: {problem}", problem=problem))


def _leniencies(request: HttpRequest) -> dict[str, list[Leniency]]:
    return visible(request, {lab.name: leniencies_named(lab.beginning.leniencies) for lab in added_labs().values()})


@require_GET
def download(request: HttpRequest, pack: str) -> HttpResponse:
    """Return an upload, or a saved drill, as a zip file."""
    if (content := export(pack)) is None:
        raise Http404
    return HttpResponse(
        content, "application/zip", headers={"Content-Disposition": f'attachment; filename="{pack}.zip"'}
    )
