"""Serves the pictures of a lesson."""

from hashlib import sha256

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.utils.cache import get_conditional_response
from django.views.decorators.http import require_GET

from core.models import LabRun
from core.teaching.parsing.pictures import BadPicture
from core.teaching.runs.result import lab_of

POLICY = "sandbox; default-src 'none'; style-src 'unsafe-inline'; img-src data:; font-src data:; frame-ancestors 'none'"
"""An SVG that is opened in its own tab runs no script, loads nothing, and does not have this site's origin."""


@require_GET
def picture(request: HttpRequest, name: str, key: str) -> HttpResponse:
    """Return a picture of the cluster's lab, with the media type that its content has."""
    lab = lab_of(get_object_or_404(LabRun, cluster__name=name))
    try:
        content, media_type = {each.key: each for each in lab.pictures.values()}[key].read()
    except KeyError, BadPicture:
        raise Http404 from None
    tag = f'"{sha256(content).hexdigest()}"'
    response = get_conditional_response(request, tag) or HttpResponse(content, media_type)
    response.headers["ETag"], response.headers["Cache-Control"] = tag, "private, no-cache"
    response.headers["Content-Security-Policy"], response.headers["X-Content-Type-Options"] = POLICY, "nosniff"
    return response
