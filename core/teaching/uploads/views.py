"""Uploads, downloads and removes zip files of exercises and demos."""

import io
import shutil
from collections.abc import Callable, Sequence
from functools import partial
from http import HTTPStatus
from pathlib import Path
from typing import IO

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.views.decorators.http import require_GET

from core.lib.language import phrase, tr, translate_noted
from core.teaching.authoring.ownership import install_as, remove_as
from core.teaching.authoring.unread_files import unread_in_zip
from core.teaching.authoring.unzipping import demo_files
from core.teaching.authoring.uploads import NOT_WRITTEN, BadPack, export, zipped
from core.teaching.demos import views as demos
from core.teaching.demos.script_registry import NAME_TAKEN, added_files, script_files
from core.teaching.exercise_format.loading.demo_files import script_name, script_stem, scripts_in
from core.teaching.exercise_format.loading.registry import uploads_folder
from core.teaching.labs.forms import UploadForm
from core.teaching.parsing.translations import FILES
from core.teaching.uploads.proofs import UploadProofs
from core.web.common.access.visitor import visitor_of

WARNINGS_MAX = 20
NO_FILE = phrase("choose a zip file first")
ListPage = Callable[[HttpRequest, int, Sequence[str]], HttpResponse]


def change(request: HttpRequest, list_page: ListPage) -> HttpResponse:
    """Install `labs`, present the demo `file`, or delete the upload `remove`. `list_page` shows the problems."""
    try:
        return _change(request)
    except BadPack as error:
        problems, status = error.problems, HTTPStatus.BAD_REQUEST
    except OSError as error:
        problems, status = (NOT_WRITTEN.format(why=error.strerror),), HTTPStatus.SERVICE_UNAVAILABLE
    if "file" in request.FILES:
        return demos.list_page(request, status, problems=problems)
    return list_page(request, status, problems)


def _change(request: HttpRequest) -> HttpResponse:
    form = UploadForm(request.POST, request.FILES)
    if not form.is_valid():
        raise BadPack(NO_FILE)
    if (name := form.cleaned_data["remove"]) is not None:
        remove_as(visitor_of(request).user, name)
    elif demo := form.cleaned_data["file"]:
        _install(request, demo.file, Path(demo.name))
        if messages.get_messages(request) or not demo.name.lower().endswith(".txt"):
            return redirect("demos")
        return demos.begin(request, script_name(Path(demo.name)))
    else:
        _install(request, form.cleaned_data["labs"].file, Path(form.cleaned_data["labs"].name))
    return redirect("material")


def _install(request: HttpRequest, file: IO[bytes], path: Path) -> None:
    if path.suffix.lower() == ".txt":
        file = io.BytesIO(zipped({f"{script_stem(path)}.txt": file.read()}))
        path = Path(f"demo-{script_stem(path)}.zip")  # so that week-1.txt does not replace week-1.zip
    proofs = UploadProofs(request)
    install_as(visitor_of(request).user, file, path.name, partial(_add_demos, request, file), proofs.prove_lab)
    proofs.report()
    for warning in unread_in_zip(file):
        messages.warning(request, warning)


def _add_demos(request: HttpRequest, file: IO[bytes], folder: Path) -> None:
    """Keep the demos that play. Any other raises BadPack, or only gets a warning if the zip has labs."""
    has_labs = any(folder.iterdir())
    problems: list[str] = []
    try:
        for name, content in demo_files(file, problems).items():
            (folder / name).write_bytes(content)
    except BadPack as error:
        problems = list(error.problems)
    for path in scripts_in(folder):
        if problem := _check_demo(request, path):
            problems.append(problem)
            path.unlink()
    if problems and not has_labs:
        raise BadPack(*problems)
    if problems:
        _keep_earlier_demos(folder)
    for problem in problems[:WARNINGS_MAX]:
        messages.warning(request, tr("A demo was not uploaded: {problem}", problem=translate_noted(problem)))


def _keep_earlier_demos(folder: Path) -> None:
    """Add the installed demos that a new version of their upload lacks, so that a mistake does not delete them."""
    installed = uploads_folder() / folder.name
    missing = [path for path in scripts_in(installed) if not scripts_in(folder, script_name(path))]
    translations = [installed / name for name in FILES.values()] if missing else []
    for path in (*missing, *translations):
        if path.exists() and not (folder / path.name).exists():
            shutil.copy(path, folder)


def _check_demo(request: HttpRequest, path: Path) -> str:
    """Return why a script cannot be kept, or an empty string."""
    name = script_name(path)
    others = [each for each in added_files(name) if each.parent != uploads_folder() / path.parent.name]
    if name in script_files() or others + scripts_in(path.parent, name) != [path]:
        return NAME_TAKEN.format(file=path.name, name=name)
    return translate_noted(UploadProofs(request).demo_problem(path))


@require_GET
def download(request: HttpRequest, pack: str) -> HttpResponse:
    """Return an upload as a zip file."""
    if (content := export(pack)) is None:
        raise Http404
    return HttpResponse(
        content, "application/zip", headers={"Content-Disposition": f'attachment; filename="{pack}.zip"'}
    )
