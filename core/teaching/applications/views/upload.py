"""*Open your application*: creates a cluster from uploaded files, pasted text or a cluster file.

Manifests stay in memory until the import has replaced the values of their Secrets. So a refusal renders the home page
with the pasted text, where a redirect would need the session.
"""

from io import BytesIO
from pathlib import PurePosixPath

from django.core.files.uploadedfile import UploadedFile
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.text import slugify
from django.views.decorators.cache import never_cache
from django.views.decorators.debug import sensitive_post_parameters
from django.views.decorators.http import require_http_methods

from core.lib.language import tr, translate_noted
from core.simulator.engine.creation.clusters import BadCluster
from core.simulator.engine.history import forks
from core.simulator.engine.history.clusterfile.container import Source
from core.teaching.applications.cluster_files import is_cluster_file
from core.web.common.body_limits import APPLICATION_MAX
from core.web.common.pages import waits_for_job
from core.web.common.uploads import BadForm, files_of, uploads_of
from core.web.dashboard import gallery
from core.web.dashboard.actions import person
from core.web.dashboard.views import home

PASTED = "pasted.yaml"  # the name of the text in messages
NAME_CHARS = 50  # taken from a file name; leaves space for a numeric suffix


@waits_for_job
@sensitive_post_parameters()
@never_cache
@require_http_methods(["GET", "POST"])
def open_upload(request: HttpRequest) -> HttpResponse:
    """Open the files, or else the field `text`. A refusal stays at this address, so a GET leads to the form."""
    if request.method == "GET":
        return redirect("home")
    text = request.POST.get("text", "").replace("\r\n", "\n")
    try:
        return redirect(_open_files(request) if request.FILES else _open_text(request, text))
    except BadForm as error:
        problem = str(error)
    except BadCluster as error:
        problem = translate_noted(str(error))
    return home.page(request, home.default_fields(), problem, form="open", pasted=text)


def name_for(paths: list[str]) -> str:
    """Return a free name after the only file, or the folder of all files. Without one, return an empty string.

    Browsers call a second download `demo (1).cvz`.
    """
    tops = {path.partition("/")[0] for path in paths}
    source = PurePosixPath(tops.pop()).stem if len(tops) == 1 else ""
    name = slugify(source).replace("_", "-")[:NAME_CHARS].strip("-")
    return gallery.free_name(name) if name else ""


def _open_text(request: HttpRequest, text: str) -> str:
    if not text.strip():
        raise BadForm(tr("choose files, or paste manifests"))
    if is_cluster_file(PASTED, text.encode()):
        return _open_cluster_file(request, "", BytesIO(text.rstrip().encode() + b"\n"))  # as a file ends
    return _import(request, {PASTED: text.encode()})


def _open_files(request: HttpRequest) -> str:
    first, *others = uploads_of(request)
    is_single = not others and len(request.POST.getlist("paths")) <= 1
    if is_single and _has_cluster(first):
        return _open_cluster_file(request, first.name or "", first)
    files = files_of(request, APPLICATION_MAX)
    return _import(request, files, name_for(list(files)))


def _import(request: HttpRequest, files: dict[str, bytes], name: str = "") -> str:
    from core.teaching.applications.views.importing import import_files

    return import_files(request, files, name)


def _has_cluster(upload: UploadedFile[bytes]) -> bool:
    name = upload.name or ""
    is_named_so = is_cluster_file(name, b"")  # such a file can be large, so it is not read here
    found = is_named_so or is_cluster_file(name, upload.read())
    upload.seek(0)
    return found


def _open_cluster_file(request: HttpRequest, file_name: str, file: Source) -> str:
    name = name_for([file_name]) or gallery.free_name(home.OWN_NAME)
    return reverse("stage", args=[forks.unpack(file, name, by=person(request)).name])
