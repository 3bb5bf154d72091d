"""From a created container to a running process: the system calls, who makes each, and what for.

containerd writes the bundle and asks the pod's shim; the shim mounts the root file system and has runc make the container;
runc makes a child, which makes itself the container and, once somebody says start, becomes the program. Then runc is gone,
and the shim is the parent. In their order (containerd `cmd/containerd-shim-runc-v2`, libcontainer `nsexec.c`,
`rootfs_linux.go`, `init_linux.go`), left out where they only move data. The list follows from the config: no call for a
namespace that is the host's, none for a seccomp filter that was not asked for.
"""

from collections.abc import Iterator
from enum import StrEnum
from posixpath import dirname
from typing import NamedTuple

from core.kube.objects import Obj
from core.language import noted
from core.runtime.snapshots import Mount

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
    Who.CONTAINERD: noted("the high level: has the image and its layers, and writes down what is wanted"),
    Who.SHIM: noted(
        "one for each pod: it stays as the parent of the processes, so containerd can be restarted under them"
    ),
    Who.CREATE: noted("the low level: sets the limits, makes a child, and goes"),
    Who.INIT: noted("that child: it makes itself the container, and becomes the program"),
    Who.START: noted("opens the door, and goes"),
}


LAYERS = noted("the image's layers, and a folder of its own on top")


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
    program = f"execve([{args}], env[{len(config['process']['env'])}])", noted("the program takes the process over")
    steps: list[tuple[Who, Iterator[Call]]] = [
        (Who.CONTAINERD, _bundle(dirname(mount.merged))),
        (Who.SHIM, _handed_on(mount)),
        (Who.CREATE, _limits(cgroup, files)),
        (Who.INIT, _container(config)),
        (Who.START, iter([('openat("exec.fifo", O_RDONLY)', noted("open the other end of the pipe: go"))])),
        (Who.INIT, iter([program])),
        (
            Who.SHIM,
            iter([("wait4(pid)", noted("its parent from now on: it keeps the log, and tells how the process ended"))]),
        ),
    ]
    return [Syscall(who, *call) for who, calls in steps for call in calls]


def _bundle(folder: str) -> Iterator[Call]:
    """What the low level is given: a folder with a file in it."""
    yield f'mkdir("{folder}", 0711)', noted("the bundle: a folder for this container")
    yield (
        f'write("{folder}/config.json", …)',
        noted("all that is wanted, in the form that any low-level runtime reads (OCI)"),
    )
    yield 'sendmsg("/run/containerd/s/…", "Create")', noted("ask the pod's shim, which was started with the sandbox")


def _handed_on(mount: Mount) -> Iterator[Call]:
    yield f'mount("overlay", "{mount.merged}", "overlay", 0, "lowerdir=…,upperdir={mount.upper},…")', LAYERS
    yield (
        f'execve(["runc", "create", "--bundle", "{dirname(mount.merged)}", …])',
        noted("have the low level make the container"),
    )


def _container(config: Obj) -> Iterator[Call]:
    """From a child of runc to a process that waits to be the program."""
    yield from _namespaces(config["linux"]["namespaces"])
    yield from _root(config)
    yield from _hidden(config["linux"])
    yield from _rights(config["process"], config["linux"])
    yield 'openat("/proc/self/fd/exec.fifo", O_WRONLY)', noted("wait at the door until somebody says start")


def _limits(cgroup: str, files: dict[str, str]) -> Iterator[Call]:
    yield f'mkdir("{cgroup}", 0755)', noted("make the container's control group")
    for name, value in files.items():
        yield f'write("{cgroup}/{name}", "{value}")', CGROUP_PURPOSES[name]
    yield "clone3({flags=CLONE_PARENT, exit_signal=SIGCHLD})", noted("a child that will become the container")
    yield f'write("{cgroup}/cgroup.procs", pid)', noted("put it under the limits before it can do anything")


def _namespaces(namespaces: list[Obj]) -> Iterator[Call]:
    """Join those of the pod, then leave the host's for its own."""
    for each in namespaces:
        if "path" in each:
            purpose = noted("join the {type} namespace that the pod's pause container holds open", type=each["type"])
            yield f'setns(open("{each["path"]}"), {FLAGS[each["type"]]})', purpose
    own = [each["type"] for each in namespaces if "path" not in each]
    yield f"unshare({'|'.join(FLAGS[kind] for kind in own)})", noted("leave the host's {names}", names=", ".join(own))
    if "pid" in own:
        yield "clone3({flags=CLONE_PARENT})", noted("once more: the first child of a new PID namespace is PID 1")
    yield "setsid()", noted("a session of its own, away from the runtime's terminal")


