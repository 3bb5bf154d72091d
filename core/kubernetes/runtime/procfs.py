"""A container's /proc and /sys/fs/cgroup. Each file is generated when it is read.

As on Linux, /proc/cpuinfo and /proc/meminfo describe the node, and the container's limits are in /sys/fs/cgroup.
"""

from collections.abc import Callable, Iterator, Mapping
from functools import cached_property
from typing import Any, NamedTuple

from core.kubernetes.runtime.capabilities import CAPABILITY_NUMBERS
from core.kubernetes.runtime.cgroups import applied_limits
from core.kubernetes.runtime.disk import Disk
from core.kubernetes.runtime.machine import SYSTEM_MEMORY
from core.kubernetes.runtime.pod_directories import PodDirectories
from core.kubernetes.runtime.processor import cpu_stat
from core.kubernetes.runtime.records import DEFAULT_SECURITY, KubeletStart, Security, Taken
from core.kubernetes.runtime.stats import usage
from core.kubernetes.runtime.sysctls import Parameters
from core.lib.kube.apparmor import DEFAULT_PROFILE, UNCONFINED
from core.linux.kernel import state
from core.linux.kernel.calls.files import CONTAINER_LOG, DESCRIPTOR
from core.linux.kernel.clock import SECOND
from core.linux.kernel.inodes import DEVICE, DIRECTORY, FILE, SYMLINK, GeneratedTree, Inode, child_of
from core.linux.kernel.overlay import Overlay
from core.linux.kernel.processes import PAUSE_PID, PAUSE_UID
from core.linux.kernel.scheduler import Kernel
from core.linux.kernel.spec import Spec
from core.linux.kernel.state import Process
from core.linux.kernel.task import Task
from core.linux.kernel.version import KERNEL_BUILD, KERNEL_VERSION


class OtherRoot(NamedTuple):
    """A path in another container's files. Its /proc is empty, so that two containers do not contain each other."""

    overlay: Overlay
    path: str = "/"

    def get(self, name: str) -> OtherRoot | None:
        """Return the path of a name in this directory."""
        return None if self.path == "/proc" else OtherRoot(self.overlay, child_of(self.path, name))

    def names(self) -> list[str]:
        """Return the names in this directory."""
        return [] if self.path == "/proc" else self.overlay.names(self.path)


Entry = str | Inode | OtherRoot | Mapping[str, "Entry"] | Callable[[], "Entry"]
"""A file's text, an inode, a directory, or a function that returns one of these."""

READ_ONLY_DIRECTORY = Inode(DIRECTORY, mode=0o555)
PAUSE_FILES: Entry = {
    "cmdline": "/pause\0",
    "comm": "pause\n",
    "environ": Inode(FILE, "", 0o400, PAUSE_UID, PAUSE_UID),
    "oom_score_adj": "-998\n",
}
IDENTITY_MAP = f"{0:>10} {0:>10} {2**32 - 1}\n"
BOOT_SECONDS = 20.0  # from power on to the start of the kubelet
CPU = (
    "processor\t: {0}\nvendor_id\t: GenuineIntel\nmodel name\t: cluster-viz simulated CPU @ 2.50GHz\n"
    "cpu MHz\t\t: 2500.000\ncore id\t\t: {0}\ncpu cores\t: {1}\n\n"
)


def generated(root: Callable[[], Entry]) -> GeneratedTree:
    """Return the tree of a directory, which evaluates only the entries on the way to a path."""

    def walk(path: str) -> Entry | None:
        entry: Entry | None = root()
        for name in filter(None, path.split("/")):
            entry = entry.get(name) if isinstance(entry, Mapping | OtherRoot) else None
            entry = entry() if callable(entry) else entry
        return entry

    def find(path: str) -> Inode | None:
        entry = walk(path)
        if isinstance(entry, OtherRoot):
            return entry.overlay.get(entry.path)
        if isinstance(entry, Mapping):
            return READ_ONLY_DIRECTORY
        return Inode(FILE, entry, 0o444) if isinstance(entry, str) else entry if isinstance(entry, Inode) else None

    def names(path: str) -> list[str]:
        entry = walk(path)
        if isinstance(entry, OtherRoot):
            return entry.names()
        return list(entry) if isinstance(entry, Mapping) else []

    return GeneratedTree(find, names)


