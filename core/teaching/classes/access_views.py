"""The login page, and the pages behind a read-only link."""

from collections.abc import Mapping
from typing import Any

from django.contrib.auth.forms import AuthenticationForm
from django.contrib.auth.models import AnonymousUser
from django.contrib.auth.views import LoginView
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import Resolver404, get_script_prefix, resolve, reverse, set_script_prefix
from django.views.decorators.csrf import csrf_exempt

from core.lib.instance.paths import COMMAND
from core.lib.language import tr
from core.models import ViewLink
from core.teaching.classes.student_work.student_views import TOO_MANY
from core.web.common.access.links import COOKIE, embedded_link_at, link_at
from core.web.common.access.student_sessions import sign_out
from core.web.common.access.visitor import Visitor
from core.web.common.guards import drill_routes
from core.web.common.guards.attempts import Tries
from core.web.common.guards.middleware import is_allowed, refusal
from core.web.common.security import HtmxHttpRequest, ViewFunction, embeddable
from core.web.dashboard.hidden_names import with_aliases
from core.web.dashboard.views.sharing import embedded_dashboard

from_one_place = Tries(60, name="login-address")  # a class shares one address
for_one_name = Tries(10, name="login-name")


class Login(LoginView):
    """The login page for instructors and other users who own clusters."""

    template_name = "classroom/login.html"
    next_page = "home"
    extra_context = {"command": COMMAND}

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        """Refuse with 429 after too many failed logins from one address or for one username."""
        if from_one_place.are_spent(self.address) or for_one_name.are_spent(self.username):
            empty = AuthenticationForm(request)  # unbound, so the password is not checked
            return self.render_to_response(self.get_context_data(form=empty, problem=tr(TOO_MANY)), status=429)
        return super().post(request, *args, **kwargs)

    def form_valid(self, form: AuthenticationForm) -> HttpResponse:
        """End this browser's student sessions, then log the user in."""
        sign_out(self.request)
        return super().form_valid(form)

    def form_invalid(self, form: AuthenticationForm) -> HttpResponse:
        """Count the failed login."""
        from_one_place.note(self.address)
        for_one_name.note(self.username)
        return super().form_invalid(form)

    @property
    def address(self) -> str:
        """The client's address."""
        return str(self.request.META.get("REMOTE_ADDR", ""))

    @property
    def username(self) -> str:
        """The username that was entered."""
        return self.request.POST.get("username", "").lower()[:150]


@csrf_exempt  # these pages change nothing
def shared(request: HtmxHttpRequest, door: str, rest: str = "") -> HttpResponse:
    """Serve the dashboard's pages read-only, below the address of a link.

    A user who is logged in is also only a viewer here, so that an owner can check what the link shows.
    """
    prefix, given = reverse("shared", args=[door]), request.GET.get("key", "")
    link = link_at(door, given or request.COOKIES.get(COOKIE, ""))
    if link is None:
        return render(request, "classroom/no-link.html", status=404)
    if given:
        return _store_key(request, given, prefix)
    return _as_viewer(request, link, prefix, rest, {})


@csrf_exempt  # these pages change nothing
def embedded(request: HtmxHttpRequest, door: str, key: str, lang: str, rest: str = "") -> HttpResponse:
    """Serve the same read-only pages without cookies, and with a compact dashboard that other sites may frame."""
    link = embedded_link_at(door, key)
    if link is None:
        return embeddable(render(request, "classroom/no-embedded-link.html", status=404))
    return _as_viewer(request, link, reverse("embed", args=[door, key, lang]), rest, {"stage": embedded_dashboard})


def _as_viewer(
    request: HtmxHttpRequest, link: ViewLink, prefix: str, rest: str, views: Mapping[str, ViewFunction]
) -> HttpResponse:
    """Serve the path `rest` to a viewer. `views` replaces the views of the routes that it names."""
    request.visitor, request.user = Visitor(link=link), AnonymousUser()
    request.path_info = f"/{rest}"
    before = get_script_prefix()
    set_script_prefix(prefix)  # so every link and every button on these pages leads to a page below this address
    try:
        return with_aliases(
            request, link.cluster_id, lambda _: _page(request, request.visitor, link.cluster.name, views)
        )
    finally:
        set_script_prefix(before)


def _store_key(request: HttpRequest, key: str, prefix: str) -> HttpResponse:
    """Move the key from the address into a cookie, and redirect."""
    query = request.GET.copy()
    del query["key"]
    response = redirect(prefix + (f"?{query.urlencode()}" if query else ""))
    response.set_cookie(COOKIE, key, path=prefix, httponly=True, samesite="Lax", secure=request.is_secure())
    return response


def _page(request: HtmxHttpRequest, visitor: Visitor, name: str, views: Mapping[str, ViewFunction]) -> HttpResponse:
    """Return the requested page if a viewer may see it. The root redirects to the dashboard."""
    if request.path_info == "/":
        query = request.GET.urlencode()
        return redirect(reverse("stage", args=[name]) + (f"?{query}" if query else ""))
    try:
        found = resolve(request.path_info)
    except Resolver404:
        return refusal(request, visitor)
    if request.method not in ("GET", "HEAD") or not is_allowed(visitor, found) or found.func in (shared, embedded):
        return refusal(request, visitor)
    view: ViewFunction = views.get(found.url_name or "") or found.func
    return drill_routes.refusal(request, found) or view(request, *found.args, **found.kwargs)
