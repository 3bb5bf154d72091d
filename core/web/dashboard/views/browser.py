"""The routes of the Browser pane. Only `load` sends a simulated request, and it needs the CSRF token."""

import json
import re
import secrets
from functools import partial

from django.core import signing
from django.http import HttpRequest, HttpResponse, HttpResponseBadRequest
from django.shortcuts import render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET, require_POST

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.errors import ApiError
from core.lib.kube.page_addresses import parse_address
from core.lib.language import language, tr
from core.web.common.found import cluster_named
from core.web.common.security import SANDBOX, framed

OFFERED_MAX = 50
WAIT_SECONDS, PAUSED_WAIT_SECONDS = 10.0, 1.0  # of wall time, for one response
SEED = re.compile(r"[0-9]{1,9}")
PLAIN = "text/plain; charset=utf-8"


@require_GET
@never_cache
def pane(request: HttpRequest, name: str) -> HttpResponse:
    """Return the pane's controls, with the addresses that it offers."""
    from core.web.dashboard.browser.entry_points import API_SERVICE, LABELS, entry_points  # on first use
    from core.web.dashboard.browser.results import ERROR_REASONS, users_error_pages

    cluster = cluster_named(name)
    entries = entry_points(ClusterView.of(cluster).objects)
    if subject := request.GET.get("subject"):
        entries.sort(key=lambda entry: entry.subject != subject)
    elif all(entry.key == API_SERVICE for entry in entries):  # the pane would load it as the website
        entries = []
    offers = [(entry, tr(LABELS[entry.kind], name=entry.key.name)) for entry in entries[:OFFERED_MAX]]
    errors = {"error_pages": users_error_pages(), "reasons": json.dumps(ERROR_REASONS)}
    return render(request, "dashboard/browser/pane.html", {"cluster": cluster, "offers": offers, **errors})


@require_POST
def load(request: HttpRequest, name: str) -> HttpResponse:
    """Load the field `address` once, and return what the pane shows. A refusal is plain text."""
    from core.web.dashboard.browser import entry_points, loading, results, script_requests, transport  # on first use

    cluster = cluster_named(name)
    if (address := parse_address(request.POST.get("address", ""))) is None:
        return HttpResponseBadRequest(tr("Enter an HTTP or HTTPS address, such as shop.example.com/cart."), PLAIN)
    view = ClusterView.of(cluster)
    is_paused = view.status["clock"]["paused"]
    send = partial(transport.through_worker, cluster.pk, PAUSED_WAIT_SECONDS if is_paused else WAIT_SECONDS)
    load_page = partial(loading.load_page, objects=view.objects, send=send, seed=_seed_of(request), language=language())
    try:
        loaded = script_requests.with_script_requests(view, load_page(address), load_page)
    except ApiError as error:
        return HttpResponse(error.message, PLAIN, error.code)
    result = results.result_of(view, loaded, is_paused=is_paused)
    document = result.document and signing.dumps(result.document.html, salt=_salt(name), compress=True)
    context = {"cluster": cluster, "result": result, "document": document, "time": view.now}
    if loaded.problem is loading.Problem.NAME_NOT_FOUND:
        context["suggestions"] = entry_points.addresses_like(loaded.address, view.objects)
    return render(request, "dashboard/browser/result.html", context)


@require_POST
@never_cache
def frame(request: HttpRequest, name: str) -> HttpResponse:
    """Return the field `document`, which `load` has signed, as a sandboxed page."""
    try:
        html = signing.loads(request.POST.get("document", ""), salt=_salt(name))
    except signing.BadSignature:
        return framed(HttpResponseBadRequest(tr("Load the page again."), PLAIN), SANDBOX)
    return framed(HttpResponse(html), SANDBOX)


def _seed_of(request: HttpRequest) -> int:
    """A demo sends the number of its scene, so that the same Pod answers in every run."""
    given = request.POST.get("seed", "")
    return int(given) if SEED.fullmatch(given) else secrets.randbits(48)


def _salt(name: str) -> str:
    return f"browser-frame/{name}"