class ProcFiles:
    """The generated files of one container."""

    def __init__(self, task: Task, disk: Disk, kernel: Kernel) -> None:
        self.task, self.disk, self.kernel = task, disk, kernel

    def proc(self) -> Entry:
        """Return /proc."""
        return _WithProcesses(self._fixed, self.task, self._process)

    def cgroup(self) -> Entry:
        """Return /sys/fs/cgroup."""
        container, now = self.disk.containers.records[self.task.id], self.kernel.now / SECOND
        limits = applied_limits(container.config).files()
        return {name: f"{value}\n" for name, value in limits.items()} | {
            "cgroup.controllers": "cpuset cpu io memory hugetlb pids\n",
            "cgroup.procs": lambda: "".join(f"{pid}\n" for pid in self.task.processes if pid > 0),
            "cpu.stat": lambda: "".join(f"{name} {value}\n" for name, value in cpu_stat(container, now).items()),
            "cpuset.cpus.effective": lambda: f"0-{self._cores - 1}\n",
            "memory.current": lambda: f"{usage(container, now).memory_bytes}\n",
            "memory.events": "low 0\nhigh 0\nmax 0\noom 0\noom_kill 0\noom_group_kill 0\n",  # a kill ends all readers
            "memory.high": "max\n",
            "memory.low": "0\n",
            "memory.min": "0\n",
            "memory.oom.group": "1\n",
            "memory.swap.current": "0\n",
            "memory.swap.max": "0\n",
            "pids.current": lambda: f"{usage(container, now).processes}\n",
        }

    @cached_property
    def _fixed(self) -> dict[str, Entry]:
        return {
            "cpuinfo": lambda: "".join(CPU.format(core, self._cores) for core in range(self._cores)),
            "loadavg": self._load,
            "meminfo": self._memory,
            "mounts": Inode(SYMLINK, "self/mounts", 0o777),
            "self": lambda: Inode(SYMLINK, str(self.task.caller if self.task.caller > 0 else 1), 0o777),
            "sys": self._sysctls,
            "uptime": lambda: f"{self._uptime():.2f} {self._uptime() * self._cores * 0.9:.2f}\n",
            "version": f"Linux version {KERNEL_VERSION} (debian-kernel@lists.debian.org) {KERNEL_BUILD}\n",
        }

    @cached_property
    def parameters(self) -> Parameters:
        """The values in /proc/sys."""
        return Parameters(self.task, self.disk, self.kernel, self._security(self.task).sysctls)

    def _sysctls(self) -> Entry:
        fixed = {"hostname": f"{self.task.spec.hostname}\n", "osrelease": f"{KERNEL_VERSION}\n", "ostype": "Linux\n"}
        root: dict[str, Any] = {"kernel": fixed}
        for name, value in self.parameters.all().items():
            *parents, file = name.split(".")
            directory = root
            for parent in parents:
                below = directory.setdefault(parent, {})
                directory = below if isinstance(below, dict) else {}
            directory.setdefault(file, Inode(FILE, f"{value}\n"))
            self.task.overlay.steps += 2
        return root

    def _security(self, task: Task) -> Security:
        container = self.disk.containers.records.get(task.id)
        return Security(apparmor=UNCONFINED) if container is None else container.config.security or DEFAULT_SECURITY

    def _attributes(self, task: Task) -> Entry:
        profile = self._security(task).apparmor or DEFAULT_PROFILE
        current = {"current": f"{profile}\n" if profile == UNCONFINED else f"{profile} (enforce)\n"}
        return {**current, "apparmor": current}

    @property
    def _cores(self) -> int:
        return self.disk.capacity["cpu"] // 1000

    def _uptime(self) -> float:
        """The node's disk does not record its boot, so count from the first thing that is known to have followed it."""
        start, now = self.disk.note(KubeletStart), self.kernel.now / SECOND
        times = [each.created_at for each in self.disk.sandboxes if each.boot == self.disk.boot]
        return now - min(now, *times, start.at if start else now) + BOOT_SECONDS

    def _load(self) -> str:
        uses = [usage(each, self.kernel.now / SECOND) for each in self.disk.containers]
        load = f"{sum(each.cpu_millis for each in uses) / 1000:.2f}"
        return f"{load} {load} {load} 1/{sum(each.processes for each in uses)} {self.task.state.last_pid}\n"

    def _memory(self) -> str:
        used = SYSTEM_MEMORY + sum(usage(each, self.kernel.now / SECOND).memory_bytes for each in self.disk.containers)
        used += taken.amounts.get("memory", 0) if (taken := self.disk.note(Taken)) else 0
        total = self.disk.capacity["memory"]
        free = max(total - used, 0)
        sizes = {"MemTotal": total, "MemFree": free, "MemAvailable": free}
        sizes |= dict.fromkeys(("Buffers", "Cached", "SwapTotal", "SwapFree", "Shmem"), 0)
        return "".join(f"{name + ':':<15}{size >> 10:>9} kB\n" for name, size in sizes.items())

    def _process(self, task: Task, process: Process) -> Entry:
        env = task.spec.env if process.env is None else process.env
        return {
            "attr": lambda: self._attributes(task),
            "cgroup": "0::/\n",
            "cmdline": lambda: "".join(f"{word}\0" for word in process.argv),
            "comm": f"{_name(process)}\n",
            "cwd": Inode(SYMLINK, process.cwd, 0o777),
            "environ": lambda: Inode(
                FILE, "".join(f"{name}={value}\0" for name, value in env.items()), 0o400, process.uid, process.gid
            ),
            "fd": lambda: {fd: self._descriptor(task, process, fd) for fd in process.fds},
            "mounts": lambda: _mounts(task.overlay_at(process.root).spec),
            "gid_map": IDENTITY_MAP,
            "uid_map": IDENTITY_MAP,
            "oom_adj": lambda: f"{min(int(self._oom_score_adj(task) * 17 / 1000), 15)}\n",
            "oom_score": lambda: f"{self._oom_score(task, process)}\n",
            "oom_score_adj": lambda: f"{self._oom_score_adj(task)}\n",
            "status": lambda: _status(task, process, self._security(task)),
            "root": lambda: self._root(task, process),
        }

    def _oom_score_adj(self, task: Task) -> int:
        container = self.disk.containers.get(task.id)
        return container.config.oom_score_adj or 0 if container else 0

    def _oom_score(self, task: Task, process: Process) -> int:
        share = int(1000 * process.memory_mib * 2**20 / self.disk.capacity["memory"])
        return (1000 + share + self._oom_score_adj(task)) * 2 // 3

    def _root(self, task: Task, process: Process) -> Entry:
        """Only root and the user of a process can read its container's files."""
        if task is self.task:
            return Inode(SYMLINK, "/", 0o777)
        reader = self.task.processes.get(self.task.caller)
        if reader is None or reader.uid not in (0, process.uid):
            return Inode(DIRECTORY, mode=0)
        return OtherRoot(task.overlay_at(process.root))

    def _descriptor(self, task: Task, process: Process, fd: str) -> Inode:
        """Another process's pipes and sockets, and another container's files, cannot be opened."""
        file = task.state.open_files[key := process.fds[fd]]
        if task is self.task and file.kind == state.FILE:
            return Inode(SYMLINK, file.path or "(deleted)", 0o700)
        if task is self.task and process.pid == task.caller:
            return Inode(DEVICE, DESCRIPTOR + fd, 0o666)
        if task is self.task and file.kind == state.LOG:
            return Inode(DEVICE, CONTAINER_LOG + file.path, 0o600, process.uid, process.gid)
        return Inode(SYMLINK, f"/dev/{file.path}" if file.kind == state.DEVICE else f"{file.kind}:[{key}]", 0o700)


