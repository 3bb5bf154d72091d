"""Reads the files that `static/js/uploads/form.js` sends, or those of a plain form.

An upload has only a base name, and Django accepts 100 in a form. So the script joins all files into one upload, and
sends each one's path in the field `paths`, and their lengths in `sizes`.
"""

from io import BytesIO
from itertools import chain
from typing import Any

from django.core.files.uploadedfile import UploadedFile
from django.core.files.uploadhandler import MemoryFileUploadHandler
from django.http import HttpRequest

from core.lib.language import marked, tr
from core.web.common.body_limits import MIB
from core.web.common.policies import route_policy
from core.web.common.routes import route_of

FILES_MAX = 900  # each path is a field, and Django accepts 1,000
PATH_MAX = 255  # characters
PATHS_OVERHEAD = MIB  # of a form with that many paths

TOO_LARGE = marked("the files are too large: the limit is {limit}")


class BadForm(ValueError):
    """The message explains what to change, in the reader's language."""


class MemoryUploadHandler(MemoryFileUploadHandler):
    """Also keeps an upload in memory if its route asks for that."""

    request: HttpRequest

    def handle_raw_input(self, input_data: Any, meta: Any, content_length: int, *args: Any, **kwargs: Any) -> None:  # type: ignore[override]
        """Decide by the size of the body."""
        super().handle_raw_input(input_data, meta, content_length, *args, **kwargs)
        if content_length <= route_policy(route_of(self.request)).body_limit.in_memory:
            self.activated = True


def uploads_of(request: HttpRequest) -> list[UploadedFile[bytes]]:
    """Return the uploads of all fields."""
    return list(chain.from_iterable(uploads for _, uploads in request.FILES.lists()))


def files_of(request: HttpRequest, bytes_max: int) -> dict[str, bytes]:
    """Return the files by path. Raises BadForm."""
    uploads = uploads_of(request)
    if not uploads:
        raise BadForm(tr("choose at least one file"))
    if sum(upload.size or 0 for upload in uploads) > bytes_max:
        raise BadForm(tr(TOO_LARGE, limit=f"{bytes_max // MIB} MiB"))
    contents = [upload.read() for upload in uploads]
    if sizes := request.POST.get("sizes"):
        contents = _split(b"".join(contents), sizes.split(",", FILES_MAX - 1))
    paths = request.POST.getlist("paths") or [upload.name or "" for upload in uploads]
    are_valid = all(0 < len(path) <= PATH_MAX and "\0" not in path for path in paths)
    if not are_valid or not len(set(paths)) == len(paths) == len(contents):
        raise BadForm(tr("each file needs its own name, of at most {most} characters", most=PATH_MAX))
    return dict(zip(paths, contents, strict=True))


def _split(joined: bytes, sizes: list[str]) -> list[bytes]:
    are_numbers = all(size.isdecimal() and len(size) <= len(str(len(joined))) for size in sizes)
    if not are_numbers or sum(map(int, sizes)) != len(joined):
        raise BadForm(tr("the upload is incomplete; choose the files again"))
    stream = BytesIO(joined)
    return [stream.read(int(size)) for size in sizes]
