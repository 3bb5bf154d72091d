"""The controls of the level `baseline`, which prevent known privilege escalations."""

from collections.abc import Callable, Iterator
from typing import Any

from core.lib.apimachinery.podsecurity.pod import Pod, Violation, listed, plural, quoted, uses
from core.lib.apimachinery.warnings.pods import APPARMOR, CONTAINER_SECCOMP, POD_SECCOMP
from core.lib.kube.objects import Obj

DEFAULT_CAPABILITIES = frozenset(
    (
        *("AUDIT_WRITE", "CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID", "KILL", "MKNOD", "NET_BIND_SERVICE"),
        *("SETFCAP", "SETGID", "SETPCAP", "SETUID", "SYS_CHROOT"),
    )
)
# What is allowed → the minor version from which it is
SELINUX_TYPES = {"": 0, "container_t": 0, "container_init_t": 0, "container_kvm_t": 0, "container_engine_t": 31}
SAFE_SYSCTLS = {"kernel.shm_rmid_forced": 0} | {
    f"net.ipv4.{name}": minor
    for minor, names in (
        (0, ("ip_local_port_range", "ip_unprivileged_port_start", "ping_group_range", "tcp_syncookies")),
        (27, ("ip_local_reserved_ports",)),
        (29, ("tcp_fin_timeout", "tcp_keepalive_intvl", "tcp_keepalive_probes", "tcp_keepalive_time")),
        (32, ("tcp_rmem", "tcp_wmem")),
        (37, ("tcp_notsent_lowat", "tcp_slow_start_after_idle")),
    )
    for name in names
}
CONFINED = ("RuntimeDefault", "Localhost")


def apparmor(pod: Pod) -> Violation | None:
    """Neither a field nor an annotation turns AppArmor off."""
    unconfined = _unconfined("appArmorProfile")
    setters, values = pod.setters(unconfined), _values(pod, unconfined)
    annotations = sorted(
        f'{key}="{value}"'
        for key, value in pod.annotations.items()
        if key.startswith(APPARMOR) and value not in ("", "runtime/default") and not value.startswith("localhost/")
    )
    if annotations:
        setters, values = [*setters, plural("annotation", annotations)], values + annotations
    if not setters:
        return None
    detail = f"{' and '.join(setters)} must not set AppArmor profile type to {quoted(values)}"
    return Violation(plural("forbidden AppArmor profile", values), detail)


def capabilities(pod: Pod) -> Violation | None:
    """Containers add only the capabilities that runtimes grant by default."""
    detail = added_capabilities(pod, DEFAULT_CAPABILITIES)
    return Violation("non-default capabilities", detail) if detail else None


def added_capabilities(pod: Pod, allowed: frozenset[str]) -> str:
    """Describe the containers that add other capabilities than `allowed`; empty if there are none."""

    def added(context: Obj) -> set[str]:
        return set((context.get("capabilities") or {}).get("add") or ()) - allowed

    names, values = pod.names(added), sorted({name for context in pod.contexts for name in added(context)})
    if not names:
        return ""
    return f"{listed('container', names)} must not include {quoted(values)} in securityContext.capabilities.add"


def host_namespaces(pod: Pod) -> Violation | None:
    """The Pod shares no namespace with its node."""
    shared = [f"{name}=true" for name in ("hostNetwork", "hostPID", "hostIPC") if pod.spec.get(name)]
    return Violation("host namespaces", ", ".join(shared), shared[0].partition("=")[0]) if shared else None


def host_paths(pod: Pod) -> Violation | None:
    """The Pod mounts no directory of its node."""
    names = [volume.get("name", "") for volume in pod.spec.get("volumes") or () if "hostPath" in volume]
    return Violation("hostPath volumes", listed("volume", names), "volumes") if names else None


def host_ports(pod: Pod) -> Violation | None:
    """Containers use no port of the node."""
    names, ports = _found(pod, lambda container: (port.get("hostPort") for port in container.get("ports") or ()))
    if not names:
        return None
    return Violation("hostPort", f"{uses('container', names)} {plural('hostPort', ports)} {', '.join(ports)}", "ports")


def probe_hosts(pod: Pod) -> Violation | None:
    """Probes and lifecycle hooks do not make the kubelet connect to another host."""

    def hosts_of(container: Obj) -> Iterator[str | None]:
        probes = (container.get(name) for name in ("livenessProbe", "readinessProbe", "startupProbe"))
        hooks = ((container.get("lifecycle") or {}).get(name) for name in ("postStart", "preStop"))
        for handler in filter(None, (*probes, *hooks)):
            yield from ((handler.get(action) or {}).get("host") for action in ("httpGet", "tcpSocket"))

    names, hosts = _found(pod, hosts_of)
    if pod.minor < 34 or not names:
        return None
    detail = f"{uses('container', sorted(names))} {listed('probe or lifecycle host', hosts)}"
    return Violation("probe or lifecycle host", detail, "")


