"""Exports a built-in or an uploaded demo script from the Demos page."""

from functools import partial
from http import HTTPStatus
from pathlib import Path
from tempfile import TemporaryDirectory

from django.http import HttpRequest, HttpResponse
from django.utils.text import slugify
from django.views.decorators.http import require_POST

from core.lib.language import language, retold
from core.simulator.jobs import positions
from core.simulator.jobs.client import JobClient
from core.simulator.jobs.protocol import JobFailed
from core.teaching.labs.demos.jobs import KIND, play_script
from core.teaching.labs.demos.script_registry import script_files, script_named
from core.web.common.access.visitor import requester_for, visitor_of
from core.web.common.pages import is_connected, waits_for_job

STEM_MAX = 60  # characters


@waits_for_job
@require_POST
def export(request: HttpRequest) -> HttpResponse:
    """Return the page of the uploaded `file` or the built-in `script` as a download, or the error as plain text."""
    client = JobClient(KIND, requester_for(visitor_of(request)), is_connected)
    publish = partial(positions.publish, kind=positions.SCENE)
    with TemporaryDirectory(prefix="cluster-viz-") as folder:
        path = _script_path(request, Path(folder))
        try:
            page = play_script(client, path, language(), publish)
        except JobFailed as error:
            return HttpResponse(retold(str(error)), "text/plain; charset=utf-8", HTTPStatus.BAD_REQUEST)
        finally:
            publish(0)
    return HttpResponse(page, headers={"Content-Disposition": f'attachment; filename="{path.stem}.html"'})


def _script_path(request: HttpRequest, folder: Path) -> Path:
    upload = request.FILES.get("file")
    if upload is None:
        return script_files()[script_named(request.POST.get("script", "")).name]
    stem = slugify(Path(upload.name or "").stem)[:STEM_MAX] or "demo"
    path = folder / f"{stem}.txt"
    path.write_bytes(upload.read())
    return path
