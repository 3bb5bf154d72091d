"""Registers OpenID providers and learning platforms. Each function raises ValueError for a wrong setting.

If you register a name again for the same issuer, an option that is None keeps its value, and an empty one clears it.
"""

from collections.abc import Iterator, Sequence
from typing import Any

from cryptography.hazmat.primitives.asymmetric import rsa
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat
from django.db import transaction

from core.models import IdentityProvider
from core.models.turns import turn
from core.teaching.campus.endpoints import fetch_json, origin_of

NAME_MAX = 60
ENDPOINTS = {"authorization_url": "authorization_endpoint", "token_url": "token_endpoint", "keys_url": "jwks_uri"}
EDITABLE_CLAIMS = ("email", "name", "given_name", "family_name", "nickname")
USERNAME_CLAIMS = ("preferred_username", "upn", "unique_name")  # accepted, but never as proof

Options = dict[str, Any]


def register_oidc(
    name: str,
    issuer: str,
    client_id: str,
    secret: str | None,
    student_id_claim: str | None = None,
    scopes: Sequence[str] | None = None,
    student_id_is: str | None = None,
    hosted_domain: str | None = None,
) -> IdentityProvider:
    """Read the provider's discovery document, and store it. Also raises EndpointError."""
    origin_of(issuer)
    known = _registered(name, issuer)
    before = known.options if known else {}
    options = _student_id_options(before, student_id_claim, student_id_is)
    options["hosted_domain"] = _given_or(hosted_domain, before.get("hosted_domain", "")).lower()
    options["scopes"] = list(filter(None, _given_or(scopes, before.get("scopes", ()))))
    _check_oidc_claim(options["student_id_claim"], options["hosted_domain"])
    if options["hosted_domain"] and "email" not in options["scopes"]:
        options["scopes"].append("email")
    secret = _given_or(secret, known.secret if known and known.client_id == client_id else "")
    found = fetch_json(f"{issuer.rstrip('/')}/.well-known/openid-configuration")
    if str(found.get("issuer")).rstrip("/") != issuer.rstrip("/"):
        raise ValueError(f"the provider calls itself {found.get('issuer')}; use that as --issuer")
    if userinfo_url := str(found.get("userinfo_endpoint") or ""):
        origin_of(userinfo_url)
    methods = found.get("token_endpoint_auth_methods_supported") or ["client_secret_basic"]
    options |= {"userinfo_url": userinfo_url, "posts_secret": "client_secret_basic" not in methods}
    urls = {field: str(found.get(key)) for field, key in ENDPOINTS.items()}
    return _store(
        name, kind="oidc", issuer=found["issuer"], client_id=client_id, secret=secret, options=options, **urls
    )


def register_lti(
    name: str,
    deployments: Sequence[str],
    student_id_claim: str | None = None,
    score_origins: Sequence[str] | None = None,
    token_audience: str | None = None,
    student_id_is: str | None = None,
    **fields: str,
) -> IdentityProvider:
    """Store a platform. `fields` are its issuer, client ID and ENDPOINTS. It keeps its key if you register it again."""
    if student_id_claim and not student_id_claim.startswith(("lis.", "custom.")):
        raise ValueError("the student ID claim of a platform is lis.person_sourcedid or custom.NAME")
    same_issuer = _registered(name, fields["issuer"])
    before = same_issuer.options if same_issuer else {}
    implied = [fields["token_url"], fields["authorization_url"]]
    added = filter(None, _given_or(score_origins, before.get("score_origins", ())[len(implied) :]))
    options = _student_id_options(before, student_id_claim, student_id_is) | {
        "deployments": list(deployments),
        "score_origins": [origin_of(url) for url in (*implied, *added)],
        "token_audience": _given_or(token_audience, before.get("token_audience", "")),
    }
    known = IdentityProvider.objects.filter(name=name.strip()).first()
    return _store(name, kind="lti", secret=known.secret if known else _new_key(), options=options, **fields)


def warnings_about(provider: IdentityProvider) -> Iterator[str]:
    """Yield what the operator should know about a registration."""
    claim = provider.options.get("student_id_claim")
    if claim and not provider.locks_student_id:
        sentences = [f"people may be able to edit {claim}, so a roster entry that has work also needs its word."]
        if provider.kind == IdentityProvider.Kind.LTI:
            sentences.append("In Moodle, users can edit their ID number unless the site locks it.")
        if claim not in USERNAME_CLAIMS:
            sentences.append("If only the campus can set this claim, add --student-id-is locked.")
        yield " ".join(sentences)
    if count := provider.identities.filter(is_stale=True).count():
        yield (
            f"accounts last used with an earlier client ID: {count}. If subjects depend on the client, as in Entra ID, "
            "students connect again with their word or a locked student ID, and instructors with their password."
        )


def _registered(name: str, issuer: str) -> IdentityProvider | None:
    known = IdentityProvider.objects.filter(name=name.strip()).first()
    return known if known and known.issuer.rstrip("/") == issuer.rstrip("/") else None


def _given_or(given: Any, kept: Any) -> Any:
    return kept if given is None else given


def _student_id_options(before: Options, claim: str | None, state: str | None) -> Options:
    """Another claim does not inherit the state `locked`."""
    claim = _given_or(claim, before.get("student_id_claim", ""))
    if state is None and claim == before.get("student_id_claim"):
        state = before.get("student_id_is")
    if state == "locked" and not claim:
        raise ValueError("--student-id-is needs --student-id-claim")
    if state == "locked" and claim in USERNAME_CLAIMS:
        raise ValueError(f"{claim} can change or pass to another person; name a claim that the campus assigns")
    return {"student_id_claim": claim, "student_id_is": (state or "editable") if claim else ""}


def _check_oidc_claim(claim: str, hosted_domain: str) -> None:
    if hosted_domain and claim != "email":
        raise ValueError('--hosted-domain needs --student-id-claim email; to clear it, add --hosted-domain ""')
    if claim in EDITABLE_CLAIMS and not hosted_domain:
        advice = "name a claim that the campus assigns, or for Google use email with --hosted-domain"
        raise ValueError(f"people can change or share their {claim}; {advice}")


def _new_key() -> str:
    key = rsa.generate_private_key(public_exponent=65537, key_size=2048)
    return key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption()).decode()


def _store(name: str, **fields: Any) -> IdentityProvider:
    """A subject is unique only for its issuer, so a name that people have used keeps its issuer."""
    name = name.strip()
    if not 0 < len(name) <= NAME_MAX:
        raise ValueError(f"the name must have 1 to {NAME_MAX} characters")
    for field in ENDPOINTS:
        origin_of(fields[field])
    known = IdentityProvider.objects.filter(name=name).first()
    if known and (known.kind != fields["kind"] or (known.issuer != fields["issuer"] and known.identities.exists())):
        raise ValueError(f"{name} is in use for {known.issuer}; choose another name, or remove it first")
    same = IdentityProvider.objects.filter(issuer=fields["issuer"], client_id=fields["client_id"])
    if other := same.exclude(name=name).first():
        raise ValueError(f"this client is already registered as {other.name}")
    with turn(), transaction.atomic():
        if known and known.client_id != fields["client_id"]:
            known.identities.update(is_stale=True)
        return IdentityProvider.objects.update_or_create(name=name, defaults=fields)[0]
