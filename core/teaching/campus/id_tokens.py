"""Verifies ID tokens with PyJWT, and reads the person from their claims."""

from functools import lru_cache
from hashlib import sha256
from json import JSONDecodeError
from typing import Any

import jwt

from core.lib.language import marked, tr
from core.models import IdentityProvider
from core.teaching.campus.endpoints import TIMEOUT
from core.teaching.classes.enrollment import names
from core.web.common.guards.attempts import Tries

ALGORITHMS = ("RS256", "RS384", "RS512", "PS256", "ES256", "ES384", "EdDSA")
LEEWAY = 30  # seconds by which the provider's clock may differ
ID_MAX, NAME_MAX = 255, 100
INVALID = marked("the token from {provider} was refused: {reason}")
NO_KEYS = marked("GET {url} returned no keys ({reason}); ask the operator to check this URL and the firewall")

Claims = dict[str, Any]

_refreshes = Tries(10)  # of one key set, because anyone can post a token with an unknown key


class LoginRefused(Exception):
    """The login cannot continue. The message is for the person."""


def verify(provider: IdentityProvider, token: str, nonce: str) -> Claims:
    """Return the claims of a token that the provider issued for us and for this login. Raises LoginRefused."""
    try:
        claims = _decode_with_current_keys(provider, token)
    except (jwt.PyJWKClientConnectionError, jwt.PyJWKSetError, JSONDecodeError) as error:
        raise LoginRefused(tr(NO_KEYS, url=provider.keys_url, reason=str(error))) from None
    except (jwt.PyJWTError, OSError, TypeError, ValueError) as error:
        raise LoginRefused(tr(INVALID, provider=provider.name, reason=str(error))) from None
    is_only_audience = claims["aud"] in (provider.client_id, [provider.client_id])
    expect(provider, "azp", is_valid=claims["azp"] == provider.client_id if "azp" in claims else is_only_audience)
    expect(provider, "nonce", is_valid=claims["nonce"] == nonce)
    expect(provider, "sub", is_valid=bool(text_at(claims, "sub")))
    return claims


def expect(provider: IdentityProvider, claim: str, *, is_valid: bool) -> None:
    """Raise LoginRefused for a claim that is not valid."""
    if not is_valid:
        reason = tr("the claim {claim} is missing or wrong", claim=claim)
        raise LoginRefused(tr(INVALID, provider=provider.name, reason=reason))


def text_at(value: Any, *path: str, most: int = ID_MAX) -> str:
    """Return a nested claim as text. Empty if it is missing, too long or not printable."""
    for name in path:
        value = value.get(name) if isinstance(value, dict) else None
    text = str(value) if type(value) in (str, int) else ""
    return text if len(text) <= most and not names.has_control_characters(text) else ""


def person_in(claims: Claims, student_id: str) -> Claims:
    """Return what we keep of a person. Only the subject identifies them."""
    full_name = f"{text_at(claims, 'given_name')} {text_at(claims, 'family_name')}"
    choices = (text_at(claims, "name"), full_name, text_at(claims, "preferred_username"))
    name = names.clean(next(filter(names.key, choices), placeholder_name(claims["sub"])))[:NAME_MAX]
    return {"subject": claims["sub"], "name": name, "student_id": student_id if len(student_id) <= NAME_MAX else ""}


def placeholder_name(subject: str) -> str:
    """Return what a person is called while the provider withholds the name."""
    return f"Student {sha256(subject.encode()).hexdigest()[:6]}"


def _decode_with_current_keys(provider: IdentityProvider, token: str) -> Claims:
    """A provider may sign with a key as soon as it publishes it, even under the ID of the previous key."""
    try:
        return _decode(provider, token)
    except (jwt.InvalidSignatureError, jwt.PyJWKClientError) as error:
        if isinstance(error, jwt.PyJWKClientConnectionError) or _refreshes.are_spent(provider.keys_url):
            raise
    _refreshes.note(provider.keys_url)
    _key_client(provider.keys_url).get_jwk_set(refresh=True)
    return _decode(provider, token)


def _decode(provider: IdentityProvider, token: str) -> Claims:
    key = _signing_key(provider, token)
    algorithm = jwt.get_unverified_header(token).get("alg")
    if algorithm not in ALGORITHMS:
        raise jwt.InvalidAlgorithmError("The specified alg value is not allowed")
    return jwt.decode(
        token,
        jwt.Key.load(key, algorithm),
        audience=provider.client_id,
        issuer=[provider.issuer],
        leeway=LEEWAY,
        options={"require": ["exp", "iat", "sub", "nonce"]},
    )


def _signing_key(provider: IdentityProvider, token: str) -> Any:
    """A provider with one key need not name it."""
    client = _key_client(provider.keys_url)
    if "kid" in jwt.get_unverified_header(token):
        return client.get_signing_key_from_jwt(token).key
    return client.get_jwk_set().keys[0].key


@lru_cache(maxsize=32)
def _key_client(url: str) -> jwt.PyJWKClient:
    return jwt.PyJWKClient(url, headers={"User-Agent": "cluster-viz"}, timeout=TIMEOUT)
