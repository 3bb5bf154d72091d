"""Ties the steps of a login to one browser.

Before the provider has answered, the state is a signed cookie, so an anonymous request stores nothing. A launch is a
cross-site POST without the session cookie, so verified claims also wait outside the session, in a `VerifiedLogin`.
"""

import secrets
from dataclasses import asdict, dataclass, field
from urllib.parse import urlencode

from django.core import signing
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.shortcuts import redirect

from core.lib.language import marked, tr
from core.models import IdentityProvider, VerifiedLogin
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.teaching.campus.id_tokens import Claims, LoginRefused

LIFETIME = 600  # wall seconds for each step
STATE_COOKIE, LOGIN_COOKIE, PATH = "campus_state_", "campus_login", "/campus/"
STATES_MAX = 4  # unfinished logins in one browser
EXPIRED = marked("this login has expired, was used already, or began in another browser; start it again")


@dataclass(frozen=True, slots=True)
class LoginState:
    """One authentication request. `code` is the class to join, and `next` the page to open."""

    provider: int
    code: str = ""
    next: str = ""
    nonce: str = field(default_factory=secrets.token_urlsafe)
    verifier: str = field(default_factory=secrets.token_urlsafe)


def authorize(request: HttpRequest, provider: IdentityProvider, state: LoginState, query: Claims) -> HttpResponse:
    """Redirect the browser to the provider."""
    key, url = secrets.token_hex(16), provider.authorization_url
    query = query | {"client_id": provider.client_id, "state": key, "nonce": state.nonce}
    response = HttpResponseRedirect(f"{url}{'&' if '?' in url else '?'}{urlencode(query)}")
    for stale in [name for name in request.COOKIES if name.startswith(STATE_COOKIE)][:-STATES_MAX]:
        response.delete_cookie(stale, PATH)
    response.set_cookie(
        STATE_COOKIE + key,
        signing.dumps(asdict(state), salt=STATE_COOKIE + key),
        LIFETIME,
        path=PATH,
        httponly=True,
        secure=request.is_secure(),
        samesite="None" if request.is_secure() else None,
    )
    return response


def resume(request: HttpRequest, key: str, kind: str) -> tuple[IdentityProvider, LoginState]:
    """Return the login that this browser began with the `state` parameter `key`. Raises LoginRefused."""
    name = STATE_COOKIE + key
    try:
        state = LoginState(**signing.loads(request.COOKIES.get(name, ""), salt=name, max_age=LIFETIME))
        return IdentityProvider.objects.get(pk=state.provider, kind=kind), state
    except signing.BadSignature, IdentityProvider.DoesNotExist:
        raise LoginRefused(tr(EXPIRED)) from None


def accept(request: HttpRequest, state: LoginState, claims: Claims) -> HttpResponse:
    """Use up the nonce, and redirect to the page that admits the person. Raises LoginRefused."""
    now = WallClock().wall()
    fields = {"provider_id": state.provider, "expires": now + LIFETIME, "claims": claims}
    with turn():
        VerifiedLogin.objects.filter(expires__lt=now).delete()
        _, is_new = VerifiedLogin.objects.get_or_create(nonce=state.nonce, defaults=fields)
    if not is_new:
        raise LoginRefused(tr(EXPIRED))
    response: HttpResponse = redirect("campus-enter")
    response.set_signed_cookie(
        LOGIN_COOKIE, state.nonce, path=PATH, httponly=True, secure=request.is_secure(), samesite="Lax"
    )
    return response


def verified(request: HttpRequest) -> VerifiedLogin | None:
    """Return this browser's login, unless it has expired or was used."""
    nonce = request.get_signed_cookie(LOGIN_COOKIE, "")
    login = VerifiedLogin.objects.filter(nonce=nonce, expires__gte=WallClock().wall()).first()
    return login if login and login.claims else None


def finish(login: VerifiedLogin) -> None:
    """Drop the claims, so that the next user of the browser cannot repeat the login."""
    with turn():
        VerifiedLogin.objects.filter(pk=login.pk).update(claims={})
