"""Turns a container's security context, and the profiles on its node, into the `Security` of its config.

Upstream: kubelet `kuberuntime/security_context.go`, containerd's CRI.
"""

from collections.abc import Iterator

from core.kubernetes.kubelet.pod.context import SyncContext
from core.kubernetes.kubelet.pod.validation import CREATE_ERROR, Refused, security_of
from core.kubernetes.kubelet.sysctls import sysctls_of
from core.kubernetes.runtime import seccomp, sysctls
from core.kubernetes.runtime.capabilities import DEFAULT_CAPABILITIES, kept
from core.kubernetes.runtime.containerd import RUNC
from core.kubernetes.runtime.node_files import FileTree
from core.kubernetes.runtime.records import DEFAULT_SECURITY, Security
from core.kubernetes.runtime.volume_mounts import NODE
from core.lib.kube import apparmor
from core.lib.kube.objects import Obj, annotations_of
from core.lib.kube.pods import serving_containers

RUNTIME_CLASSES = "runtimeclasses.node.k8s.io"
SECCOMP_DIRECTORY = "/var/lib/kubelet/seccomp"
APPARMOR_ANNOTATION = "container.apparmor.security.beta.kubernetes.io/"
NOT_CREATED = "failed to create containerd container: "
NO_SECCOMP = NOT_CREATED + 'cannot load seccomp profile "{path}": open {path}: no such file or directory'
BAD_SECCOMP = NOT_CREATED + 'decoding seccomp profile failed "{path}": {why}'
NO_APPARMOR = (
    "failed to get container spec opts: failed to generate apparmor spec opts: apparmor profile not found {name}"
)
STATUS_LISTS = ("initContainerStatuses", "containerStatuses", "ephemeralContainerStatuses")


def security_for(sync: SyncContext, container: Obj) -> Security | None:
    """Return a container's runtime security settings, or None if all are defaults. Raises Refused for a bad profile."""
    context = security_of(sync.pod, container)
    syscalls, files = _seccomp_profile(sync, container, context), _apparmor_profile(sync, container, context)
    security = Security(
        added=tuple(name for name in kept(context) if name not in DEFAULT_CAPABILITIES) if context else (),
        is_privileged=bool(context.get("privileged")),
        no_new_privileges=context.get("allowPrivilegeEscalation") is False,
        sysctls={name: sysctls.parse_value(name, value) or "" for name, value in sysctls_of(sync.pod).items()},
        seccomp=syscalls,
        apparmor=files.name,
        unreadable=files.unreadable,
        unwritable=files.unwritable,
        notices=tuple(_notices(sync, syscalls, files.name)),
    )
    return None if security == DEFAULT_SECURITY else security


def runtime_handler(sync: SyncContext) -> str | None:
    """Return the handler of the Pod's RuntimeClass, or None if that class does not exist."""
    name = sync.pod["spec"].get("runtimeClassName")
    return (sync.find(RUNTIME_CLASSES, name) or {}).get("handler") if name else "runc"


def lacks_runtime_handler(sync: SyncContext) -> bool:
    """Return whether the Pod's RuntimeClass names a handler that containerd does not have."""
    return runtime_handler(sync) not in (None, "runc", *sync.settings.runtimes)


def _seccomp_profile(sync: SyncContext, container: Obj, context: Obj) -> str:
    asked = context.get("seccompProfile") or {}
    kind = asked.get("type") or (seccomp.RUNTIME_DEFAULT if sync.settings.seccomp_default else "Unconfined")
    if kind == "Unconfined" or context.get("privileged"):
        return ""
    if kind != "Localhost" or (files := _node_files(sync, container)) is None:
        return seccomp.RUNTIME_DEFAULT
    path = f"{SECCOMP_DIRECTORY}/{asked.get('localhostProfile', '')}"
    if (text := files.read(path)) is None:
        raise Refused(NO_SECCOMP.format(path=path), CREATE_ERROR)
    try:
        seccomp.parse(text)
    except ValueError as error:
        raise Refused(BAD_SECCOMP.format(path=path, why=error), CREATE_ERROR) from None
    return text


def _apparmor_profile(sync: SyncContext, container: Obj, context: Obj) -> apparmor.Profile:
    """Return a container's AppArmor profile. The deprecated annotation applies unless the container sets the field."""
    asked = context.get("appArmorProfile") or {}
    kind, name = asked.get("type", "").lower(), asked.get("localhostProfile", "")
    annotation = annotations_of(sync.pod).get(APPARMOR_ANNOTATION + container["name"])
    if annotation and "appArmorProfile" not in (container.get("securityContext") or {}):
        kind, _, name = annotation.partition("/")
    if kind != "localhost":
        is_unconfined = kind == apparmor.UNCONFINED or context.get("privileged")
        return apparmor.Profile(apparmor.UNCONFINED if is_unconfined else "", (), ())
    if name == apparmor.DEFAULT_PROFILE or (files := _node_files(sync, container)) is None:
        return apparmor.Profile("", (), ())
    try:
        return apparmor.parse(files.read(f"{apparmor.LOADED}/{name}") or "")
    except ValueError:
        raise Refused(NO_APPARMOR.format(name=name), CREATE_ERROR) from None


def _node_files(sync: SyncContext, container: Obj) -> FileTree | None:
    """Return the node's files, from which security profiles are loaded, or None if `sync` has no access to them.

    The dashboard's *Why?* has no access. In that case, raise Refused if the status reports a CreateContainerError.
    """
    if (content := sync.content(NODE + sync.node)) is not None:
        return FileTree(content.files)
    for status in (each for field in STATUS_LISTS for each in (sync.pod.get("status") or {}).get(field) or ()):
        waiting = (status.get("state") or {}).get("waiting") or {}
        if status["name"] == container["name"] and waiting.get("reason") == CREATE_ERROR:
            raise Refused(waiting.get("message", ""), CREATE_ERROR)
    return None


def _notices(sync: SyncContext, seccomp_profile: str, apparmor_profile: str) -> Iterator[str]:
    if seccomp_profile not in ("", seccomp.RUNTIME_DEFAULT):
        yield seccomp.NOTICE
    if apparmor_profile not in ("", apparmor.UNCONFINED):
        yield apparmor.NOTICE
    if (runtime := sync.settings.runtimes.get(runtime_handler(sync) or "", RUNC)) != RUNC:
        yield f"the runtime {runtime} is not simulated, so this container runs with runc"
    if "limits" in (sync.pod["spec"].get("resources") or {}) and len(serving_containers(sync.pod["spec"])) > 1:
        yield "a shared cgroup is not simulated, so the Pod's limits apply to each container, not to their sum"
    if sync.pod["spec"].get("hostPID"):
        yield "hostPID is not simulated, so this container sees only its own processes"
    if sync.pod["spec"].get("hostIPC"):
        yield "hostIPC is not simulated, so this container does not share /dev/shm with its node"
    yield from (sysctls.NO_EFFECT.format(name=name) for name in sysctls_of(sync.pod) if name != sysctls.PORT_START)
