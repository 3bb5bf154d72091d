"""Checks a container's user, command and subpaths before the kubelet creates it.

Upstream: kubelet `kuberuntime/security_context.go` (verifyRunAsNonRoot), `kubelet_pods.go` (makeMounts), containerd's
CRI.
"""

from collections.abc import Mapping
from typing import Any

from core.kubernetes.kubelet.environment import REFERENCE, expand
from core.kubernetes.runtime.accounts import user_of
from core.kubernetes.runtime.images import Image
from core.lib.kube.objects import Obj

CONFIG_ERROR, CREATE_ERROR = "CreateContainerConfigError", "CreateContainerError"
ROOT_IMAGE = 'container has runAsNonRoot and image will run as root (pod: "{pod}", container: {name})'
ROOT_ASKED = 'container\'s runAsUser breaks non-root policy (pod: "{pod}", container: {name})'
NOT_NUMERIC = (
    "container has runAsNonRoot and image has non-numeric user ({user}), cannot verify user is non-root "
    '(pod: "{pod}", container: {name})'
)
NO_VALUE = "missing value for {name}"
ABSOLUTE = "error SubPath `{path}` must not be an absolute path"
UPWARDS = "unable to provision SubPath `{path}`: must not contain '..'"


class Refused(Exception):
    """A container cannot be created. It waits with `reason`, such as CreateContainerConfigError, and this message."""

    def __init__(self, message: str, reason: str = CONFIG_ERROR) -> None:
        super().__init__(message)
        self.reason = reason


def security_of(pod: Obj, container: Obj) -> dict[str, Any]:
    """Return a container's effective security context, in which its own fields override the Pod's."""
    return {**(pod["spec"].get("securityContext") or {}), **(container.get("securityContext") or {})}


def check_security(pod: Obj, container: Obj, image: Image) -> None:
    """Raise Refused if a container has `runAsNonRoot`, and would run as root or as a non-numeric user."""
    _check_user(pod, container, image, security_of(pod, container))


def check_built_image(pod: Obj, container: Obj, image: Image) -> None:
    """Raises Refused if a Dockerfile has left the container without a command, or names a user that does not exist."""
    if not (image.entrypoint or image.cmd or container.get("command") or container.get("args")):
        raise Refused("failed to generate spec: no command specified", CREATE_ERROR)
    if image.known and user_of(image, security_of(pod, container)) is None:
        raise Refused("failed to create containerd container: mount callback failed: no users found", CREATE_ERROR)


def check_paths(container: Obj, variables: Mapping[str, str]) -> None:
    """Raise Refused if a mount's `subPathExpr` uses an unset variable, is absolute, or contains `..`."""
    for mount in container.get("volumeMounts") or ():
        expression = mount.get("subPathExpr", "")
        missing = [name for name in REFERENCE.findall(expression) if name and not variables.get(name)]
        if missing:
            raise Refused(NO_VALUE.format(name=", ".join(sorted(set(missing)))))
        path = expand(expression, variables)
        if path.startswith("/"):
            raise Refused(ABSOLUTE.format(path=path))
        if ".." in path.split("/"):
            raise Refused(UPWARDS.format(path=path))


def _check_user(pod: Obj, container: Obj, image: Image, context: Mapping[str, Any]) -> None:
    if not context.get("runAsNonRoot"):
        return
    meta = pod["metadata"]
    words = {"pod": f"{meta['name']}_{meta['namespace']}({meta['uid']})", "name": container["name"]}
    if "runAsUser" in context:
        if context["runAsUser"] == 0:
            raise Refused(ROOT_ASKED.format(**words))
        return
    user = image.user.partition(":")[0]
    if not image.known:
        return  # the user of an unknown image cannot be checked
    if user and not user.isdecimal():
        raise Refused(NOT_NUMERIC.format(user=user, **words))
    if int(user or 0) == 0:
        raise Refused(ROOT_IMAGE.format(**words))
