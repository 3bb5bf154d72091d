"""The bundle's `config.json`: what the high level hands to the low level, in the OCI runtime specification's form (1.2).

Built on demand from the container's record, as the kernel's view of it is. The Pod supplies only what the simulated kernel
does not enforce, such as SELinux labels and host namespaces. Those fields cannot change during a Pod's life.
"""

from collections.abc import Mapping
from typing import Any

from core.kubernetes.runtime import seccomp
from core.kubernetes.runtime.capabilities import kept
from core.kubernetes.runtime.cgroups import PIDS_MAX, Limits, applied_limits, oci_path
from core.kubernetes.runtime.mounts import SHARED_MEMORY, kubelet_files, source_path
from core.kubernetes.runtime.records import DEFAULT_SECURITY, Container, Security, StoredImage, User
from core.kubernetes.runtime.snapshots import mount_of
from core.kubernetes.runtime.specs import Process, process_of
from core.lib.kube.apparmor import DEFAULT_PROFILE
from core.lib.kube.objects import Obj
from core.linux.kernel.throttling import PERIOD

SANDBOXES = "containerd/io.containerd.grpc.v1.cri/sandboxes"
MASKED = (
    "/proc/acpi",
    "/proc/asound",
    "/proc/kcore",
    "/proc/keys",
    "/proc/latency_stats",
    "/proc/timer_list",
    "/proc/timer_stats",
    "/proc/sched_debug",
    "/proc/scsi",
    "/sys/firmware",
    "/sys/devices/virtual/powercap",
)
READ_ONLY = ("/proc/bus", "/proc/fs", "/proc/irq", "/proc/sys", "/proc/sysrq-trigger")
BASE_MOUNTS = (
    # destination, type, source, options
    ("/proc", "proc", "proc", ["nosuid", "noexec", "nodev"]),
    ("/dev", "tmpfs", "tmpfs", ["nosuid", "strictatime", "mode=755", "size=65536k"]),
    ("/dev/pts", "devpts", "devpts", ["nosuid", "noexec", "newinstance", "ptmxmode=0666", "mode=0620", "gid=5"]),
    ("/dev/mqueue", "mqueue", "mqueue", ["nosuid", "noexec", "nodev"]),
    ("/sys", "sysfs", "sysfs", ["nosuid", "noexec", "nodev", "ro"]),
    ("/sys/fs/cgroup", "cgroup", "cgroup", ["nosuid", "noexec", "nodev", "relatime", "ro"]),
)
SECCOMP_DEFAULT = {
    # The shape of the runtime's default profile: everything is refused but a list; an excerpt of that list is shown.
    "defaultAction": "SCMP_ACT_ERRNO",
    "defaultErrnoRet": 1,
    "architectures": ["SCMP_ARCH_X86_64", "SCMP_ARCH_X86", "SCMP_ARCH_X32"],
    "syscalls": [
        {
            "names": [
                *("accept4", "bind", "brk", "clone", "close", "connect", "dup3", "epoll_wait", "execve", "exit_group"),
                *("fcntl", "fstat", "futex", "getpid", "listen", "mmap", "mprotect", "munmap", "nanosleep", "openat"),
                *("poll", "pread64", "read", "recvfrom", "rt_sigaction", "sendto", "socket", "wait4", "write"),
            ],
            "action": "SCMP_ACT_ALLOW",
        }
    ],
}


def config(made: Container, stored: StoredImage, pod_spec: Obj, context: Obj, qos: str, oom_score_adj: int) -> Obj:
    """Return the `config.json` of a created container. `context` is its security context."""
    process, privileged = process_of(made), bool(context.get("privileged"))
    security = made.config.security or DEFAULT_SECURITY
    namespace, _, pod_name = made.pod.partition("/")
    return {
        "ociVersion": "1.2.1",
        "process": {
            "terminal": made.config.tty,
            **process_fields(process),
            "capabilities": _capabilities(context, process.user),
            "rlimits": [{"type": "RLIMIT_NOFILE", "hard": 1048576, "soft": 1048576}],
            "noNewPrivileges": context.get("allowPrivilegeEscalation") is False,
            "oomScoreAdj": oom_score_adj,
            **_labels(context, security),
        },
        "root": {
            "path": mount_of(made, stored).merged,
            "readonly": made.config.read_only,
        },
        "hostname": process.hostname,
        "mounts": _mounts(made, process.hostname),
        "annotations": {
            "io.kubernetes.cri.container-type": "container",
            "io.kubernetes.cri.container-name": made.name,
            "io.kubernetes.cri.image-name": made.image,
            "io.kubernetes.cri.sandbox-id": made.sandbox_id,
            "io.kubernetes.cri.sandbox-name": pod_name,
            "io.kubernetes.cri.sandbox-namespace": namespace,
        },
        "linux": {
            "namespaces": _namespaces(pod_spec, made),
            "resources": _resources(applied_limits(made.config)),
            "cgroupsPath": oci_path(qos, made.pod_uid, made.id),
            "maskedPaths": [] if privileged else list(MASKED),
            "readonlyPaths": [] if privileged else list(READ_ONLY),
            **_seccomp(security.seccomp),
        },
    }