def _root(config: Obj) -> Iterator[Call]:
    """The file system it will see, and the host's out of reach."""
    root = config["root"]["path"]
    yield 'mount("", "/", NULL, MS_SLAVE|MS_REC)', noted("nothing mounted from here on is seen by the host")
    yield f'mount("{root}", "{root}", "bind", MS_BIND|MS_REC)', noted("make the merged layers a mount point")
    for mount in config["mounts"]:
        flags = "MS_BIND|MS_REC" if mount["type"] == "bind" else "|".join(_flags(mount["options"])) or "0"
        call = f'mount("{mount["source"]}", "{root}{mount["destination"]}", "{mount["type"]}", {flags})'
        yield call, MOUNT_PURPOSES.get(mount["type"], noted("a volume of the pod"))
    yield f'mknodat("{root}/dev/null", S_IFCHR|0666, 1:3)', noted("the handful of devices every process expects")
    yield f'pivot_root("{root}", "{root}")', noted("the merged layers become /")
    yield 'umount2(".", MNT_DETACH)', noted("and the host's files are out of reach")
    if config["process"]["cwd"] != "/":
        yield (
            f'mkdirat("{config["process"]["cwd"]}", 0755)',
            noted("its working directory, in case the image does not have it"),
        )
    if config["root"]["readonly"]:
        yield (
            'mount("", "/", NULL, MS_BIND|MS_REMOUNT|MS_RDONLY)',
            noted("from here on nobody writes to it, not even root"),
        )
    if any(each["type"] == "uts" and "path" not in each for each in config["linux"]["namespaces"]):
        yield f'sethostname("{config["hostname"]}")', noted("the pod's name is its host name")


def _hidden(linux: Obj) -> Iterator[Call]:
    """What of the kernel's files it may not change, or not even read."""
    for path in linux["readonlyPaths"]:
        yield f'mount("{path}", "{path}", NULL, MS_BIND|MS_REMOUNT|MS_RDONLY)', noted("may be read, not written")
    for path in linux["maskedPaths"]:
        yield f'mount("/dev/null", "{path}", NULL, MS_BIND)', noted("hide what tells about the host")


def _rights(process: Obj, linux: Obj) -> Iterator[Call]:
    """Who it is, and what it may do."""
    if process["noNewPrivileges"]:
        yield "prctl(PR_SET_NO_NEW_PRIVS, 1)", noted("no set-uid program may raise its rights")
    if "apparmorProfile" in process:
        call = f'write("/proc/self/attr/apparmor/exec", "exec {process["apparmorProfile"]}")'
        yield call, noted("the AppArmor profile to run under from execve on")
    if "selinuxLabel" in process:
        call = f'write("/proc/self/attr/exec", "{process["selinuxLabel"]}")'
        yield call, noted("the SELinux label to run under from execve on")
    user, bounding = process["user"], ", ".join(process["capabilities"]["bounding"])
    dropped = (
        noted("drop every capability but: {kept}", kept=bounding)
        if bounding
        else noted("drop every capability but: none")
    )
    yield "prctl(PR_CAPBSET_DROP, …)", dropped
    groups = user.get("additionalGids", [])
    yield f"setgroups({groups}); setgid({user['gid']}); setuid({user['uid']})", noted("become the user")
    yield f'chdir("{process["cwd"]}")', noted("where it begins to work")
    yield "capset({effective, permitted})", noted("keep the capabilities of the config, and no other")
    if "seccomp" in linux:
        call = "seccomp(SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_TSYNC, {bpf})"
        yield call, noted("from here on a system call outside of the profile is refused")


CGROUP_PURPOSES = {
    "cpu.max": noted("the cpu limit: microseconds in each period"),
    "cpu.weight": noted("the cpu request: its share when cpus are short"),
    "memory.max": noted("the memory limit: beyond it the kernel kills"),
    "pids.max": noted("how many processes it may have: no fork bombs"),
}
MOUNT_PURPOSES = {
    "proc": noted("its own view of processes"),
    "tmpfs": noted("an empty /dev in memory"),
    "devpts": noted("terminals of its own"),
    "mqueue": noted("message queues of its IPC namespace"),
    "sysfs": noted("the kernel's objects, for reading"),
    "cgroup": noted("its own control group, for reading"),
    "bind": noted("a volume of the pod"),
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
