"""A node with a container runtime and no cluster around it, for testing the kernel and its programs.

It tests more than production does: a process is interrupted before each call that could block, and its state passes through
JSON after each step. A program that breaks a rule of `core/linux/kernel/calls/replay.py` then gives wrong output.
"""

from dataclasses import dataclass, replace
from typing import NamedTuple

import orjson

from core.kubernetes.runtime.cri import Runtime
from core.kubernetes.runtime.disk import Disk
from core.kubernetes.runtime.logs import logs
from core.kubernetes.runtime.records import Config, Container, Sandbox
from core.kubernetes.runtime.tasks import Tasks
from core.linux.kernel import outside
from core.linux.kernel.calls import System
from core.linux.kernel.calls.replay import Blocked
from core.linux.kernel.encoding import from_text
from core.linux.kernel.errors import Errno
from core.linux.kernel.interfaces import NoNetwork, Route
from core.linux.kernel.scheduler import Kernel
from core.linux.kernel.state import Process
from core.linux.programs.registry import find_program

START = 1_767_225_600.0  # 2026-01-01T00:00:00Z
MAY_BLOCK = frozenset({"read", "read line", "read lines", "write", "poll", "wait", "sleep", "connect", "drain"})
INTERRUPTED_MAX = 60  # recorded results, past which replaying would take too long


class Result(NamedTuple):
    """Byte strings. `status` is None if the command still runs."""

    out: str
    err: str
    status: int | None


class InterruptedSystem(System):
    def __init__(self, *args):
        super().__init__(*args)
        self.has_progressed = False

    def once(self, action, name="once"):
        recorded = len(self.process.results)
        if self._is_nested or self._next < recorded:
            return super().once(action, name)
        if self.has_progressed and name in MAY_BLOCK and recorded < INTERRUPTED_MAX:
            self.process.wake = self.kernel.now
            raise Blocked
        self.has_progressed = True
        return super().once(action, name)


class StrictKernel(Kernel):
    system_class = InterruptedSystem

    def _step(self, task, process):
        super()._step(task, process)
        process.state, process.results = orjson.loads(orjson.dumps([process.state, process.results]))

    def program_failed(self, system):
        raise

    def load_failed(self):
        raise

    def replay_failed(self, process):
        raise


class FlatNetwork(NoNetwork):
    """Every Pod reaches every other by its address. Other addresses time out."""

    def __init__(self, kernel):
        self.kernel = kernel
        self.exchanges = []

    def route(self, origin, protocol, address, port, draw):
        pod = next((each for each in self.kernel.pods.values() if each.address == address), None)
        return Route(pod=pod.id, address=address, port=port, source=origin.address) if pod else Route(Errno.ETIMEDOUT)

    def count(self, exchange):
        self.exchanges.append(exchange)


class Node:
    """`programs`: more functions by name, for tests of the kernel. `strict=False` runs programs as production does."""

    def __init__(self, programs=None, *, strict=True):
        self.now, self.strict, self.programs = START, strict, programs or {}
        self.disk = Disk("worker-1")
        self.runtime = Runtime(self.disk, "instant", lambda *_: None)
        self._load()

    def _load(self):
        self.tasks = self.runtime.tasks = Tasks(self.runtime.volumes)
        make = StrictKernel if self.strict else Kernel
        self.kernel = self.tasks.kernel = make(lambda name: self.programs.get(name) or find_program(name), self.tasks)
        self.network = self.kernel.network = FlatNetwork(self.kernel)
        self.tasks.load(self.disk)

    def restart(self):
        """Save, and load everything from JSON, as another worker would."""
        self.tasks.flush()
        for container in self.disk.containers:
            self.disk.containers.put(Container.from_row(orjson.loads(orjson.dumps(container))))
        self._load()

    def run(self, seconds=0.0):
        self.now += seconds
        self.kernel.run(self.now)

    def pod(self, name="") -> Sandbox:
        """A new sandbox; the first has the address 10.244.1.2."""
        number = len(self.disk.sandboxes)
        name = name or f"pod-{number}"
        return self.runtime.run_pod_sandbox(f"default/{name}", f"uid-{name}", f"10.244.1.{number + 2}", self.now)

    def start(self, image="busybox", *command, pod=None, name="c", files=None, **config) -> Running:
        """Start a container, in a new Pod unless one is given. `files`: path → content, written before it starts."""
        made = self.runtime.create_container(pod or self.pod(), name, Config(image, command, **config), self.now)
        running = Running(self, self.runtime.start_container(made, self.now).id)
        for path, content in (files or {}).items():
            running.write(path, content)
        self.run()
        return running

    def idle(self, image="busybox", **options) -> Running:
        """A container that only waits, to run commands in."""
        return self.start(image, "sleep", "infinity", **options)


@dataclass
class Running:
    node: Node
    id: str

    @property
    def record(self) -> Container:
        return self.node.disk.containers.records[self.id]

    @property
    def task(self):
        return self.node.tasks.running(self.record, self.node.now)

    @property
    def address(self) -> str:
        return self.node.disk.sandboxes.records[self.record.sandbox_id].ip

    def log(self, **options) -> str:
        self.node.tasks.flush()
        return logs(self.node.disk, self.id, self.node.now, volumes=self.node.runtime.volumes, **options)

    def write(self, path, content, mode=0o644):
        """Create a file and its directories as root."""
        files = replace(self.task.files_of(Process(0, 0, 0, "", [], 0), 0), now=self.node.now, umask=0)
        names = path.split("/")
        for folder in ("/".join(names[:end]) for end in range(2, len(names))):
            if files.resolve(folder)[1] is None:
                files.mkdir(folder, 0o755)
        files.write_at(files.open_for_writing(path, truncate=True, exclusive=False, mode=mode)[0], 0, content)

    def command(self, *argv, stdin=True, tty=False) -> outside.Command:
        """Start a command as `kubectl exec` does."""
        return outside.Command(self.node.kernel, self.task, [from_text(word) for word in argv], stdin=stdin, tty=tty)

    def exec(self, *argv, stdin="", seconds=300.0) -> Result:
        """Run a command to its end, for at most `seconds` of virtual time."""
        node, command, out, err = self.node, self.command(*argv), "", ""
        command.stdin.write(stdin)
        command.stdin.shut_down()
        until = node.now + seconds
        while True:
            node.run()
            more = command.stdout.read(), command.stderr.read()
            out, err = out + more[0], err + more[1]
            if any(more):
                continue
            if command.status is not None or node.now >= until:
                command.close()
                return Result(out, err, command.status)
            node.now = max(node.now, min(node.kernel.next_due() or until, until))

    def sh(self, script, **options) -> Result:
        return self.exec("sh", "-c", script, **options)


def run(*argv, image="busybox", stdin="", **options) -> Result:
    """Run one command in a new container."""
    return Node().idle(image, **options).exec(*argv, stdin=stdin)
