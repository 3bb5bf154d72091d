"""The permission check for pages, commands and the control API.

A route's policy names the permission that it needs, and `core.web.common.access.rights` lists the roles that
have it. A browser that has joined a class acts as a student, and can reach only that student's clusters.
"""

from collections.abc import Callable
from urllib.parse import quote

from django.conf import settings
from django.contrib.auth.base_user import AbstractBaseUser
from django.contrib.auth.models import AnonymousUser, User
from django.contrib.sessions.backends.base import SessionBase
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import redirect, render
from django.urls import ResolverMatch, reverse

from core.lib.language import marked, tr
from core.models import TeamMember, maker
from core.models.logins import requires_login
from core.web.common import hooks
from core.web.common.access.projector import as_projected
from core.web.common.access.rights import LOOKS_ON, Permission
from core.web.common.access.student_sessions import exams_of, identify, record_seen
from core.web.common.access.visitor import EDITING, Visitor
from core.web.common.guards import (
    class_pause,
    closed_book,
    downloads,
    drill_routes,
    exam_access,
    rate_limits,
    staff_routes,
    team_routes,
)
from core.web.common.guards.permissions import CLUSTERS, required
from core.web.common.guards.responses import conflict
from core.web.common.notifications import with_notification
from core.web.common.policies import route_policy
from core.web.common.routes import route_of
from core.web.common.security import HtmxHttpRequest

STRANGER = marked("you must log in to use this server")
NOT_YOURS = marked("you do not have permission to do this")
SITE_WIDE = (Permission.ENTER, Permission.MAKE, Permission.TEACH)


def is_allowed(visitor: Visitor, found: ResolverMatch, method: str = "GET") -> bool:
    """Return whether the visitor may use the route with this method."""
    if Permission.TEACH in visitor.rights() and not staff_routes.allows(visitor, found, method):
        return False
    permission, clusters = required(found, method)
    if permission is None:
        return visitor.is_host
    if permission in SITE_WIDE:
        return permission in visitor.rights()
    return (bool(clusters) or visitor.is_host) and all(permission in visitor.rights(name) for name in clusters)


def visitor_with(session: SessionBase, user: AbstractBaseUser | AnonymousUser, cluster: str = "") -> Visitor:
    """Return the session's visitor. A browser that is in several classes acts as the student who owns `cluster`."""
    enrollment, work = identify(session, cluster)
    if isinstance(work, TeamMember):
        return Visitor(member=work, enrollment=enrollment, exams=exams_of(session))
    if enrollment is not None:
        return Visitor(work=work, enrollment=enrollment, exams=exams_of(session))
    if isinstance(user, User):
        return Visitor(user, editing=session.get(EDITING))
    return Visitor(editing=session.get(EDITING), must_log_in=requires_login())


def cluster_in(found: ResolverMatch | None) -> str:
    """Return the name of the cluster that a route is about, or an empty string."""
    return next((found.kwargs[name] for name in CLUSTERS if name in found.kwargs), "") if found else ""


def check_permissions(get_response: Callable[[HttpRequest], HttpResponse]) -> Callable[[HtmxHttpRequest], HttpResponse]:
    """Middleware: set `request.visitor`, and reject requests that the visitor may not make.

    A user who is logged in becomes the owner of the clusters that the request creates.
    """

    def middleware(request: HtmxHttpRequest) -> HttpResponse:
        found = route_of(request)
        visitor = visitor_with(request.session, request.user, cluster_in(found))
        visitor = as_projected(visitor, request.META.get("QUERY_STRING", ""), request.META.get("HTTP_REFERER", ""))
        was_postponed = hasattr(request, "visitor")
        request.visitor = visitor
        if visitor.enrollment is not None and not was_postponed:
            if not route_policy(found).is_polled:
                is_working = Permission.WORK in visitor.rights(cluster_in(found))
                record_seen(visitor.enrollment, visitor.work if is_working else None)
            if too_many := rate_limits.student_refusal(visitor):
                return too_many
        if refused := _refused(request, visitor, found):
            return refused
        if closed := drill_routes.refusal(request, found):
            return closed
        before = maker.set(visitor.user.pk if visitor.user else None)
        try:
            return rate_limits.within_share(request, visitor, lambda: get_response(request))
        finally:
            maker.reset(before)

    return middleware


def refusal(request: HtmxHttpRequest, visitor: Visitor) -> HttpResponse:
    """Return the rejection in the request's format: JSON, an htmx notification, a redirect or a page."""
    is_stranger = visitor == Visitor()
    why = tr(STRANGER if is_stranger else LOOKS_ON if visitor.link else NOT_YOURS)
    if request.path_info.startswith("/api/"):
        return JsonResponse({"error": why}, status=401 if is_stranger else 403)
    if request.htmx:
        return with_notification(HttpResponse(why, "text/plain", 403), why, "wait")
    if is_stranger:
        return redirect(f"{reverse(settings.LOGIN_URL)}?next={quote(request.get_full_path())}")
    own = visitor.work.cluster if visitor.work else None
    if request.path == "/" and visitor.enrollment and (home := hooks.student_home(visitor.enrollment, own)):
        return redirect(home)
    context = {"own": own, "is_student": visitor.enrollment is not None, "looks_on": visitor.link is not None}
    return render(request, "dashboard/forbidden.html", context, status=403)


def _refused(request: HtmxHttpRequest, visitor: Visitor, found: ResolverMatch | None) -> HttpResponse | None:
    """Return the response that stops the request, if any. Only visitors who may look around get a 404."""
    if found is None:
        return None if Permission.MAKE in visitor.rights() else refusal(request, visitor)
    if exam := closed_book.exam_closing(visitor, found):
        return closed_book.refusal(request, exam)
    if not is_allowed(visitor, found, request.method or ""):
        return refusal(request, visitor)
    if not exam_access.admit(request.session, visitor, found):
        return exam_access.refusal(request)
    if visitor.work and (frozen := class_pause.refusal(request, found, visitor.work)):
        return frozen
    if visitor.work and (held := downloads.refusal(request, found, visitor.work)):
        return held
    if why := team_routes.refusal(visitor, found, request.method or ""):
        return conflict(request, tr(why))
    if staff_routes.needs_changes_allowed(visitor, found, request.method or ""):
        return conflict(request, tr(staff_routes.READ_ONLY))
    is_limited = route_policy(found).is_costly and not visitor.is_host
    return rate_limits.costly_refusal(request, visitor) if is_limited else None
