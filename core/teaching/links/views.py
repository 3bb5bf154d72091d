"""The views that open links. Each redirects to what it has opened, or to a page that says why it could not."""

from http import HTTPStatus
from urllib.parse import urlencode

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import resolve, reverse
from django.views.decorators.csrf import ensure_csrf_cookie
from django.views.decorators.http import require_GET, require_POST

from core.lib.language import tr, translate_noted
from core.simulator.engine.creation.clusters import BadCluster
from core.teaching.drills.starting import WouldOverwrite
from core.teaching.links import exercises
from core.teaching.links.description import VIEWS, parse_description
from core.teaching.links.fragments import cluster_fragment
from core.teaching.runs.start_lock import start_lock
from core.teaching.topics.topics import DEMO
from core.web.common.access.visitor import requester_for, visitor_of
from core.web.dashboard.portable_links import remember_fragment


@ensure_csrf_cookie
@require_GET
def link_page(request: HttpRequest) -> HttpResponse:
    """Show the form that opens a link. Its script fills it from the fragment, which the server never receives."""
    return render(request, "links/open.html")


@require_POST
def open_exercise(request: HttpRequest) -> HttpResponse:
    """Resume or start what the fields `kind` and `name` name, with an optional `seed`, `scene` and `view`."""
    kind, name, seed, view = (request.POST.get(field, "") for field in ("kind", "name", "seed", "view"))
    user = visitor_of(request).user
    try:
        if kind == "start":
            cluster = exercises.open_start(name)
            remember_fragment(request, cluster, f"start={name}")
            return _redirect_to_view(reverse("stage", args=[cluster.name]), view, start=name)
        with start_lock("user", user.pk if user else 0):  # a second request resumes what the first has started
            if kind == DEMO:
                page = exercises.open_demo(request, name, request.POST.get("scene", ""))
            else:
                page = exercises.open_exercise(request, name, seed)
    except WouldOverwrite as error:
        return redirect(exercises.confirmation_page(request, name, seed, error))
    except BadCluster as error:
        messages.error(request, _refusal(error))
        return redirect("home")
    return _redirect_to_view(page, view)


@require_POST
def open_cluster(request: HttpRequest) -> HttpResponse:
    """Create a cluster from the description or the manifests in the field `text`. A refusal keeps the text."""
    from core.teaching.links.setup import create_cluster  # it imports all of Why?, which would delay the start

    text = request.POST.get("text", "").replace("\r\n", "\n")
    fragment = cluster_fragment(text)
    try:
        description = parse_description(text)
        cluster = create_cluster(description, requester_for(visitor_of(request)))
    except BadCluster as error:
        if "is_form" in request.POST or not (text and fragment):
            context = {"text": text, "problem": _refusal(error), "view": request.POST.get("view", "")}
            return render(request, "links/open.html", context, status=HTTPStatus.BAD_REQUEST)
        messages.error(request, _refusal(error))  # the outer page of a site shows only what a redirect leads to
        return redirect(f"{reverse('link')}#{fragment}")
    remember_fragment(request, cluster, fragment)
    return _redirect_to_view(reverse("stage", args=[cluster.name]), request.POST.get("view") or description.view)


def _refusal(error: BadCluster) -> str:
    return tr("Cannot open the link: {reason}", reason=translate_noted(str(error)))


def _redirect_to_view(page: str, view: str, **query: str) -> HttpResponse:
    """`page` is one of a cluster. An unknown view is ignored, because a newer version can have written it."""
    if view == "text":
        return redirect("text", resolve("/" + page.removeprefix(reverse("home"))).kwargs["name"])
    if view in VIEWS:
        query["level"] = view
    return redirect(f"{page}?{urlencode(query)}" if query else page)
