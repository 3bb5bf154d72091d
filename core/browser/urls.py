"""The routes in a browser: those that work without a server, and two for the links of the outer page."""

from collections.abc import Iterator
from dataclasses import replace

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import URLPattern, URLResolver, get_resolver
from django.views.decorators.http import require_POST

from core.lib.kube.registry import BUILT_IN
from core.lib.language import retold, tr
from core.simulator.engine.creation.clusters import BadCluster
from core.simulator.jobs.protocol import JobFailed
from core.teaching.labs.course.topics import DEMO
from core.teaching.labs.demos.script_registry import script_named
from core.teaching.labs.learn.continue_views import open_item
from core.teaching.labs.loading.registry import lab_named
from core.teaching.labs.runs.progress import progress_of
from core.terminal.kubectl.manifest.documents import InvalidManifest, read
from core.web.common.policies import MAKE, route
from core.web.dashboard import gallery

MODULES = ("core.web.dashboard.urls", "core.web.reports.urls", "core.teaching.labs.urls")
LEFT_OUT = ("api-docs", "do-share", "kubeconfig", "own-labs", "own-labs-zip", "save-demo", "save-drill")


@require_POST
def open_exercise(request: HttpRequest) -> HttpResponse:
    """Resume or start the exercise or demo in the fields `kind` and `name`."""
    name = request.POST.get("name", "")
    try:
        kind = DEMO if request.POST.get("kind") == DEMO else lab_named(name).kind
        item = progress_of(request).item(kind, script_named(name).name if kind == DEMO else name)
        return redirect(open_item(item))
    except Http404:
        return _refuse(request, tr("this site has no exercise or demo named “{name}”", name=name[:80]))
    except (BadCluster, JobFailed) as error:
        return _refuse(request, retold(str(error)))


@require_POST
def open_manifests(request: HttpRequest) -> HttpResponse:
    """Create a cluster with the objects in the field `text`. If one is invalid, no cluster remains."""
    try:
        objects = tuple(document.obj for document in read(request.POST.get("text", ""), BUILT_IN))
        cluster = gallery.begin_with_free_name(replace(gallery.start_named(gallery.BLANK), objects=objects), "link")
    except (InvalidManifest, BadCluster) as error:
        return _refuse(request, retold(str(error)))
    return redirect("stage", cluster.name)


def _refuse(request: HttpRequest, reason: str) -> HttpResponse:
    messages.error(request, tr("Cannot open the link: {reason}", reason=reason))
    return redirect("home")


def _routes(resolver: URLResolver) -> Iterator[URLPattern]:
    for pattern in resolver.url_patterns:
        if isinstance(pattern, URLResolver):  # the kinds of exercise include their routes without a prefix
            yield from _routes(pattern)
        elif pattern.name not in LEFT_OUT:
            yield pattern


urlpatterns = [
    *(pattern for module in MODULES for pattern in _routes(get_resolver(module))),
    route("link/exercise", open_exercise, "link-exercise", MAKE),
    route("link/manifests", open_manifests, "link-manifests", MAKE),
]
