"""Maintains each cluster's kubeconfig file in the data directory.

Anyone who can read the file can also read the database next to it, so its token is valid for a year, like the
certificate in kubeadm's admin.conf. At startup, a file is rewritten if its port or certificate authority is outdated,
or its token expires soon. A valid token is reused, and kubectl's changes to a valid file are preserved.
Other tools add real clusters to the file that KUBECONFIG names, so their entries are never deleted.
"""

import base64
import hashlib
import logging
import shlex
from contextlib import suppress
from itertools import count
from pathlib import Path
from urllib.parse import quote

import yaml
from django.conf import settings

from core.kubernetes.apiserver.access.kubeconfig import INSTRUCTOR_PREFIX, KNOWN_USERS, issue_token, kubeconfig_with
from core.kubernetes.apiserver.http.authority import authority_pem
from core.models import ApiToken, Cluster
from core.simulator.engine.clock import WallClock
from core.simulator.engine.files import write_file
from core.simulator.engine.lifecycle.addresses import api_url, public_api_url
from core.simulator.engine.lifecycle.kubeconfig_merge import CannotMerge, is_own_output, merged

FOLDER = "kubeconfig"
USER = "admin"
LIFETIME, RENEW = 365 * 86_400.0, 30 * 86_400.0  # wall seconds of a token; left when it is replaced

log = logging.getLogger(__name__)


def path_of(name: str) -> Path:
    """Where the file of the cluster `name` is."""
    return Path(settings.DATA_DIR) / FOLDER / f"{quote(name, safe='')}.yaml"


def export_line(name: str) -> str:
    """What to type in a shell so that kubectl goes to the cluster `name`."""
    return f"export KUBECONFIG={shlex.quote(str(path_of(name)))}"


def keep(cluster: Cluster) -> Path:
    """See to it that the cluster's file is there and right; where it is. Raises OSError."""
    path, url, authority = path_of(cluster.name), api_url(), authority_pem(settings.DATA_DIR)
    found = _read(path)
    token = _valid_token(cluster, found)
    if not token or (f"{url}/clusters/{cluster.name}", authority) not in _servers(found):
        username, groups = KNOWN_USERS[USER]
        token = token or issue_token(cluster, username, groups, WallClock().wall(), LIFETIME, is_instructor=True)
        path.parent.mkdir(mode=0o700, exist_ok=True)
        _merge_into(path, kubeconfig_with(cluster, USER, token, url, authority))
    return path


def _valid_token(cluster: Cluster, config: object) -> str:
    return next((token for token in _tokens(config) if _holds(cluster, token)), "")


def _merge_into(path: Path, text: str) -> None:
    try:
        text = merged(path.read_bytes() if path.exists() else b"", text)
    except CannotMerge as error:
        copies = (path.with_name(f"{path.name}.backup-{number}") for number in count(1))
        copy = path.rename(next(each for each in copies if not each.exists()))
        log.warning("moved %s to %s, because %s", path, copy, error)
    write_file(path, text.encode(), mode=0o600)


def _delete_if_own(path: Path) -> None:
    with suppress(FileNotFoundError):
        if not (content := path.read_bytes()) or is_own_output(content):
            path.unlink()


def for_remote_host(cluster: Cluster, host: str, *, is_instructor: bool = False) -> str:
    """A kubeconfig for a day's work on another machine, from which this one is reached as `host`.

    The server's certificate has the host of the public URL. It cannot have every address of a laptop, so without a public
    URL the client expects a name that the certificate always has.
    """
    token = issue_token(cluster, *KNOWN_USERS[USER], WallClock().wall(), is_instructor=is_instructor)
    url, server_name = (public_api_url(), "") if settings.PUBLIC.origin else (api_url(host), "kubernetes")
    return kubeconfig_with(cluster, USER, token, url, authority_pem(settings.DATA_DIR), server_name)


def for_local_instructor(cluster: Cluster) -> str:
    """Return a kubeconfig with the token of the cluster's own file. That file can also have credentials of real clusters."""
    token = _valid_token(cluster, _read(keep(cluster)))
    return kubeconfig_with(cluster, USER, token, api_url(), authority_pem(settings.DATA_DIR))


def for_local_student(cluster: Cluster) -> str:
    """Return a kubeconfig for a student on this machine. The token in the cluster's own file is an instructor's."""
    token = issue_token(cluster, *KNOWN_USERS[USER], WallClock().wall())
    return kubeconfig_with(cluster, USER, token, api_url(), authority_pem(settings.DATA_DIR))


def keep_quietly(cluster: Cluster) -> None:
    """A cluster without its file is a cluster all the same."""
    try:
        keep(cluster)
    except OSError as error:
        log.warning("cannot write the kubeconfig of cluster %s: %s", cluster.name, error)


def keep_all() -> None:
    """When the machine starts: a right file for each cluster, and none for those that are gone. Raises OSError."""
    files = {keep(cluster) for cluster in Cluster.objects.all()}
    for path in (Path(settings.DATA_DIR) / FOLDER).glob("*.yaml"):
        if path not in files:
            _delete_if_own(path)


def drop(name: str) -> None:
    """The cluster `name` was deleted."""
    try:
        _delete_if_own(path_of(name))
    except OSError as error:
        log.warning("cannot remove the kubeconfig of cluster %s: %s", name, error)


def _read(path: Path) -> object:
    """What is in a file that people and kubectl may have changed; None if it says nothing."""
    try:
        return yaml.safe_load(path.read_text())
    except OSError, UnicodeDecodeError, yaml.YAMLError:
        return None


def _entries(config: object, plural: str, single: str) -> list[dict[str, object]]:
    listed = config.get(plural) if isinstance(config, dict) else None
    found = [entry.get(single) for entry in listed or () if isinstance(entry, dict)] if isinstance(listed, list) else []
    return [entry for entry in found if isinstance(entry, dict)]


def _tokens(config: object) -> list[str]:
    return [str(user.get("token") or "") for user in _entries(config, "users", "user")]


def _servers(config: object) -> list[tuple[str, bytes]]:
    """The servers, each with the authority to trust."""
    return [
        (str(cluster.get("server")), _decoded(str(cluster.get("certificate-authority-data") or "")))
        for cluster in _entries(config, "clusters", "cluster")
    ]


def _decoded(text: str) -> bytes:
    try:
        return base64.b64decode(text)
    except ValueError:
        return b""


def _holds(cluster: Cluster, token: str) -> bool:
    is_students = not token.startswith(INSTRUCTOR_PREFIX)
    if cluster.guest and is_students:
        return False
    digest = hashlib.sha256(token.encode()).hexdigest()
    return ApiToken.objects.filter(cluster=cluster, digest=digest, expires__gt=WallClock().wall() + RENEW).exists()