class _WithProcesses(dict[str, Entry]):
    """A directory that also has an entry for each visible process. Looking one up does not list the others."""

    def __init__(self, fixed: Mapping[str, Entry], task: Task, entry_of: Callable[[Task, Process], Entry]) -> None:
        super().__init__(fixed)
        if task.pod.shares_pids:
            self[str(PAUSE_PID)] = PAUSE_FILES
        self.tasks, self.entry_of = task.neighbors(), entry_of

    def get(self, name: str, default: Any = None, /) -> Any:
        pid = int(name) if name.isascii() and name.isdecimal() and not name.startswith("0") else 0
        for task in self.tasks:
            if (process := task.processes.get(pid)) is not None:
                return self.entry_of(task, process)
        return super().get(name, default)

    def __iter__(self) -> Iterator[str]:
        yield from (str(pid) for task in self.tasks for pid in task.processes if pid > 0)
        yield from super().__iter__()


def _name(process: Process) -> str:
    return process.argv[0].rpartition("/")[2][:15]


def _mounts(spec: Spec) -> str:
    device, kind = (spec.root.device, spec.root.type) if spec.root else ("overlay", "overlay")
    rows = [
        (device, "/", kind, spec.read_only),
        *((m.device, m.path, m.type, m.read_only) for m in spec.mounts),
    ]
    for layer in spec.layers:
        if isinstance(layer, PodDirectories):
            rows += [(m.device, m.path, m.type, m.read_only) for m in layer.memory_mounts()]
    return "".join(f"{device} {path} {kind} {'ro' if ro else 'rw'},relatime 0 0\n" for device, path, kind, ro in rows)


def _status(task: Task, process: Process, security: Security) -> str:
    is_running = process.computing or process.pid == task.caller
    condition = "T (stopped)" if process.stopped else "R (running)" if is_running else "S (sleeping)"
    bounding = sum(1 << number for name, number in CAPABILITY_NUMBERS.items() if name in task.spec.capabilities)
    held = f"{bounding if process.uid == 0 else 0:016x}"
    fields = {
        "Name": _name(process),
        "Umask": f"{process.umask:04o}",
        "State": "Z (zombie)" if process.status is not None else condition,
        "Pid": process.pid,
        "PPid": process.parent,
        "Uid": "\t".join([str(process.uid)] * 4),
        "Gid": "\t".join([str(process.gid)] * 4),
        "Groups": "".join(f"{group} " for group in task.spec.groups),
        "VmRSS": f"{round(process.memory_mib * 1024):>8} kB",
        "Threads": 1,
        "CapInh": f"{0:016x}",
        "CapPrm": held,
        "CapEff": held,
        "CapBnd": f"{bounding:016x}",
        "CapAmb": f"{0:016x}",
        "NoNewPrivs": int(security.no_new_privileges),
        "Seccomp": 2 if security.seccomp else 0,
        "Seccomp_filters": 1 if security.seccomp else 0,
    }
    return "".join(f"{name}:\t{value}\n" for name, value in fields.items())
