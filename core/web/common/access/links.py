"""Share links: read-only access to a cluster without a login, until the owner revokes the link.

A link has the form `/shared/ID/?key=KEY`, where the ID is random. The key is an HMAC of that ID under the server's
secret, so the database alone cannot open a link, and the owner can display it again. The server moves the key into a
cookie for that path and redirects to the URL without it, which is then safe on a projector, in a browser history and in
logs.

Browsers block cookies in an iframe of another site, so an embedded page has the key and the language in its path:
`/embed/ID/KEY/LANGUAGE/`.
"""

import secrets
from base64 import urlsafe_b64encode

from django.conf import settings
from django.db import transaction
from django.utils.crypto import constant_time_compare, salted_hmac

from core.models import Cluster, ViewLink

ID_BYTES, KEY_BYTES = 9, 18  # multiples of three: no padding
SALT = "core.dashboard.people.links"
COOKIE = "key"


def share(cluster: Cluster) -> ViewLink:
    """Create a link, and revoke the previous one."""
    with transaction.atomic():
        take_back(cluster)
        return ViewLink.objects.create(cluster=cluster, door=secrets.token_urlsafe(ID_BYTES))


def take_back(cluster: Cluster) -> None:
    """Revoke the cluster's link. `core.web.dashboard.socket_guard` then closes the viewers' sockets."""
    ViewLink.objects.filter(cluster=cluster).delete()


def key_of(link_id: str) -> str:
    """Return the key of the link with this ID."""
    return urlsafe_b64encode(salted_hmac(SALT, link_id, algorithm="sha256").digest()[:KEY_BYTES]).decode()


def link_at(link_id: str, key: str) -> ViewLink | None:
    """Return the link if the key is right. The key is checked before the lookup, so timing reveals no link IDs."""
    if not constant_time_compare(key_of(link_id), key):
        return None
    return ViewLink.objects.select_related("cluster__owner").filter(door=link_id).first()


def embedded_link_at(link_id: str, key: str) -> ViewLink | None:
    """Return the link if the key is right and the operator allows any site to embed it."""
    return link_at(link_id, key) if settings.PUBLIC.embed_origins else None
