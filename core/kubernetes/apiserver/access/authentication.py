"""Authenticates requests. The authenticators run in order, and the first that recognizes the credentials decides.

The order is client certificates, static tokens, ServiceAccount tokens and bootstrap tokens. A request without
credentials is anonymous, but one with an invalid token is rejected. In-process components skip authentication and state
their user, and are then authorized like any other client.
"""

import hashlib
import hmac
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass

from django.db.models import QuerySet

from core.journal.actors import TEACHER, author
from core.kubernetes.apiserver.access import bound_objects, clientcertificates, command_tokens
from core.kubernetes.apiserver.access.kubeconfig import INSTRUCTOR_PREFIX
from core.kubernetes.apiserver.access.tokens import ISSUER, BadToken, RejectedToken, verify
from core.kubernetes.apiserver.store.watchcache import WatchCache
from core.lib.kube.bootstraptokens import NAMESPACE, PREFIX, TOKEN, USER, token_in
from core.lib.kube.errors import Unauthorized
from core.lib.kube.requests import ANONYMOUS, AUTHENTICATED, User, service_account
from core.models import ApiToken, Cluster
from core.models.prepared import prepared

TOKEN_MAX = 8192
AUDIENCES = (ISSUER,)
INVALID_TOKEN = "invalid bearer token"


@dataclass(frozen=True, slots=True)
class Credentials:
    """A bearer token and what is needed to judge it. `now` is virtual, `wall` wall time, both in seconds."""

    cluster: Cluster
    cache: WatchCache
    token: str
    now: float
    wall: float
    audiences: Sequence[str] = AUDIENCES


@dataclass(frozen=True, slots=True)
class Review:
    """The user of a token and those of the requested audiences that it has, or an error."""

    user: User | None = None
    audiences: Sequence[str] = ()
    error: str = ""


@prepared
def _tokens(cluster_id: int, digest: str) -> QuerySet[ApiToken]:
    return ApiToken.objects.filter(cluster_id=cluster_id, digest=digest)


def static_token(credentials: Credentials) -> User | None:
    """Return the user of an unexpired token of a kubeconfig or a command, or None. Only digests are compared."""
    digest = hashlib.sha256(credentials.token.encode()).hexdigest()
    row = next(iter(_tokens(credentials.cluster.pk, digest)), None) or command_tokens.find(digest)
    if row is None or row.cluster_id != credentials.cluster.pk or row.expires <= credentials.wall:
        return None
    groups = tuple(str(group) for group in row.groups)
    is_instructor = credentials.token.startswith(INSTRUCTOR_PREFIX) and author(credentials.cluster, "") == TEACHER
    return User(
        row.username, groups if AUTHENTICATED in groups else (*groups, AUTHENTICATED), is_instructor=is_instructor
    )


def home_of(authorization: str, certificate: str = "") -> str:
    """Return the name of the cluster that issued the static token or the client certificate (PEM), or ''."""
    if certificate and (made_for := clientcertificates.cluster_of(certificate)):
        return Cluster.objects.filter(pk=made_for).values_list("name", flat=True).first() or ""
    scheme, _, token = authorization.strip().partition(" ")
    if scheme.lower() != "bearer" or len(token) > TOKEN_MAX:
        return ""
    digest = hashlib.sha256(token.strip().encode()).hexdigest()
    row = command_tokens.find(digest)
    clusters = Cluster.objects.filter(pk=row.cluster_id) if row else Cluster.objects.filter(tokens__digest=digest)
    return clusters.values_list("name", flat=True).first() or ""


def service_account_token(credentials: Credentials) -> User | None:
    """Return the user of a valid ServiceAccount token whose account and bound objects still exist, or None."""
    try:
        return _review_service_account(credentials).user
    except BadToken:
        return None


def review(credentials: Credentials) -> Review:
    """Return the result of a TokenReview. Every token but a ServiceAccount's has only the API server's audience."""
    try:
        return _review_service_account(credentials)
    except RejectedToken as error:
        return Review(error=f"[{INVALID_TOKEN}, {error}]")
    except BadToken:
        user = known(credentials) if ISSUER in credentials.audiences else None
        return Review(user, AUDIENCES) if user else Review(error=INVALID_TOKEN)


def _review_service_account(credentials: Credentials) -> Review:
    """Verify a ServiceAccount token, and return its user and audiences. Raises BadToken."""
    claims = verify(credentials.cluster, credentials.token[:TOKEN_MAX], credentials.audiences, credentials.now)
    try:
        private = claims["kubernetes.io"]
        bound_objects.check(private, credentials.cache.get, credentials.now)
        account, extra = private["serviceaccount"], bound_objects.user_extra(private)
    except KeyError, TypeError, AttributeError:
        raise BadToken("the private claims are malformed") from None
    user = service_account(private["namespace"], account["name"])
    extra = {"authentication.kubernetes.io/credential-id": (f"JTI={claims.get('jti', '')}",), **extra}
    audiences = [each for each in credentials.audiences if each in claims["aud"]]
    return Review(User(user.name, user.groups, account["uid"], extra), audiences)


def bootstrap_token(credentials: Credentials) -> User | None:
    """Return the user of a valid bootstrap token, with which a node joins the cluster, or None."""
    parts = TOKEN.fullmatch(credentials.token)
    found = token_in(credentials.cache.get("secrets", NAMESPACE, PREFIX + parts[1])) if parts else None
    if parts is None or found is None or not found.authenticates or not found.is_good(credentials.now):
        return None
    if not hmac.compare_digest(found.secret, parts[2]):
        return None
    return User(USER + found.id, (*found.groups, AUTHENTICATED))


PLUGINS: tuple[Callable[[Credentials], User | None], ...] = (static_token, service_account_token, bootstrap_token)


def by_certificate(cluster: Cluster, pem: str) -> User | None:
    """Return the user of a client certificate, or None if there is none or it belongs to another cluster."""
    return clientcertificates.user_of(pem, cluster.pk) if pem else None


def authenticate(cluster: Cluster, headers: Mapping[str, str], *, cache: WatchCache, now: float, wall: float) -> User:
    """The user whose credentials are in `headers`. Raises Unauthorized."""
    header = headers.get("Authorization") or headers.get("authorization") or ""
    if not header.strip():
        return ANONYMOUS
    scheme, _, token = header.strip().partition(" ")
    user = None
    if scheme.lower() == "bearer" and token.strip():
        user = known(Credentials(cluster, cache, token.strip(), now, wall))
    if user is None:
        raise Unauthorized("Unauthorized")
    return user


def known(credentials: Credentials) -> User | None:
    """Return the user from the first authenticator that accepts the token, or None."""
    if not credentials.token or len(credentials.token) > TOKEN_MAX or not credentials.token.isascii():
        return None
    return next((user for plugin in PLUGINS if (user := plugin(credentials)) is not None), None)
