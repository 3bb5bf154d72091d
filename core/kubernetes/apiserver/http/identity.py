"""Determines the user of an HTTP request from its token or certificate, caches the result, and applies impersonation.

Cookies are ignored, so that no page in a browser can act through a person's session.
"""

import hashlib
import time
from collections.abc import Callable

from core.kubernetes.apiserver.access.authorization import Attributes
from core.kubernetes.apiserver.access.clientcertificates import has_known_key
from core.kubernetes.apiserver.access.impersonation import impersonate
from core.kubernetes.apiserver.access.tokens import is_foreign
from core.kubernetes.apiserver.http.directory import Entry
from core.kubernetes.apiserver.http.incoming import Incoming
from core.kubernetes.apiserver.http.revocation import REVOKED, is_revoked
from core.lib.kube import bootstraptokens
from core.lib.kube.errors import BadRequest, Unauthorized
from core.lib.kube.requests import User
from core.models.logins import requires_login

REMEMBERED = 10.0  # wall seconds: --authentication-token-webhook-cache-ttl and its kin
REMEMBERED_MAX = 1000
EXTRA = b"impersonate-extra-"
KNOWN_KEY = "cluster-viz: a key from the simulated openssl works only in the terminal; generate one on your computer"
BOOTSTRAP = "cluster-viz: a bootstrap token works only on the nodes and in the terminal, because copies have it too"
NO_EXTRA = "impersonating extra fields is not supported"


class Identities:
    """Authenticates HTTP requests, and caches the results. `wall` returns the Unix time, by which tokens expire."""

    def __init__(self, wall: Callable[[], float]) -> None:
        self.wall = wall
        self._known: dict[tuple[int, float | None, bytes], tuple[float, User]] = {}

    def user_of(self, entry: Entry, incoming: Incoming) -> User:
        """Return the authenticated user of a request. Raises Unauthorized."""
        header = incoming.header(b"authorization")
        digest = hashlib.sha256((incoming.certificate + header).encode()).digest()
        key = (entry.cluster.pk, entry.cluster.credentials_revoked, digest)
        now = time.monotonic()
        found = self._known.get(key)
        if found is not None and found[0] > now:
            return found[1]
        if incoming.certificate and has_known_key(incoming.certificate):
            raise Unauthorized(KNOWN_KEY)
        user = entry.server.authenticate({"Authorization": header}, self.wall(), incoming.certificate)
        token = header.strip().partition(" ")[2].strip()
        if is_foreign(entry.cluster, token):
            raise Unauthorized("Unauthorized")
        if is_revoked(entry.cluster, token, incoming.certificate):
            raise Unauthorized(REVOKED)
        is_bootstrap = bootstraptokens.TOKEN.fullmatch(token)  # kubeadm derives it from the cluster's seed
        if is_bootstrap and (entry.cluster.guest or requires_login()):
            raise Unauthorized(BOOTSTRAP)
        if header or incoming.certificate:
            if len(self._known) >= REMEMBERED_MAX:
                self._known.clear()
            self._known[key] = (now + REMEMBERED, user)
        return user

    def acting_as(self, entry: Entry, incoming: Incoming, user: User, asked: Attributes) -> User:
        """Return the effective user after any impersonation headers (`kubectl --as`). Raises Forbidden or BadRequest."""
        if not any(name.startswith(b"impersonate-") for name, _ in incoming.headers):
            return user
        if any(name.startswith(EXTRA) for name, _ in incoming.headers):
            raise BadRequest(NO_EXTRA)
        username = incoming.header(b"impersonate-user")
        groups = tuple(incoming.all_headers(b"impersonate-group"))
        uid = incoming.header(b"impersonate-uid")
        return impersonate(entry.server.authorizer, user, asked, username, groups, uid)
