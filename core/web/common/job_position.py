"""Tells a browser the queue position of the job for which another of its requests waits (`static/js/job-position.js`)."""

from hashlib import sha256

from django.conf import settings
from django.http import HttpRequest, HttpResponse
from django.template.loader import render_to_string
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET

from core.lib.language import translate_noted
from core.simulator.jobs import positions


def browser_key(request: HttpRequest) -> str:
    """Identify a browser by its CSRF cookie, because it may have no session. Without the cookie, the key is empty."""
    cookie = request.COOKIES.get(settings.CSRF_COOKIE_NAME)
    return f"browser:{sha256(cookie.encode()).hexdigest()}" if cookie else ""


@require_GET
@never_cache
def job_position(request: HttpRequest) -> HttpResponse:
    """Return the job's position or progress as a sentence, or an empty response."""
    kinds = positions.QUEUE, positions.ATTEMPT, positions.SCENE, positions.PERCENT
    context = {kind: positions.get(browser_key(request), kind) for kind in kinds}
    text = render_to_string("dashboard/job_position.html", context).strip()
    text = text or translate_noted(positions.stage(browser_key(request)))
    return HttpResponse(text, "text/plain; charset=utf-8")
