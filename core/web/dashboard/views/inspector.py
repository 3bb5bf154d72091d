"""Serves the inspector's panels as htmx fragments. A subject that no longer exists gets a panel too, not an error."""

from typing import TYPE_CHECKING

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_GET

from core.analysis.readmodel.cluster_view import HIDDEN, ClusterView, NoSuchObject, NothingThere
from core.analysis.readmodel.secrecy import EXPLANATIONS
from core.lib.language import tr, translate_noted, trc
from core.models import Cluster
from core.simulator.engine.history.past import Forgotten
from core.web.common.access.rights import Permission
from core.web.common.access.visitor import visitor_of
from core.web.common.found import UnknownCluster, cluster_named
from core.web.common.security import HtmxHttpRequest
from core.web.dashboard.inspect.action_bar import action_bar
from core.web.dashboard.inspect.panel import Panel
from core.web.dashboard.inspect.panel_access import as_seen, why_not
from core.web.dashboard.inspect.panel_terms import PANEL_TERMS
from core.web.dashboard.inspect.registry import ONLY_NOW, PANELS, TEMPLATES, panel_templates
from core.web.dashboard.time_links import time_asked

if TYPE_CHECKING:
    from core.web.dashboard.fix_offers import FixOffer


@require_GET
def inspect(request: HtmxHttpRequest, name: str, kind: str, subject: str = "") -> HttpResponse:
    """`kind` is one of PANELS, `subject` what its panel takes."""
    try:
        cluster = cluster_named(name)
    except UnknownCluster as error:
        return gone(request, str(error), name, status=404)
    return panel_of(request, cluster, kind, subject)


def panel_of(request: HttpRequest, cluster: Cluster, kind: str, subject: str) -> HttpResponse:
    """The panel about one thing, also when there is none: an address typed by hand goes into the panel like all others."""
    from core.web.dashboard.browser.entry_points import is_offered  # on first use, like the panels
    from core.web.dashboard.inspect.by_hand import role_offer
    from core.web.dashboard.inspect.selection import select_panel
    from core.web.dashboard.inspect.stand_in import section_about
    from core.web.dashboard.parts.subjects import part_about

    if kind not in PANELS:
        message = tr("unknown panel {name!r}; choose from: {names}", name=kind, names=", ".join(PANELS))
        return gone(request, message, kind, status=404)
    rights = visitor_of(request).rights(cluster.name)
    if reason := why_not(kind, rights):
        return gone(request, reason, subject or kind)
    try:
        view = requested_view(request, cluster)
        if view.is_past and kind in ONLY_NOW:
            return gone(request, tr(ONLY_NOW[kind]), subject or kind)
        if isinstance(found := select_panel(view, kind, subject), str):
            return gone(request, found, subject or kind, kick=tr(HIDDEN))
    except NoSuchObject as error:
        return _absent(request, view, error, subject or kind)
    except (Forgotten, NothingThere) as error:
        return gone(request, str(error), subject or kind)
    template, panel = found
    was = view.now - cluster.started if view.is_past else None
    context = {"panel": panel, "cluster": cluster, "was": was, "facts": panel.facts, **panel.rows}
    context |= {"glossary_terms": PANEL_TERMS.get(kind, ()), "may_work": Permission.WORK in rights}
    context["buttons"] = action_bar(panel)
    context |= role_offer(view, kind, subject)
    context["part"] = part_about(view, kind, subject)
    context["browser_subject"] = f"{kind}/{subject}" if is_offered(view, f"{kind}/{subject}") else ""
    context["is_drill"] = EXPLANATIONS in view.hidden
    context["fix_offer"] = _fix_offer(view, f"{kind}/{subject}", panel)
    context["stand_in"] = section_about(view, f"{kind}/{subject}") if context["may_work"] else None
    response = render(request, panel_templates(template), context)
    response.headers["Cache-Control"] = "no-store"
    return response


def _absent(request: HttpRequest, view: ClusterView, error: NoSuchObject, subject: str) -> HttpResponse:
    """A deletion is no error. In an exercise, it can be the fault that the student has to find."""
    if view.hidden or not view.versions(error.resource.name, *error.key):
        return gone(request, str(error), subject)
    message = tr("{kind} {key} was deleted", kind=error.resource.kind, key=error.key)
    return gone(request, message, subject, kick=trc("of what was clicked", "deleted"))


def _fix_offer(view: ClusterView, address: str, panel: Panel) -> FixOffer | None:
    """A panel that has a button to end its own fault needs no search."""
    from core.web.dashboard.fix_offers import fix_offer  # on first use, like the panels
    from core.web.dashboard.inspect.notice_rows import FURTHER_NOTICES, LEADING_NOTICES

    is_explained = panel.reasons or LEADING_NOTICES in panel.rows or FURTHER_NOTICES in panel.rows
    can_end_fault = any(act.impact_panel for act in panel.acts)
    return fix_offer(view, address) if is_explained and not can_end_fault else None


def requested_view(request: HttpRequest, cluster: Cluster) -> ClusterView:
    """Return the visitor's view of the cluster, now or at the time in `?at=`. Raises Forgotten."""
    time = time_asked(request, cluster)
    view = ClusterView.of(cluster) if time is None else ClusterView.at(cluster, time)
    return as_seen(view, visitor_of(request).rights(cluster.name))


@require_GET
def misspelt(request: HttpRequest, rest: str) -> HttpResponse:
    """An address typed by hand that names no thing: it goes into the panel like all others, so it is a fragment too."""
    return gone(request, tr("this link does not point to a panel"), rest, status=404)


def gone(request: HttpRequest, message: str, subject: str, status: int = 200, kick: str = "") -> HttpResponse:
    """A panel that only shows that there is nothing, and why. `kick` replaces “not found” if that is no error."""
    context = {"message": translate_noted(message), "subject": subject, "kick": kick}
    return render(request, f"{TEMPLATES}/gone.html", context, status=status)
