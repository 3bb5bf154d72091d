"""Exports a listed or an uploaded demo script from the Demos page."""

from functools import partial
from http import HTTPStatus
from pathlib import Path
from tempfile import TemporaryDirectory

from django.http import HttpRequest, HttpResponse
from django.views.decorators.http import require_POST

from core.lib.language import language, translate_noted
from core.simulator.jobs import positions
from core.simulator.jobs.client import JobClient
from core.simulator.jobs.protocol import JobFailed
from core.teaching.demos.jobs import KIND, play_script
from core.teaching.demos.script_registry import script_file, script_named
from core.teaching.exercise_format.loading.demo_files import script_stem
from core.web.common.access.visitor import requester_for, visitor_of
from core.web.common.pages import is_connected, waits_for_job


@waits_for_job
@require_POST
def export(request: HttpRequest) -> HttpResponse:
    """Return the page of the uploaded `file` or the listed `script` as a download, or the error as plain text."""
    with TemporaryDirectory(prefix="cluster-viz-") as folder:
        path = _script_path(request, Path(folder))
        try:
            page = _play_for(request, path, language())
        except JobFailed as error:
            return HttpResponse(translate_noted(str(error)), "text/plain; charset=utf-8", HTTPStatus.BAD_REQUEST)
    return HttpResponse(page, headers={"Content-Disposition": f'attachment; filename="{script_stem(path)}.html"'})


def _play_for(request: HttpRequest, path: Path, code: str) -> bytes:
    """Call `play_script` for a visitor, whose page shows the progress. Raises JobFailed."""
    publish = partial(positions.publish, kind=positions.SCENE)
    try:
        return play_script(JobClient(KIND, requester_for(visitor_of(request)), is_connected), path, code, publish)
    finally:
        publish(0)


def _script_path(request: HttpRequest, folder: Path) -> Path:
    upload = request.FILES.get("file")
    if upload is None:
        return script_file(script_named(request.POST.get("script", ""), request).name)
    stem = script_stem(Path(upload.name or ""))
    path = folder / f"{stem}.txt"
    path.write_bytes(upload.read())
    return path
