"""The editor's endpoints: validate, apply and save a manifest, and get the schemas for completion."""

from collections.abc import Iterable
from dataclasses import replace

import orjson
from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import render
from django.views.decorators.http import require_GET, require_POST

from core.lib.confidential.attempts import attempted_in_text
from core.lib.kube.customresources import CustomResource
from core.lib.kube.registry import BUILT_IN, Registry
from core.models.secret_attempts import record_attempt
from core.simulator.engine.lifecycle.servers import server_of
from core.terminal.kubectl import schema as schemas
from core.terminal.kubectl.client import Client
from core.terminal.kubectl.manifest import applying, editing
from core.terminal.kubectl.manifest.checking import check
from core.terminal.kubectl.manifest.documents import InvalidManifest, LineError
from core.terminal.kubectl.manifest.indentation import explained
from core.terminal.kubectl.object_actions import place
from core.terminal.kubectl.target import Target
from core.web.common.forms import EditorForm
from core.web.common.found import cluster_named
from core.web.common.security import HtmxHttpRequest
from core.web.dashboard.actions import person
from core.web.dashboard.inspect.editor import words
from core.web.dashboard.views.commands import command

OUTCOME = "dashboard/inspect/outcome.html"
TRY, FORCE = "try", "force"
HOUR = {"Cache-Control": "private, max-age=3600"}


@command
def apply(request: HtmxHttpRequest, name: str) -> HttpResponse:
    """Apply the text, or only try it: the button's `verb` selects which. Answered with what became of each document."""
    client, form = Client.of(cluster_named(name), person(request)), EditorForm.read(request.POST)
    is_try = form["verb"].startswith(TRY)
    try:
        outcomes = applying.apply(client, form["text"], is_try=is_try, force=form["verb"].endswith(FORCE))
    except InvalidManifest as error:
        record_attempt(client.entry.cluster.pk, attempted_in_text(form["text"]))
        error.faults = list(explained(form["text"], error.faults, client.registry))
        return render(request, OUTCOME, {"why": words.unreadable(error), **marks(error.faults), "faults": error.faults})
    if invalid := next((each for each in outcomes if each.faults), None):
        advice = explained(form["text"], invalid.faults, client.registry)
        outcomes[outcomes.index(invalid)] = replace(invalid, faults=advice)
    faults = [fault for outcome in outcomes for fault in (*outcome.faults, *map(words.owned, outcome.conflicts))]
    why = words.applied(outcomes, is_try=is_try)
    judged = words.judged(outcomes, is_try=is_try)
    context = {"outcomes": judged, "is_try": is_try, "why": why, "cluster": client.entry.cluster}
    return render(request, OUTCOME, {**context, **marks(faults)})


@command
def save(request: HtmxHttpRequest, name: str) -> HttpResponse:
    """Save an object that was edited: `target` is what, `original` what the text was made from."""
    form = EditorForm.read(request.POST)
    client = Client.of(cluster_named(name), person(request))
    target = Target.at(form["target"], client.registry)
    saved = editing.save(client, target, form["text"], form["original"])
    saved = replace(saved, faults=explained(form["text"], saved.faults, client.registry))
    if not saved.is_done:
        record_attempt(client.entry.cluster.pk, attempted_in_text(form["text"]))
    why = words.saved(saved)
    context = {"saved": saved, "why": why, "faults": saved.faults, "target": target, **marks(saved.faults)}
    if saved.is_done:
        context["fresh"] = editing.text_of(target, client.ask("get", *place(target)))
    return render(request, OUTCOME, context)


def marks(faults: Iterable[LineError]) -> dict[str, str]:
    """What the editor underlines, as it reads it."""
    return {"marks": orjson.dumps([list(fault) for fault in faults]).decode()}


def registry_of(name: str) -> Registry:
    """Return the resources of a cluster, or the built-in ones for a route without a cluster."""
    if not name:
        return BUILT_IN
    cache = server_of(cluster_named(name).pk).cache  # also while the API server is down
    cache.catch_up()
    return cache.registry


@require_POST
def checked(request: HttpRequest, name: str = "") -> JsonResponse:
    """What the schema finds wrong with a text, while it is written."""
    text, registry = EditorForm.read(request.POST)["text"], registry_of(name)
    found = explained(text, check(text, registry), registry)
    return JsonResponse({"faults": [list(fault) for fault in found]})


@require_GET
def kinds(request: HttpRequest, name: str = "") -> HttpResponse:
    """Every kind there is."""
    return HttpResponse(schemas.kinds(registry_of(name)), "application/json", headers={} if name else HOUR)


@require_GET
def schema(request: HttpRequest, version: str, kind: str, name: str = "") -> HttpResponse:
    """Of one kind."""
    registry = registry_of(name)
    row = registry.find_by_kind(version, kind)
    if row is None:
        raise Http404(f"{version} has no kind {kind}")
    if isinstance(row, CustomResource):
        return HttpResponse(schemas.schema(row, registry), "application/json")
    return HttpResponse(schemas.schema(row), "application/json", headers=HOUR)
