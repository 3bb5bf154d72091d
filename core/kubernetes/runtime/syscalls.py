"""From a created container to a running process: the system calls, who makes each, and what for.

containerd writes the bundle and asks the pod's shim; the shim mounts the root file system and has runc make the container;
runc makes a child, which makes itself the container and, once somebody says start, becomes the program. Then runc is gone,
and the shim is the parent. In their order (containerd `cmd/containerd-shim-runc-v2`, libcontainer `nsexec.c`,
`rootfs_linux.go`, `init_linux.go`), left out where they only move data. The list follows from the config: no call for a
namespace that is the host's, none for a seccomp filter that was not asked for.
"""

from collections.abc import Iterable, Iterator
from enum import StrEnum
from posixpath import dirname
from typing import NamedTuple

from core.kubernetes.runtime.snapshots import Mount
from core.lib.kube.objects import Obj
from core.lib.language import noted

FLAGS = {
    "mount": "CLONE_NEWNS",
    "cgroup": "CLONE_NEWCGROUP",
    "network": "CLONE_NEWNET",
    "ipc": "CLONE_NEWIPC",
    "uts": "CLONE_NEWUTS",
    "pid": "CLONE_NEWPID",
    "user": "CLONE_NEWUSER",
}


class Who(StrEnum):
    """The processes that take part, by their command lines."""

    CONTAINERD = "containerd"
    SHIM = "containerd-shim-runc-v2"
    CREATE = "runc create"
    INIT = "runc init"
    START = "runc start"


ABOUT = {
    Who.CONTAINERD: noted(
        "the high-level runtime: manages images and layers, and writes the container's configuration"
    ),
    Who.SHIM: noted(
        "one per Pod: remains the parent of the container processes, so containerd can restart without stopping them"
    ),
    Who.CREATE: noted("the low-level runtime: sets the limits, creates a child process, and exits"),
    Who.INIT: noted("the child process: sets up the container from inside, then executes the program"),
    Who.START: noted("signals runc init to continue, then exits"),
}


LAYERS = noted("mount the image layers with a writable layer on top")


class Syscall(NamedTuple):
    """A call, who makes it, and its purpose."""

    who: Who
    call: str
    purpose: str


Call = tuple[str, str]
"""A call and its purpose."""


def sequence(config: Obj, mount: Mount, cgroup: str, files: dict[str, str]) -> list[Syscall]:
    """The calls for `config`. `mount`: its root file system; `cgroup`: the group's directory, `files`: its control files."""
    args = ", ".join(f'"{word}"' for word in config["process"]["args"])
    program = (
        f"execve([{args}], env[{len(config['process']['env'])}])",
        noted("replace runc init with the container's program"),
    )
    unblock = noted("open the other end of the pipe, which unblocks runc init")
    wait = noted("wait as the parent process, forward the output to the log, and report the exit status")
    steps: list[tuple[Who, Iterable[Call]]] = [
        (Who.CONTAINERD, _bundle(dirname(mount.merged))),
        (Who.SHIM, _handed_on(mount)),
        (Who.CREATE, _limits(cgroup, files)),
        (Who.INIT, _container(config)),
        (Who.START, [('openat("exec.fifo", O_RDONLY)', unblock)]),
        (Who.INIT, [program]),
        (Who.SHIM, [("wait4(pid)", wait)]),
    ]
    return [Syscall(who, *call) for who, calls in steps for call in calls]


def _bundle(folder: str) -> Iterator[Call]:
    """What the low level is given: a folder with a file in it."""
    yield f'mkdir("{folder}", 0711)', noted("create the bundle directory for this container")
    yield (
        f'write("{folder}/config.json", …)',
        noted("write the container's configuration in the OCI format, which any low-level runtime reads"),
    )
    yield (
        'sendmsg("/run/containerd/s/…", "Create")',
        noted("send the request to the Pod's shim, which started with the sandbox"),
    )


def _handed_on(mount: Mount) -> Iterator[Call]:
    yield f'mount("overlay", "{mount.merged}", "overlay", 0, "lowerdir=…,upperdir={mount.upper},…")', LAYERS
    yield (
        f'execve(["runc", "create", "--bundle", "{dirname(mount.merged)}", …])',
        noted("run the low-level runtime to create the container"),
    )


def _container(config: Obj) -> Iterator[Call]:
    """From a child of runc to a process that waits to be the program."""
    yield from _namespaces(config["linux"]["namespaces"])
    yield from _root(config)
    yield from _hidden(config["linux"])
    yield from _rights(config["process"], config["linux"])
    yield 'openat("/proc/self/fd/exec.fifo", O_WRONLY)', noted("block until runc start opens the pipe")


def _limits(cgroup: str, files: dict[str, str]) -> Iterator[Call]:
    yield f'mkdir("{cgroup}", 0755)', noted("create the container's cgroup")
    for name, value in files.items():
        yield f'write("{cgroup}/{name}", "{value}")', CGROUP_PURPOSES[name]
    yield (
        "clone3({flags=CLONE_PARENT, exit_signal=SIGCHLD})",
        noted("create the child process that becomes the container"),
    )
    yield (
        f'write("{cgroup}/cgroup.procs", pid)',
        noted("move the child into the cgroup, so the limits apply from the start"),
    )


