"""The tokens of the real kubectl and Helm in a terminal. They are files, so that a command needs no database write.

A file is named after its token's SHA-256. It is valid while its issuer locks it, so it also ends with a killed process.
"""

import fcntl
import hashlib
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from functools import cache
from pathlib import Path

import orjson
from django.conf import settings

from core.kubernetes.apiserver.access.kubeconfig import INSTRUCTOR_PREFIX, LIFETIME, new_token
from core.lib.instance.peers import try_lock
from core.lib.kube.requests import User
from core.models import ApiToken, Cluster


@contextmanager
def issue(cluster_id: int, user: User, now: float, *, is_instructor: bool) -> Iterator[str]:
    """Yield a token that the processes of this host accept during the block. Raises OSError."""
    token = INSTRUCTOR_PREFIX + new_token() if is_instructor else new_token()
    fields = {"cluster_id": cluster_id, "username": user.name, "groups": user.groups, "expires": now + LIFETIME}
    path = _folder() / hashlib.sha256(token.encode()).hexdigest()
    _prepare(path.parent)
    with path.open("xb", buffering=0) as file:
        try:
            fcntl.flock(file, fcntl.LOCK_EX)
            file.write(orjson.dumps([fields, _last_revocation(cluster_id)]))
            yield token
        finally:
            path.unlink(missing_ok=True)


def find(digest: str) -> ApiToken | None:
    """Return the token of a running command as an unsaved row, unless its cluster's credentials were revoked since."""
    if not (content := _read(_folder() / digest)):
        return None
    fields, revocation = orjson.loads(content)
    return ApiToken(**fields) if revocation == _last_revocation(fields["cluster_id"]) else None


def is_of_running_command(token: str) -> bool:
    """Return whether a command in one of this host's terminals has the token."""
    return bool(_read(_folder() / hashlib.sha256(token.encode()).hexdigest()))


def digests() -> set[str]:
    """Return the digests of this host's tokens."""
    return {path.name for path in _folder().glob("*")}


def _last_revocation(cluster_id: int) -> float | None:
    with suppress(Cluster.DoesNotExist):
        return Cluster.read(cluster_id).credentials_revoked
    return None


def _read(path: Path) -> bytes:
    """Return a locked file's content, and delete an abandoned file. An empty one may be about to get its lock."""
    with suppress(FileNotFoundError), path.open("rb", buffering=0) as file:
        if not (content := file.read()) or not try_lock(file.fileno(), fcntl.LOCK_SH):
            return content
        path.unlink()
    return b""


def _folder() -> Path:
    return Path(settings.DATA_DIR) / "command-tokens"


@cache
def _prepare(folder: Path) -> None:
    """Create the folder, or delete the files that killed processes left in it."""
    folder.mkdir(mode=0o700, exist_ok=True)
    for path in folder.iterdir():
        _read(path)
