"""OpenID Connect: the authorization code flow with PKCE."""

from base64 import b64encode
from hashlib import sha256
from urllib.parse import quote_plus, urlencode

from django.utils.http import urlsafe_base64_encode

from core.models import IdentityProvider
from core.teaching.campus import id_tokens
from core.teaching.campus.endpoints import fetch_json
from core.teaching.campus.id_tokens import Claims, text_at
from core.teaching.campus.login_state import LoginState


def authorization_query(provider: IdentityProvider, state: LoginState, callback: str) -> Claims:
    """Return the parameters of the authentication request."""
    return {
        "response_type": "code",
        "scope": " ".join(["openid", "profile", *provider.options["scopes"]]),
        "redirect_uri": callback,
        "code_challenge": urlsafe_base64_encode(sha256(state.verifier.encode()).digest()),
        "code_challenge_method": "S256",
    }


def redeem(provider: IdentityProvider, state: LoginState, code: str, callback: str) -> Claims:
    """Exchange an authorization code for the person. Raises LoginRefused or EndpointError."""
    form = {"grant_type": "authorization_code", "code": code, "redirect_uri": callback, "code_verifier": state.verifier}
    tokens = _request_tokens(provider, form)
    claims = id_tokens.verify(provider, str(tokens.get("id_token")), state.nonce)
    id_claim, url = provider.options["student_id_claim"], provider.options["userinfo_url"]
    if url and any(name and name not in claims for name in ("name", id_claim)):
        more = fetch_json(url, headers={"Authorization": f"Bearer {tokens.get('access_token')}"})
        id_tokens.expect(provider, "sub", is_valid=more.get("sub") == claims["sub"])
        claims = more | claims
    return id_tokens.person_in(claims, student_id_in(provider, claims))


def student_id_in(provider: IdentityProvider, claims: Claims) -> str:
    """Return the student ID, or an empty string. Google sets `hd` only for an account that the campus manages."""
    claim, domain = provider.options["student_id_claim"], provider.options.get("hosted_domain")
    if domain and (claims.get("email_verified") is not True or text_at(claims, "hd").lower() != domain):
        return ""
    return text_at(claims, claim) if claim else ""


def _request_tokens(provider: IdentityProvider, form: Claims) -> Claims:
    headers = {}
    if not provider.secret:
        form |= {"client_id": provider.client_id}
    elif provider.options["posts_secret"]:
        form |= {"client_id": provider.client_id, "client_secret": provider.secret}
    else:
        credentials = f"{quote_plus(provider.client_id)}:{quote_plus(provider.secret)}"
        headers["Authorization"] = f"Basic {b64encode(credentials.encode()).decode()}"
    return fetch_json(provider.token_url, urlencode(form).encode(), headers)
