"""Bootstrap tokens (`abcdef.0123456789abcdef`): each is a Secret of its own type in kube-system, with its uses and its end.

Reference: cluster-bootstrap `token/{api,util}`, `pkg/controller/bootstrap/util.go`.
"""

import base64
import hmac
import re
from typing import NamedTuple

from core.lib.kube.objects import Obj, is_deleting
from core.lib.kube.times import is_timestamp, parse_timestamp

TYPE, PREFIX = "bootstrap.kubernetes.io/token", "bootstrap-token-"
NAMESPACE = "kube-system"
USER, GROUP = "system:bootstrap:", "system:bootstrappers"
TOKEN = re.compile(r"([a-z0-9]{6})\.([a-z0-9]{16})")
EXTRA_GROUP = re.compile(rf"{GROUP}:[a-z0-9:-]{{0,255}}[a-z0-9]")
SIGNATURE = "jws-kubeconfig-"  # with a token's id, the key of its signature in the ConfigMap `cluster-info`
HEADER = '{{"alg":"HS256","kid":"{id}"}}'


class Token(NamedTuple):
    """`expires` is virtual time in seconds; None: never."""

    id: str
    secret: str
    expires: float | None
    authenticates: bool
    signs: bool
    groups: tuple[str, ...]

    def is_good(self, now: float) -> bool:
        """Whether its time is not over."""
        return self.expires is None or self.expires > now


def token_in(secret: Obj | None) -> Token | None:
    """What a Secret says; None for one that holds no bootstrap token, or a wrong one."""
    if secret is None or secret.get("type") != TYPE or is_deleting(secret):
        return None
    data = {name: _text(value) for name, value in (secret.get("data") or {}).items()}
    found = TOKEN.fullmatch(f"{data.get('token-id')}.{data.get('token-secret')}")
    end = data.get("expiration", "")
    if found is None or secret["metadata"]["name"] != PREFIX + found[1] or (end and not is_timestamp(end)):
        return None
    extra = [group for group in data.get("auth-extra-groups", "").split(",") if group]
    if not all(map(EXTRA_GROUP.fullmatch, extra)):
        return None
    authenticates, signs = (data.get(f"usage-bootstrap-{use}") == "true" for use in ("authentication", "signing"))
    return Token(found[1], found[2], parse_timestamp(end) if end else None, authenticates, signs, (GROUP, *extra))


def signature(text: str, token: Token) -> str:
    """A JSON Web Signature (RFC 7515) without the text itself, which stands beside it."""
    head = _base64(HEADER.format(id=token.id).encode())
    digest = hmac.digest(token.secret.encode(), f"{head}.{_base64(text.encode())}".encode(), "sha256")
    return f"{head}..{_base64(digest)}"


def _base64(content: bytes) -> str:
    return base64.urlsafe_b64encode(content).decode().rstrip("=")


def _text(value: str) -> str:
    return base64.b64decode(value).decode("utf-8", "replace")
