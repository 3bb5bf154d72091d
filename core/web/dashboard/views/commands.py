"""The commands behind the dashboard's buttons: htmx posts a form, and gets back the fragment that changed.

The form's `here` field names what the page shows: a panel (`member/etcd-0`) or the text view (`twin`). The response
renders it again, so you see the result of your own command at once. The response also carries a notification with the
result or the error (`core.web.common.notifications`).
"""

from collections.abc import Callable
from functools import wraps
from typing import Any

from django.contrib import messages
from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.views.decorators.http import require_POST
from django_htmx.http import HttpResponseClientRedirect, reswap

from core.lib.language import tr, translate_noted
from core.models import Cluster
from core.simulator.engine.history import checkpoints, forks
from core.terminal.kubectl.client import Client
from core.terminal.kubectl.object_actions import ACTIONS
from core.terminal.kubectl.target import Target
from core.web.common.errors import REFUSALS, refusal
from core.web.common.forms import ForkForm, ObjectActionForm, PluginForm, ResetForm, SpeedForm
from core.web.common.found import cluster_named
from core.web.common.notifications import with_notification
from core.web.common.security import HtmxHttpRequest, ViewFunction
from core.web.dashboard.actions import (
    break_or_heal,
    delete_cluster,
    person,
    put_back,
    switch_plugin,
    turn_clock,
    virtual_time,
)
from core.web.dashboard.gallery import free_name
from core.web.dashboard.views.home import cards
from core.web.dashboard.views.inspector import panel_of
from core.web.dashboard.views.text import text_tables

TEXT_VIEW = "twin"
STEP, SKIP = "step", "skip"
NO_CONTENT = 204


def command(view: Callable[..., HttpResponse]) -> ViewFunction:
    """Decorate a command: require POST, and turn an error into a notification that leaves the page unchanged."""

    @require_POST
    @wraps(view)
    def commanded(request: HtmxHttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        try:
            return view(request, *args, **kwargs)
        except REFUSALS as error:
            if isinstance(error, Http404) and not request.htmx:
                raise  # a form that was sent without JavaScript gets the 404 page
            problem, status, _ = refusal(error)
            refused = reswap(HttpResponse(translate_noted(problem), "text/plain; charset=utf-8", status), "none")
            return with_notification(refused, problem, "wait" if status == 409 else "bad")

    return commanded


@command
def fault(request: HtmxHttpRequest, name: str) -> HttpResponse:
    """Inject a fault or recover from one."""
    cluster = cluster_named(name)
    message = break_or_heal(cluster, request.POST, by=person(request))
    return with_notification(changed(request, cluster), message)


@command
def clock(request: HtmxHttpRequest, name: str, action: str) -> HttpResponse:
    """Pause, resume or step the clock, set its speed, or skip ahead. With `pause`, a step first pauses a running clock."""
    cluster = cluster_named(name)
    if action == STEP and "pause" in request.POST and not cluster.paused:
        turn_clock(cluster, "pause", {}, by=person(request))
    message = turn_clock(cluster, action, SpeedForm.read(request.POST), by=person(request))
    response = changed(request, cluster)
    return response if action in (STEP, SKIP) else with_notification(response, message)  # the page shows these itself


@command
def reset(request: HtmxHttpRequest, name: str) -> HttpResponse:
    """Restore a checkpoint. No confirmation is needed, because the current state is saved first."""
    cluster = cluster_named(name)
    message = put_back(cluster, ResetForm.read(request.POST)["to"], by=person(request))
    return with_notification(changed(request, cluster), message)


@command
def fork(request: HtmxHttpRequest, name: str) -> HttpResponse:
    """Fork the cluster, and redirect to the page that compares the two."""
    cluster = cluster_named(name)
    at = virtual_time(cluster, ForkForm.read(request.POST)["at"])
    copy = forks.fork(cluster, free_name(name), at=at, by=person(request))
    return HttpResponseClientRedirect(reverse("compare", args=[name, copy.name]))


@command
def keep(request: HtmxHttpRequest, name: str) -> HttpResponse:
    """Save a checkpoint."""
    cluster = cluster_named(name)
    checkpoints.keep_by_hand(cluster)
    return with_notification(changed(request, cluster), tr("checkpoint saved"))


@command
def admission(request: HtmxHttpRequest, name: str) -> HttpResponse:
    """Enable or disable an admission plugin."""
    cluster = cluster_named(name)
    message = switch_plugin(cluster, PluginForm.read(request.POST), by=person(request))
    return with_notification(changed(request, cluster), message)


@command
def act_on_object(request: HtmxHttpRequest, name: str) -> HttpResponse:
    """Perform an action on an object, as kubectl would."""
    cluster = cluster_named(name)
    verb, target, to = ObjectActionForm.read(request.POST).values()
    client = Client.of(cluster, person(request))
    message = ACTIONS[verb](client, Target.at(target, client.registry), to)
    return with_notification(changed(request, cluster), message)


@command
def delete(request: HtmxHttpRequest, name: str) -> HttpResponse:
    """Delete a cluster from its card. This also works without JavaScript."""
    delete_cluster(cluster_named(name))
    message = tr("cluster {name} was deleted", name=name)
    if request.htmx:
        return with_notification(cards(request), message)
    messages.info(request, message)
    return redirect("home")


def changed(request: HtmxHttpRequest, cluster: Cluster) -> HttpResponse:
    """Render the fragment that `here` names. Without one, respond with 204."""
    cluster.refresh_from_db()
    here = request.POST.get("here", "")
    if here == TEXT_VIEW:
        return text_tables(request, cluster)
    kind, _, subject = here.partition("/")
    return panel_of(request, cluster, kind, subject) if kind else HttpResponse(status=NO_CONTENT)