def process_fields(process: Process) -> Obj:
    """Return the user, command, environment and directory as `config.json` has them."""
    user = process.user
    return {
        "user": {"uid": user.uid, "gid": user.gid, "additionalGids": list(user.groups)},
        "args": list(process.args),
        "env": [f"{name}={value}" for name, value in process.env.items()],
        "cwd": process.cwd,
    }


def _capabilities(context: Mapping[str, Any], user: User) -> Obj:
    bounding = kept(context)
    # A process that is not root has none effective when it starts; the bounding set is what it could ever get.
    effective = bounding if user.uid == 0 else []
    return {"bounding": bounding, "effective": effective, "permitted": effective}


def _seccomp(profile: str) -> Obj:
    if not profile:
        return {}
    return {"seccomp": SECCOMP_DEFAULT if profile == seccomp.RUNTIME_DEFAULT else seccomp.parse(profile)}


def _labels(context: Mapping[str, Any], security: Security) -> Obj:
    labels = {} if context.get("privileged") else {"apparmorProfile": security.apparmor or DEFAULT_PROFILE}
    selinux = context.get("seLinuxOptions")
    if selinux:
        parts = [
            selinux.get("user", "system_u"),
            selinux.get("role", "system_r"),
            selinux.get("type", "container_t"),
            selinux.get("level", "s0"),
        ]
        labels["selinuxLabel"] = ":".join(parts)
    return labels


def _namespaces(spec: Obj, made: Container) -> list[Obj]:
    """Network, IPC and UTS are the sandbox's, joined by path; mount, PID and cgroup are the container's own."""
    pause = f"/proc/{pid_of(made.sandbox_id)}/ns"
    result = [{"type": "mount"}, {"type": "cgroup"}]
    for kind, host in (("network", "hostNetwork"), ("ipc", "hostIPC")):
        if not spec.get(host):
            result.append({"type": kind, "path": f"{pause}/{'net' if kind == 'network' else kind}"})
    if not spec.get("hostNetwork"):
        result.append({"type": "uts", "path": f"{pause}/uts"})
    if made.config.shares_pids:
        result.append({"type": "pid", "path": f"{pause}/pid"})
    elif made.config.pid_target:
        result.append({"type": "pid", "path": f"/proc/{host_pid(made.config.pid_target, 1)}/ns/pid"})
    elif not spec.get("hostPID"):
        result.append({"type": "pid"})
    return result


def pid_of(sandbox_id: str) -> int:
    """The process id of the sandbox's pause container on the node: made up, the same every time."""
    return 1000 + int(sandbox_id[:6] or "0", 16) % 30_000


def host_pid(container_id: str, pid: int) -> int:
    """Return the number that a process of a container has on the node."""
    return 100_000 + int(container_id[:8], 16) % 15_000 * 256 + pid % 256


def _resources(limits: Limits) -> Obj:
    cpu: Obj = {"shares": limits.shares, "period": PERIOD}
    if limits.cpu_limit is not None:
        cpu["quota"] = limits.quota
    resources: Obj = {"devices": [{"allow": False, "access": "rwm"}], "cpu": cpu, "pids": {"limit": PIDS_MAX}}
    if limits.memory_limit is not None:
        resources["memory"] = {"limit": limits.memory_limit, "swap": limits.memory_limit}
    return resources


def _mounts(made: Container, hostname: str) -> list[Obj]:
    """A later mount takes the place of an earlier one at the same path."""
    pod, sandbox = f"/var/lib/kubelet/pods/{made.pod_uid}", f"{SANDBOXES}/{made.sandbox_id}"
    sources = {
        "/etc/hosts": f"{pod}/etc-hosts",
        "/etc/hostname": f"/var/lib/{sandbox}/hostname",
        "/etc/resolv.conf": f"/var/lib/{sandbox}/resolv.conf",
        made.config.message_path: f"{pod}/containers/{made.name}/{made.id[:8]}",
    }
    rows = [
        *BASE_MOUNTS,
        _bind(SHARED_MEMORY.path, f"/run/{sandbox}/shm", read_only=False),
        *(_bind(file.path, sources[file.path], file.read_only) for file in kubelet_files(made.config, hostname)),
        *(_bind(mount.path, source_path(made, mount), mount.read_only) for mount in made.config.volume_mounts),
    ]
    by_path = {row[0]: row for row in rows}
    return [dict(zip(("destination", "type", "source", "options"), row, strict=True)) for row in by_path.values()]


def _bind(path: str, source: str, read_only: bool) -> tuple[str, str, str, list[str]]:
    return path, "bind", source, ["rbind", "rprivate", "ro" if read_only else "rw"]
