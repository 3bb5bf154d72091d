"""The routes that talk to a provider: the start of a login or launch, its response, and our public keys."""

from functools import wraps
from typing import Any

from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import get_object_or_404, render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_GET, require_http_methods

from core.lib.language import tr
from core.models import IdentityProvider, Week
from core.teaching.campus import grade_service, id_tokens, login_state, lti, oidc
from core.teaching.campus.endpoints import EndpointError
from core.teaching.campus.id_tokens import LoginRefused
from core.teaching.campus.login_state import LoginState
from core.web.common.security import POLICY, ViewFunction

OIDC, LTI = IdentityProvider.Kind.OIDC, IdentityProvider.Kind.LTI
PARAMETER_MAX = 300


def shows_refusals(view: ViewFunction) -> ViewFunction:
    """Answer a refused login, or a provider that fails, with a page that gives the reason."""

    @wraps(view)
    def wrapped(request: HttpRequest, **kwargs: Any) -> HttpResponse:
        try:
            return view(request, **kwargs)
        except LoginRefused as error:
            problem, status = str(error), 400
        except EndpointError as error:
            problem, status = tr("a request to the provider failed: {error}", error=str(error)), 502
        if _is_framed(request):
            return _frame(request, {"problem": problem}, status)
        return render(request, "campus/refused.html", {"problem": problem}, status=status)

    return never_cache(wrapped)


@never_cache
@require_GET
def oidc_login(request: HttpRequest, number: int) -> HttpResponse:
    """Send the browser to an OpenID provider."""
    provider = get_object_or_404(IdentityProvider, pk=number, kind=OIDC)
    state = LoginState(provider.pk, request.GET.get("code", "")[:8], request.GET.get("next", "")[:PARAMETER_MAX])
    query = oidc.authorization_query(provider, state, _url(request, "oidc-callback"))
    return login_state.authorize(request, provider, state, query)


@require_GET
@shows_refusals
def oidc_callback(request: HttpRequest) -> HttpResponse:
    """Take the provider's authorization code."""
    fields = request.GET.dict()
    provider, state = _resume(request, fields, OIDC)
    id_tokens.expect(provider, "iss", is_valid=fields.get("iss", provider.issuer) == provider.issuer)
    person = oidc.redeem(provider, state, fields.get("code", ""), _url(request, "oidc-callback"))
    return login_state.accept(request, state, person | {"code": state.code, "next": state.next})


@csrf_exempt  # it changes nothing
@require_http_methods(["GET", "POST"])
@shows_refusals
def lti_login(request: HttpRequest) -> HttpResponse:
    """Begin a launch. In a frame, where browsers block cookies, offer a link that begins it in a new window."""
    given = request.POST or request.GET
    provider = lti.platform_of(given.dict())
    if _is_framed(request):
        return _frame(request, {"query": given.urlencode()})
    query = lti.authorization_query(given.dict(), _url(request, "lti-launch"))
    return login_state.authorize(request, provider, LoginState(provider.pk), query)


@csrf_exempt  # the state cookie takes the token's place
@require_http_methods(["GET", "POST"])
@shows_refusals
def lti_launch(request: HttpRequest) -> HttpResponse:
    """Take the platform's ID token."""
    if request.method == "GET":
        raise LoginRefused(tr("open this assignment from your learning platform"))
    fields = request.POST.dict()
    provider, state = _resume(request, fields, LTI)
    launch = lti.read_launch(provider, id_tokens.verify(provider, fields.get("id_token", ""), state.nonce))
    kind = "week" if isinstance(launch.target, Week) else "assignment"
    target = {"code": launch.target.course.code, kind: launch.target.pk, "context": launch.context}
    staff = {} if launch.is_student else {"is_staff": True, "problems": lti.setup_problems(provider, launch)}
    response = login_state.accept(request, state, launch.person | target | staff)
    lti.store_link(provider, launch)
    return response


@require_GET
def lti_keys(request: HttpRequest) -> HttpResponse:
    """Serve the keys with which platforms verify our requests for an access token."""
    secrets = IdentityProvider.objects.filter(kind=LTI).values_list("secret", flat=True)
    return JsonResponse({"keys": [grade_service.public_key(secret) for secret in secrets]})


def _resume(request: HttpRequest, fields: dict[str, Any], kind: str) -> tuple[IdentityProvider, LoginState]:
    provider, state = login_state.resume(request, fields.get("state", ""), kind)
    if "error" in fields:
        reason = fields.get("error_description", fields["error"])[:PARAMETER_MAX]
        raise LoginRefused(tr("{provider} did not log you in: {reason}", provider=provider.name, reason=reason))
    return provider, state


def _is_framed(request: HttpRequest) -> bool:
    return request.headers.get("Sec-Fetch-Dest") in ("iframe", "frame")


def _frame(request: HttpRequest, context: dict[str, str], status: int = 200) -> HttpResponse:
    """Any site may frame this page, so it has no form and shows nothing of the session."""
    response = render(request, "campus/frame.html", context, status=status)
    response.headers["Content-Security-Policy"] = POLICY.replace("frame-ancestors 'none'", "frame-ancestors *")
    response.xframe_options_exempt = True
    return response


def _url(request: HttpRequest, route: str) -> str:
    return request.build_absolute_uri(reverse(route))
