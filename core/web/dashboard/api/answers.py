"""Parses the control API's requests, and turns its errors into JSON."""

from collections.abc import Callable, Mapping
from functools import wraps
from typing import Any

from django.http import HttpRequest, HttpResponse, JsonResponse
from django.views.decorators.csrf import csrf_exempt

from core.lib.kube import nesting
from core.lib.language import tr
from core.web.common.errors import REFUSALS, BadRequest, refusal
from core.web.common.security import ViewFunction, guarded

Handler = Callable[..., HttpResponse]


def problem(text: str, status: int, **more: Any) -> JsonResponse:
    """An error as JSON."""
    return JsonResponse({"error": text, **more}, status=status)


def resource(methods: Mapping[str, Handler]) -> ViewFunction:
    """The view of a path: a handler a method (`get`, `post` …), refusals as JSON."""

    @wraps(next(iter(methods.values())))
    def view(request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        handler = methods.get((request.method or "").lower())
        if handler is None:
            allowed = ", ".join(map(str.upper, methods))
            return problem(
                tr("method {method} is not allowed; use one of: {allowed}", method=request.method, allowed=allowed), 405
            )
        try:
            return handler(request, *args, **kwargs)
        except REFUSALS as error:
            text, status, more = refusal(error)
            return problem(text, status, **more)

    return csrf_exempt(guarded(view))


def body_of(request: HttpRequest) -> dict[str, Any]:
    """The JSON object that was sent; empty when nothing was. Raises BadRequest."""
    try:
        body = nesting.loads(request.body or b"{}")
    except ValueError as error:
        raise BadRequest(tr("the request body is not valid JSON: {error}", error=error)) from None
    if not isinstance(body, dict):
        raise BadRequest(tr("the request body must be a JSON object"))
    return body
