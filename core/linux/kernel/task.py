"""A task and its Pod as the kernel holds them in memory: the stored state, and what is derived from it."""

import random
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field

from core.linux.kernel import usage
from core.linux.kernel.clock import SECOND
from core.linux.kernel.filesystem import FileSystem
from core.linux.kernel.node_overlay import NodeOverlay
from core.linux.kernel.overlay import Overlay
from core.linux.kernel.spec import Mount, Spec
from core.linux.kernel.state import Listener, OpenFile, Process, TaskState

ANY_ADDRESS, LOOPBACK = "0.0.0.0", "127."

Timer = tuple[int, int, str, int]  # the wake time, the task's start order and id, and the pid


@dataclass(slots=True, eq=False)
class Pod:
    """The containers of one sandbox, which share an address and their ports.

    id     of the sandbox;  name  `namespace/name`;  lazy  a heap of its lazy processes
    """

    id: str
    name: str
    node: str
    address: str
    host_network: bool = False
    shares_pids: bool = False
    tasks: dict[str, Task] = field(default_factory=dict)
    lazy: list[Timer] = field(default_factory=list)

    def listeners(self) -> Iterator[tuple[Task, Listener]]:
        """Yield the listening sockets of all containers."""
        return ((task, listener) for task in self.tasks.values() for listener in task.state.listeners)


class Task:
    """A running container. `make_spec` is called when the spec is first needed, because an idle container needs none.

    after_step called once, when the process that now runs blocks or ends
    attached   callbacks that get each piece of output, with its descriptor (`kubectl attach`)
    caller     the pid of the process that last used a path, for /proc/self
    local_reason   when a server of its own Pod last gave it a reason, and that `ServerReason`; not stored
    prompts    the pids of the shells that wait at a prompt → whether it is for a continuation line; not stored
    trusted_sessions   those that find their programs with the kernel's `trusted_locate`; not stored
    """

    __slots__ = (
        "_make_spec",
        "_overlay",
        "_roots",
        "_spec",
        "after_step",
        "attached",
        "caller",
        "id",
        "local_reason",
        "on_change",
        "pod",
        "processes",
        "prompts",
        "state",
        "trusted_sessions",
        "zombies",
    )

    def __init__(self, id: str, pod: Pod, state: TaskState, make_spec: Callable[[Task], Spec]) -> None:
        self.id = id
        self.pod = pod
        self.state = state
        self.processes = {process.pid: process for process in state.processes}
        self.zombies = {process.pid for process in state.processes if process.status is not None}
        self.attached: tuple[Callable[[int, str], None], ...] = ()
        self.after_step: Callable[[Process], None] | None = None
        self.caller = 0
        self.local_reason: tuple[int, list[str]] | None = None
        self.trusted_sessions: tuple[int, ...] = ()
        self.prompts: dict[int, bool] = {}
        self.on_change: Callable[[Task, Mount | None], None] | None = None
        self._make_spec = make_spec
        self._spec: Spec | None = None
        self._overlay: Overlay | None = None
        self._roots: dict[str, Overlay] = {}

    @property
    def spec(self) -> Spec:
        """The container's image, user, limits and mounts."""
        if self._spec is None:
            self._spec = self._make_spec(self)
        return self._spec

    @property
    def overlay(self) -> Overlay:
        """The container's files."""
        if self._overlay is None:
            self._overlay = self._build_overlay(self.spec)
        return self._overlay

    def overlay_at(self, root: str) -> Overlay:
        """Return the files of a process with this `root`."""
        if root and root not in self._roots:
            mount = self.overlay.mounts.get(root)
            self._roots[root] = self._build_overlay(mount.chroot()) if mount and mount.chroot else self.overlay
        return self._roots[root] if root else self.overlay

    @property
    def file_steps(self) -> int:
        """A counter of the file system's work. Only the difference across a system call has a meaning."""
        steps = 0 if self._overlay is None else self._overlay.steps
        return steps + sum(each.steps for each in self._roots.values()) if self._roots else steps

    def forget_spec(self) -> None:
        """Build the spec again when it is next needed, because the limits or mounts have changed."""
        self._spec = self._overlay = None
        self._roots = {}

    def files_of(self, process: Process, now: int, file: OpenFile | None = None) -> FileSystem:
        """Return the files as `process` sees them, or those among which its open `file` is."""
        self.caller = process.parent if process.is_thread else process.pid
        groups = self.spec.groups if process.uid == self.spec.uid else ()
        overlay = self.overlay_at((file or process).root)
        return FileSystem(overlay, process.cwd, process.uid, process.gid, groups, process.umask, now / SECOND)

    def memory_in_use(self) -> float:
        """Return the bytes that count toward the memory limit: those of the processes, and of files in a tmpfs."""
        in_memory = {mount.source: mount for mount in self.spec.mounts if mount.is_memory and not mount.read_only}
        held = sum(self.overlay.usage(mount.path)[0] for mount in in_memory.values())
        return usage.memory_mib(self.state) * (1 << 20) + held

    def is_exec(self, process: Process) -> bool:
        """Return whether a process descends from a command of `kubectl exec` or `kubectl run -i`."""
        if process.session != self.state.init:
            return process.session >= 0  # probes and threads have negative sessions
        init = self.processes.get(self.state.init) if self.state.stdin else None
        return init is not None and (bool(self.attached) or process.started - init.started < SECOND)

    def add_file(self, file: OpenFile) -> str:
        """Store an open file, and return its key."""
        self.state.last_key += 1
        self.state.open_files[key := str(self.state.last_key)] = file
        return key

    def neighbors(self) -> list[Task]:
        """Return the tasks whose processes this one can see."""
        namespace, shared = self.state.pid_target or self.id, self.pod.shares_pids
        others = (each for each in self.pod.tasks.values() if each is not self)
        return [self, *(each for each in others if shared or (each.state.pid_target or each.id) == namespace)]

    def random(self) -> random.Random:
        """Return a generator that depends only on the container and on how often it has drawn."""
        self.state.draws += 1
        return random.Random(f"{self.id}:{self.state.draws}:{self.state.connections}")

    def _build_overlay(self, spec: Spec) -> Overlay:
        if spec.root is None:
            return Overlay(spec, self.state.files, self._will_change)
        return NodeOverlay(spec, spec.root, self._will_change)

    def _will_change(self, mount: Mount | None) -> None:
        if self.on_change is not None:
            self.on_change(self, mount)