def _namespaces(namespaces: list[Obj]) -> Iterator[Call]:
    """Join those of the pod, then leave the host's for its own."""
    for each in namespaces:
        if "path" in each:
            purpose = noted("join the {type} namespace that the Pod's pause container holds open", type=each["type"])
            yield f'setns(open("{each["path"]}"), {FLAGS[each["type"]]})', purpose
    own = [each["type"] for each in namespaces if "path" not in each]
    yield (
        f"unshare({'|'.join(FLAGS[kind] for kind in own)})",
        noted("create new namespaces: {names}", names=", ".join(own)),
    )
    if "pid" in own:
        yield (
            "clone3({flags=CLONE_PARENT})",
            noted("fork again, because the first child in a new PID namespace becomes PID 1"),
        )
    yield "setsid()", noted("start a new session, detached from the runtime's terminal")


def _root(config: Obj) -> Iterator[Call]:
    """The file system it will see, and the host's out of reach."""
    root = config["root"]["path"]
    yield 'mount("", "/", NULL, MS_SLAVE|MS_REC)', noted("keep later mounts from propagating to the host")
    yield f'mount("{root}", "{root}", "bind", MS_BIND|MS_REC)', noted("make the merged layers a mount point")
    for mount in config["mounts"]:
        flags = "MS_BIND|MS_REC" if mount["type"] == "bind" else "|".join(_flags(mount["options"])) or "0"
        yield (
            f'mount("{mount["source"]}", "{root}{mount["destination"]}", "{mount["type"]}", {flags})',
            MOUNT_PURPOSES[mount["type"]],
        )
    yield f'mknodat("{root}/dev/null", S_IFCHR|0666, 1:3)', noted("create the standard device files")
    yield f'pivot_root("{root}", "{root}")', noted("make the merged layers the root directory")
    yield 'umount2(".", MNT_DETACH)', noted("unmount the old root, so the host's files are inaccessible")
    if config["process"]["cwd"] != "/":
        yield (
            f'mkdirat("{config["process"]["cwd"]}", 0755)',
            noted("create the working directory if the image lacks it"),
        )
    if config["root"]["readonly"]:
        yield (
            'mount("", "/", NULL, MS_BIND|MS_REMOUNT|MS_RDONLY)',
            noted("make the root filesystem read-only, even for root"),
        )
    if any(each["type"] == "uts" and "path" not in each for each in config["linux"]["namespaces"]):
        yield f'sethostname("{config["hostname"]}")', noted("set the hostname to the Pod's name")


def _hidden(linux: Obj) -> Iterator[Call]:
    """What of the kernel's files it may not change, or not even read."""
    for path in linux["readonlyPaths"]:
        yield f'mount("{path}", "{path}", NULL, MS_BIND|MS_REMOUNT|MS_RDONLY)', noted("make this path read-only")
    for path in linux["maskedPaths"]:
        yield (
            f'mount("/dev/null", "{path}", NULL, MS_BIND)',
            noted("mask a path that exposes information about the host"),
        )


def _rights(process: Obj, linux: Obj) -> Iterator[Call]:
    """Who it is, and what it may do."""
    if process["noNewPrivileges"]:
        yield "prctl(PR_SET_NO_NEW_PRIVS, 1)", noted("prevent setuid programs from gaining privileges")
    if "apparmorProfile" in process:
        yield (
            f'write("/proc/self/attr/apparmor/exec", "exec {process["apparmorProfile"]}")',
            noted("set the AppArmor profile that applies after execve"),
        )
    if "selinuxLabel" in process:
        yield (
            f'write("/proc/self/attr/exec", "{process["selinuxLabel"]}")',
            noted("set the SELinux label that applies after execve"),
        )
    user, bounding = process["user"], ", ".join(process["capabilities"]["bounding"])
    dropped = (
        noted("drop all capabilities except: {kept}", kept=bounding) if bounding else noted("drop all capabilities")
    )
    yield "prctl(PR_CAPBSET_DROP, …)", dropped
    groups = user.get("additionalGids", [])
    yield (
        f"setgroups({groups}); setgid({user['gid']}); setuid({user['uid']})",
        noted("switch to the container's user and groups"),
    )
    yield f'chdir("{process["cwd"]}")', noted("change to the working directory")
    yield "capset({effective, permitted})", noted("keep only the configured capabilities")
    if "seccomp" in linux:
        yield (
            "seccomp(SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_TSYNC, {bpf})",
            noted("block all system calls that the seccomp profile does not allow"),
        )


CGROUP_PURPOSES = {
    "cpu.max": noted("set the CPU limit, in microseconds per period"),
    "cpu.weight": noted("set the CPU request, as a relative share when CPU is contended"),
    "memory.max": noted("set the memory limit, above which the kernel OOM-kills the container"),
    "pids.max": noted("limit the number of processes, which prevents fork bombs"),
}
MOUNT_PURPOSES = {
    "proc": noted("mount a /proc that shows only this PID namespace"),
    "tmpfs": noted("mount an empty in-memory /dev"),
    "devpts": noted("mount private pseudo-terminals"),
    "mqueue": noted("mount the message queues of the IPC namespace"),
    "sysfs": noted("mount /sys read-only"),
    "cgroup": noted("mount the container's cgroup read-only"),
    "bind": noted("mount a volume, or a file that the node provides"),
}


def _flags(options: list[str]) -> list[str]:
    known = {
        "nosuid": "MS_NOSUID",
        "noexec": "MS_NOEXEC",
        "nodev": "MS_NODEV",
        "ro": "MS_RDONLY",
        "relatime": "MS_RELATIME",
    }
    return [known[option] for option in options if option in known]
