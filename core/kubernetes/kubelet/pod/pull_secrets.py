"""The registry logins in a Pod's `imagePullSecrets`.

Upstream: kubelet `kubelet_pods.go` (getPullSecretsForPod), and `credentialprovider/keyring.go`.
"""

import base64
import json
from collections.abc import Iterator
from contextlib import suppress
from enum import Enum, auto
from fnmatch import fnmatchcase

from core.kubernetes.kubelet.pod.context import Find
from core.kubernetes.runtime.images import full_name
from core.kubernetes.runtime.references import DOCKER_HUB, OLD_DOCKER_HUB
from core.lib.kube.objects import Obj
from core.lib.kube.wellknown import REGISTRY_SECRET_KEYS

MALFORMED = (ValueError, TypeError, KeyError, AttributeError, RecursionError)


class Skip(Enum):
    """Why a Secret has no login for an image. A later member is a nearer miss."""

    TYPE = auto()
    CONTENT = auto()
    OTHER_REGISTRY = auto()
    ONLY_DOCKER_HUB = auto()
    OTHER_PORT = auto()
    NO_PORT = auto()
    OTHER_PATH = auto()


def missing_secrets(pod: Obj, find: Find) -> list[str]:
    """Return the names of the pull Secrets that the Pod's namespace does not have."""
    return [name for name in _names(pod) if find("secrets", name) is None]


def logins_for(image: str, pod: Obj, find: Find) -> Iterator[str]:
    """Yield each `user:password` that the Pod has for an image. A malformed Secret has none. Raises PullError."""
    repository = full_name(image)
    for name in _names(pod):
        yield from logins_in(find("secrets", name) or {}, repository)


def logins_in(secret: Obj, repository: str) -> Iterator[str]:
    """Yield each `user:password` that a Secret has for the full name of an image."""
    with suppress(*MALFORMED):
        yield from (_login(entry) for key, entry in _entries(secret) if _covers(key, repository))


def why_skipped(secret: Obj, repository: str) -> Skip | None:
    """Return why a Secret has no login for the full name of an image, or None if it has one."""
    if any(logins_in(secret, repository)):
        return None
    if secret.get("type") not in REGISTRY_SECRET_KEYS:
        return Skip.TYPE
    with suppress(*MALFORMED):
        skips = [_key_miss(key, repository) or Skip.CONTENT for key, _ in _entries(secret)]
        return Skip.CONTENT if Skip.CONTENT in skips else max(skips, key=lambda each: each.value)
    return Skip.CONTENT


def _names(pod: Obj) -> list[str]:
    return [each["name"] for each in pod["spec"].get("imagePullSecrets") or () if each.get("name")]


def _entries(secret: Obj) -> list[tuple[str, Obj]]:
    key = REGISTRY_SECRET_KEYS[secret["type"]]
    config = json.loads(base64.b64decode(secret["data"][key]))
    return list((config if key == ".dockercfg" else config["auths"]).items())


def _login(entry: Obj) -> str:
    return base64.b64decode(entry["auth"]).decode() if entry.get("auth") else f"{entry['username']}:{entry['password']}"


def _covers(key: str, image: str) -> bool:
    """Return whether a key, such as `*.example.com/team` or `https://index.docker.io/v1/`, applies to an image."""
    return _key_miss(key, image) is None


def _key_miss(key: str, image: str) -> Skip | None:
    host, _, path = key.rpartition("://")[2].partition("/")
    registry, _, repository = image.partition("/")
    host = DOCKER_HUB if host == OLD_DOCKER_HUB else host
    if host.count(".") == registry.count(".") and fnmatchcase(registry, host):
        return None if repository.startswith(path.removeprefix("v1/").removeprefix("v2/")) else Skip.OTHER_PATH
    if host.partition(":")[0] == registry.partition(":")[0]:
        return Skip.OTHER_PORT if ":" in host else Skip.NO_PORT
    return Skip.ONLY_DOCKER_HUB if host == DOCKER_HUB else Skip.OTHER_REGISTRY
