"""Builders: a node's runtime with a sandbox, and containers in it."""

from dataclasses import dataclass, field

from core.kubernetes.runtime.cri import Runtime
from core.kubernetes.runtime.disk import Disk
from core.kubernetes.runtime.records import Config, Container, Sandbox

POD = "default/web"


@dataclass
class Box:
    """A sandbox on a node. `calls`: what was asked of the runtime, in order."""

    profile: str = "instant"
    now: float = 100.0
    disk: Disk = field(default_factory=lambda: Disk("worker-1"))
    calls: list[str] = field(default_factory=list)

    def __post_init__(self) -> None:
        self.runtime = Runtime(self.disk, self.profile, lambda call, *_: self.calls.append(call))
        self.sandbox: Sandbox = self.runtime.run_pod_sandbox(POD, "uid", "10.244.1.2", self.now)

    def create(self, image: str = "nginx:1.27", *command: str, name: str = "c", **config: object) -> Container:
        """A container that nobody has started."""
        return self.runtime.create_container(self.sandbox, name, Config(image, command, **config), self.now)  # type: ignore[arg-type]

    def start(self, image: str = "nginx:1.27", *command: str, **config: object) -> Container:
        """One whose process was started at `now`."""
        made = self.runtime.start_container(self.create(image, *command, **config), self.now)  # type: ignore[arg-type]
        return self.at(self.now, made)

    def at(self, now: float, container: Container | None = None) -> Container:
        """Run the processes until `now`, and return the record of a container, by default of the first."""
        self.now = now
        self.runtime.tasks.kernel.run(now)
        id = container.id if container else next(iter(self.disk.containers)).id
        self.runtime.tasks.running(self.disk.containers.records[id], now)
        self.runtime.tasks.flush()
        return self.disk.containers.records[id]

    def script(self, text: str, **config: object) -> Container:
        """One that runs a script in BusyBox's shell."""
        return self.start("busybox", "sh", "-c", text, **config)


def script_at(now: float, text: str, **config: object) -> Container:
    """The record of a script that was started at 100 and has run until `now`."""
    box = Box()
    return box.at(now, box.script(text, **config))