def privileged(pod: Pod) -> Violation | None:
    """No container is privileged."""
    names = pod.names(lambda context: context.get("privileged"))
    detail = f"{listed('container', names)} must not set securityContext.privileged=true"
    return Violation("privileged", detail) if names else None


def proc_mount(pod: Pod) -> Violation | None:
    """`/proc` stays masked, unless the Pod has its own user namespace."""
    return None if pod.has_user_namespace else unmasked_proc(pod)


def unmasked_proc(pod: Pod) -> Violation | None:
    """`/proc` stays masked."""

    def unmasked(context: Obj) -> str | None:
        return context.get("procMount") if context.get("procMount") != "Default" else None

    names, values = pod.names(unmasked), quoted(_values(pod, unmasked))
    detail = f"{listed('container', names)} must not set securityContext.procMount to {values}"
    return Violation("procMount", detail) if names else None


def selinux(pod: Pod) -> Violation | None:
    """SELinux options name only a container type, and no user or role."""

    def problems(context: Obj) -> Obj:
        options = context.get("seLinuxOptions") or {}
        found = {name: options[name] for name in ("type", "user", "role") if options.get(name)}
        if _is_allowed(options.get("type", ""), SELINUX_TYPES, pod):
            found.pop("type", None)
        return found

    setters = pod.setters(problems)
    if not setters:
        return None
    types = _values(pod, lambda context: problems(context).get("type"))
    parts = [listed("type", types)] if types else []
    parts += [f"{name} may not be set" for name in ("user", "role") if any(name in problems(c) for c in pod.contexts)]
    detail = f"{' and '.join(setters)} set forbidden securityContext.seLinuxOptions: {'; '.join(parts)}"
    return Violation("seLinuxOptions", detail)


def seccomp(pod: Pod) -> Violation | None:
    """Nothing turns seccomp off. Before version 1.19, annotations set the profile."""
    if pod.minor < 19:
        return _seccomp_annotations(pod)
    unconfined = _unconfined("seccompProfile")
    setters, values = pod.setters(unconfined), quoted(_values(pod, unconfined))
    detail = f"{' and '.join(setters)} must not set securityContext.seccompProfile.type to {values}"
    return Violation("seccompProfile", detail) if setters else None


def _seccomp_annotations(pod: Pod) -> Violation | None:
    keys = {POD_SECCOMP, *(CONTAINER_SECCOMP + container.get("name", "") for container in pod.containers)}
    found = sorted(
        f'{key}="{value}"'
        for key, value in pod.annotations.items()
        if key in keys and value not in ("runtime/default", "docker/default") and not value.startswith("localhost/")
    )
    detail = f"forbidden {plural('annotation', found)} {', '.join(found)}"
    return Violation("seccompProfile", detail) if found else None


def sysctls(pod: Pod) -> Violation | None:
    """The Pod sets only sysctls that cannot affect other Pods."""
    names = [entry.get("name", "") for entry in pod.context.get("sysctls") or ()]
    unsafe = [name for name in names if not _is_allowed(name, SAFE_SYSCTLS, pod)]
    return Violation("forbidden sysctls", ", ".join(unsafe)) if unsafe else None


def host_process(pod: Pod) -> Violation | None:
    """No Windows container runs as a process of the node."""
    setters = pod.setters(lambda context: (context.get("windowsOptions") or {}).get("hostProcess"))
    detail = f"{' and '.join(setters)} must not set securityContext.windowsOptions.hostProcess=true"
    return Violation("hostProcess", detail) if setters else None


def _is_allowed(value: str, since: dict[str, int], pod: Pod) -> bool:
    return value in since and since[value] <= pod.minor


def _unconfined(field: str) -> Callable[[Obj], str | None]:
    """Return a function that finds a forbidden type of this profile in a security context."""

    def forbidden_type(context: Obj) -> str | None:
        kind = (context.get(field) or {}).get("type")
        return None if kind in CONFINED else kind

    return forbidden_type


def _values(pod: Pod, read: Callable[[Obj], str | None]) -> list[str]:
    """Return what `read` finds in the security contexts, sorted and without duplicates."""
    return sorted({value for context in pod.contexts if (value := read(context))})


def _found(pod: Pod, read: Callable[[Obj], Iterator[Any]]) -> tuple[list[str], list[str]]:
    """Return the names of the containers in which `read` finds values, and the values as sorted text."""
    found = {one.get("name", ""): {str(value) for value in read(one) if value} for one in pod.containers}
    return [name for name, values in found.items() if values], sorted(set().union(*found.values()))
