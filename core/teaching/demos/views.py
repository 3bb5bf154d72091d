"""The views of a demo, which shows the captions of a demo script below the live dashboard."""

import re
from collections.abc import Callable
from http import HTTPStatus
from typing import Any

import orjson
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.safestring import SafeString
from django.views.decorators.csrf import ensure_csrf_cookie
from django.views.decorators.http import require_GET, require_POST

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.language import tr, translate_noted
from core.models import Cluster, DemoRun
from core.models.changes import announce_change
from core.simulator.engine.lifecycle.shape import BadCluster
from core.teaching.demos.live import LiveDriver, LivePlayback
from core.teaching.demos.playback import Playback
from core.teaching.demos.script import SEED, Script
from core.teaching.demos.script_registry import (
    UnknownScript,
    added_files,
    by_topic,
    misplaced_scripts,
    read_added,
    script_named,
    script_of_run,
)
from core.teaching.exercise_format.loading.private_uploads import visible
from core.teaching.labs.forms import SceneActionForm
from core.teaching.labs.next_item import NextItem
from core.teaching.labs.reconciliation import drawn_reconciliation
from core.teaching.parsing.text import displayed_text, html
from core.teaching.runs.progress import key_of
from core.teaching.scripts import jobs
from core.teaching.scripts.actions import NAME
from core.teaching.topics.topics import DEMO
from core.web.common.access.rights import Permission
from core.web.common.access.visitor import visitor_of
from core.web.common.found import cluster_named
from core.web.dashboard import gallery
from core.web.dashboard.actions import person
from core.web.dashboard.feed.scribe import mark_watched
from core.web.dashboard.inspect.panel_access import as_seen
from core.web.dashboard.views.dashboard import context_of

TAG_OR_NAME = re.compile(r"<[^>]*>|(\w+(?:-\w+)+)")


@require_GET
def demo_list(request: HttpRequest) -> HttpResponse:
    """List the demos."""
    return list_page(request)


def list_page(request: HttpRequest, status: int = HTTPStatus.OK, **context: object) -> HttpResponse:
    """Render the Demos page. The added demos that the visitor may see come first."""
    files = added_files()
    shown = visible(request, {path.name: path for path in files})
    can_teach = Permission.TEACH in visitor_of(request).rights()
    added, broken = read_added(path for path in files if path.name in shown)
    context["broken"] = [*broken, *misplaced_scripts()] if can_teach else broken
    own = [(tr("Custom demos"), added)] if added else []
    context |= {"groups": own + by_topic(), "can_teach": can_teach}
    return render(request, "labs/demos.html", context, status=status)


@require_POST
def begin(request: HttpRequest, script: str) -> HttpResponse:
    """Start a demo in a new cluster, and redirect to its page in large type."""
    try:
        cluster = start_demo(script_named(script, request))
    except BadCluster as error:
        return HttpResponse(translate_noted(str(error)), "text/plain; charset=utf-8", HTTPStatus.CONFLICT)
    return redirect(f"{reverse('showing', args=[cluster.name])}?big=yes")


def start_demo(script: Script) -> Cluster:
    """Create the cluster of a demo. Raises BadCluster."""
    if script.installation_advice:
        raise BadCluster(script.installation_advice)
    cluster = gallery.begin_with_free_name(script.beginning, script.name, SEED)
    DemoRun.objects.create(cluster=cluster, script=script.name, edition=script.edition)
    return cluster


@ensure_csrf_cookie
@require_GET
def demo_page(request: HttpRequest, name: str) -> HttpResponse:
    """Show the dashboard of a running demo, with the caption below it."""
    cluster = cluster_named(name)
    try:
        play = play_in(request, cluster)
    except UnknownScript:
        return list_page(request, HTTPStatus.NOT_FOUND, outdated=cluster.showing, is_missing=True)
    if play.is_outdated:
        return list_page(request, outdated=play.row)
    scenes = [NAME.sub("…", displayed_text(scene.say({}, play.script.translations))) for scene in play.script.acts]
    context = context_of(request, cluster) | _caption(request, play)
    return render(request, "labs/showing.html", context | {"scenes": scenes})


@require_POST
def do(request: HttpRequest, name: str, action_name: str) -> HttpResponse:
    """Apply one of `ACTIONS`, and return the caption. `act` is the scene that the page shows, or the target of a jump."""
    try:
        play = play_in(request, cluster_named(name))
    except UnknownScript:
        return HttpResponse(status=HTTPStatus.CONFLICT)
    form = SceneActionForm(request.POST)
    if action_name not in ACTIONS:
        raise Http404(f"unknown action {action_name!r}; choose from: {', '.join(ACTIONS)}")
    if not form.is_valid():
        raise Http404(form.errors["act"][0])
    if play.is_outdated:
        return HttpResponse(status=HTTPStatus.CONFLICT)
    mark_watched(play.row.cluster)  # a scene can wait for a detailed event while its tab is hidden
    jobs.prepare()
    ACTIONS[action_name](play, form.cleaned_data["act"])
    announce_change(play.row)
    return render(request, "labs/caption.html", _caption(request, play))


def play_in(request: HttpRequest, cluster: Cluster) -> Playback:
    """Raises Http404 where nothing is shown."""
    row = get_object_or_404(DemoRun.objects.select_related("cluster"), cluster=cluster)
    return LivePlayback(row, script_of_run(row), LiveDriver(row.cluster, person(request)))


def _caption(request: HttpRequest, play: Playback) -> dict[str, Any]:
    context = {**caption_context(play), "following": NextItem(request, key_of(DEMO, play.script.name))}
    if context["reconciles"]:
        cluster = Cluster.read(play.row.cluster_id)
        view = as_seen(ClusterView.of(cluster), visitor_of(request).rights(cluster.name))
        context["reconciliation"] = orjson.dumps(drawn_reconciliation(view, context["reconciles"])).decode()
    return context


def caption_context(play: Playback) -> dict[str, Any]:
    """Return the template context of the caption and its controls."""
    is_playing = play.is_playing or bool(play.row.request)
    return {
        "cluster": play.row.cluster,
        "play": play,
        "title": play.script.translations.say(play.script.title),
        "caption": with_unbroken_names(html(play.caption)),
        "is_playing": is_playing,
        "is_running": play.is_off_script and not Cluster.read(play.row.cluster_id).paused,
        "opens": "" if play.action or play.is_off_script else play.act.opens(play.row.known),
        "reconciles": "" if play.action or play.is_off_script else play.act.reconciliation(play.row.known),
        "presentation": play.presentation,
        "end": 0 if is_playing or play.is_off_script or not play.act.actions else play.end(),
        "number": play.row.act + 1,
        "total": len(play.script.acts),
    }


def with_unbroken_names(caption: SafeString) -> SafeString:
    """Mark words such as `etcd-1` in rendered HTML, which a browser would otherwise break at the hyphen."""
    return SafeString(
        TAG_OR_NAME.sub(lambda found: f'<span class="name">{found[1]}</span>' if found[1] else found[0], caption)
    )


ACTIONS: dict[str, Callable[[Playback, int], None]] = {
    "follow": lambda play, _: play.follow(),
    "on": Playback.go_on,
    "back": Playback.go_back,
    "finish": Playback.skip,
    "leave": lambda play, _: play.leave(),
    "jump": Playback.jump,
    "return": lambda play, _: play.return_to_script(),
    "pause-scenes": lambda play, _: play.set_pausing(True),
    "keep-running": lambda play, _: play.set_pausing(False),
}
"""What the presenter can do, by the last part of its address."""
