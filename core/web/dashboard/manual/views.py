"""The manual's first page, its search, its pages, and its pictures and examples."""

from typing import Any

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.http import conditional_page, require_safe

from core.lib.instance import paths
from core.web.dashboard.manual.files import CONTENT_TYPES, attachment_names, page_names, path_of
from core.web.dashboard.manual.pages import contents, navigation, page_at, search_index
from core.web.dashboard.manual.query import QUERY_MAX

RESULTS_MAX = 30


@require_safe
def index(request: HttpRequest) -> HttpResponse:
    """List the task pages and then all others, or the search results for `?q=`."""
    query = request.GET.get("q", "").strip()[:QUERY_MAX]
    if not query:
        return _render(request, "manual/index.html", {})
    results, total = search_index().search(query, RESULTS_MAX)
    context = {"query": query, "results": results, "total": total}
    return _render(request, "manual/search.html", context)


@require_safe
def page(request: HttpRequest, address: str) -> HttpResponse:
    """Serve a page, a picture or an example."""
    if address in page_names():
        context = {"page": page_at(address), "chapters": navigation(address)}
        return _render(request, "manual/page.html", context)
    if address in attachment_names():
        return _attachment(request, address)
    target = address.removesuffix("/") + "/"
    if target in page_names():
        return redirect(reverse("manual-page", args=[target], query=request.GET))
    raise Http404


@conditional_page
def _attachment(request: HttpRequest, address: str) -> HttpResponse:
    path = path_of(attachment_names()[address])
    return HttpResponse(path.read_bytes(), CONTENT_TYPES[path.suffix], headers={"Cache-Control": "no-cache"})


def _render(request: HttpRequest, template: str, context: dict[str, Any]) -> HttpResponse:
    common = {"chapters": contents(), "query_max": QUERY_MAX, "command": "" if paths.IS_CHECKOUT else paths.COMMAND}
    return render(request, template, common | context)
