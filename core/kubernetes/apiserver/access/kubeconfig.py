"""Creates kubeconfig files, and issues and revokes their bearer tokens.

The database stores only a token's SHA-256, so the token is available only when it is issued.
"""

import base64
import hashlib
import secrets
from collections.abc import Sequence

from django.db import transaction

from core.lib.kube.go import yaml
from core.lib.kube.requests import ADMIN, MASTERS
from core.models import ApiToken, Cluster
from core.models.turns import turn

TOKEN_BYTES = 32
LIFETIME = 12 * 3600  # wall seconds
INSTRUCTOR_PREFIX = "staff-"
"""Starts each token that is not for a student. The stored digest covers it, so a client cannot add or remove it."""

# Users with a name of their own in every cluster: name on the command line → (username, groups).
KNOWN_USERS = {"admin": (ADMIN.name, (MASTERS,))}


def new_token() -> str:
    """Return a random URL-safe token. It never starts with `-`, which a command line would parse as an option."""
    while (token := secrets.token_urlsafe(TOKEN_BYTES)).startswith("-"):
        pass
    return token


def issue_token(
    cluster: Cluster,
    username: str,
    groups: Sequence[str],
    now: float,
    lifetime: float = LIFETIME,
    *,
    is_instructor: bool = False,
) -> str:
    """A new token, valid from `now` (wall seconds since the Unix epoch) for `lifetime` seconds."""
    token = INSTRUCTOR_PREFIX + new_token() if is_instructor else new_token()
    with turn(), transaction.atomic():
        ApiToken.objects.filter(expires__lt=now).delete()
        ApiToken.objects.create(
            cluster=cluster,
            digest=hashlib.sha256(token.encode()).hexdigest(),
            username=username,
            groups=list(groups),
            expires=now + lifetime,
        )
    return token


def kubeconfig(cluster: Cluster, user: str, groups: Sequence[str], server_url: str, ca_pem: bytes, now: float) -> str:
    """Return a kubeconfig with a new token. `user` may be one of KNOWN_USERS; `server_url` omits the cluster's path."""
    username, known_groups = KNOWN_USERS.get(user, (user, ()))
    token = issue_token(cluster, username, tuple(groups) or known_groups, now, is_instructor=True)
    return kubeconfig_with(cluster, user, token, server_url, ca_pem)


def kubeconfig_with(
    cluster: Cluster, user: str, token: str, server_url: str, ca_pem: bytes, certified: str = ""
) -> str:
    """Return a kubeconfig for an existing token. `certified` sets `tls-server-name`."""
    name = f"{user}@{cluster.name}"
    connection = {
        "server": f"{server_url.rstrip('/')}/clusters/{cluster.name}",
        "certificate-authority-data": base64.b64encode(ca_pem).decode(),
    }
    if certified:
        connection["tls-server-name"] = certified
    content = {
        "apiVersion": "v1",
        "kind": "Config",
        "current-context": name,
        "clusters": [{"name": cluster.name, "cluster": connection}],
        "contexts": [{"name": name, "context": {"cluster": cluster.name, "user": name}}],
        "users": [{"name": name, "user": {"token": token}}],
        "preferences": {},
    }
    return yaml.dump(content, sort_keys=False)
