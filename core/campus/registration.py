"""Registers OpenID providers and learning platforms. Each function raises ValueError for a wrong setting."""

from collections.abc import Sequence
from typing import Any

from cryptography.hazmat.primitives.asymmetric import rsa
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat

from core.campus.endpoints import fetch_json, origin_of
from core.models import IdentityProvider
from core.models.turns import turn

NAME_MAX = 60
ENDPOINTS = {"authorization_url": "authorization_endpoint", "token_url": "token_endpoint", "keys_url": "jwks_uri"}
EDITABLE_CLAIMS = ("email", "name", "given_name", "family_name", "nickname")


def register_oidc(
    name: str, issuer: str, client_id: str, secret: str, student_id_claim: str = "", scopes: Sequence[str] = ()
) -> IdentityProvider:
    """Read the provider's discovery document, and store it. Also raises EndpointError."""
    origin_of(issuer)
    if student_id_claim in EDITABLE_CLAIMS:
        raise ValueError(f"people can change or share their {student_id_claim}; name a claim that the campus assigns")
    found = fetch_json(f"{issuer.rstrip('/')}/.well-known/openid-configuration")
    if str(found.get("issuer")).rstrip("/") != issuer.rstrip("/"):
        raise ValueError(f"the provider calls itself {found.get('issuer')}; use that as --issuer")
    if userinfo_url := str(found.get("userinfo_endpoint") or ""):
        origin_of(userinfo_url)
    methods = found.get("token_endpoint_auth_methods_supported") or ["client_secret_basic"]
    options = {
        "student_id_claim": student_id_claim,
        "scopes": list(scopes),
        "userinfo_url": userinfo_url,
        "posts_secret": "client_secret_basic" not in methods,
    }
    urls = {field: str(found.get(key)) for field, key in ENDPOINTS.items()}
    return _store(
        name, kind="oidc", issuer=found["issuer"], client_id=client_id, secret=secret, options=options, **urls
    )


def register_lti(
    name: str,
    deployments: Sequence[str],
    student_id_claim: str = "",
    score_origins: Sequence[str] = (),
    token_audience: str = "",
    **fields: str,
) -> IdentityProvider:
    """Store a platform. `fields` are its issuer, client ID and ENDPOINTS. It keeps its key if you register it again."""
    if student_id_claim and not student_id_claim.startswith(("lis.", "custom.")):
        raise ValueError("the student ID claim of a platform is lis.person_sourcedid or custom.NAME")
    options = {
        "student_id_claim": student_id_claim,
        "deployments": list(deployments),
        "score_origins": [origin_of(url) for url in (fields["token_url"], fields["authorization_url"], *score_origins)],
        "token_audience": token_audience,
    }
    known = IdentityProvider.objects.filter(name=name).first()
    return _store(name, kind="lti", secret=known.secret if known else _new_key(), options=options, **fields)


def _new_key() -> str:
    key = rsa.generate_private_key(public_exponent=65537, key_size=2048)
    return key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption()).decode()


def _store(name: str, **fields: Any) -> IdentityProvider:
    """A subject is unique only for its issuer, so a name that people have used keeps its issuer."""
    if not 0 < len(name.strip()) <= NAME_MAX:
        raise ValueError(f"the name must have 1 to {NAME_MAX} characters")
    for field in ENDPOINTS:
        origin_of(fields[field])
    known = IdentityProvider.objects.filter(name=name).first()
    if known and (known.kind != fields["kind"] or (known.issuer != fields["issuer"] and known.identities.exists())):
        raise ValueError(f"{name} is in use for {known.issuer}; choose another name, or remove it first")
    same = IdentityProvider.objects.filter(issuer=fields["issuer"], client_id=fields["client_id"])
    if other := same.exclude(name=name).first():
        raise ValueError(f"this client is already registered as {other.name}")
    with turn():
        return IdentityProvider.objects.update_or_create(name=name.strip(), defaults=fields)[0]
