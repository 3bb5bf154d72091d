"""What a kubelet can do for a pod, as values: rules make them (`rules/`), `perform.py` does them, a panel shows them.

Each says `what` it is, to be read behind "next: ", and `why`, to be read behind "because". Containers go by their names.
"""

from dataclasses import dataclass

from core.kubernetes.runtime.records import Config
from core.lib.language import noted
from core.linux.kernel.inodes import Tree


@dataclass(frozen=True, slots=True)
class WriteVolume:
    """The files of a volume that the kubelet makes itself, under the volume's `key`; `is_fixed`: they never change."""

    volume: str
    key: str
    files: Tree
    is_fixed: bool
    why: str

    @property
    def what(self) -> str:
        """Of which volume."""
        return noted("write the files of volume {volume}", volume=self.volume)


@dataclass(frozen=True, slots=True)
class CreateSandbox:
    """Namespaces and an address for the pod, in the place of a sandbox that is dead."""

    why: str
    what = noted("create the Pod sandbox")


@dataclass(frozen=True, slots=True)
class StopSandbox:
    """Take the pod's network down: nothing will run in it any more."""

    why: str
    what = noted("stop the Pod sandbox")


@dataclass(frozen=True, slots=True)
class PullImage:
    """Ask the registry for a container's image."""

    container: str
    image: str
    why: str

    @property
    def what(self) -> str:
        """Of which image."""
        return noted("pull {image}", image=self.image)


@dataclass(frozen=True, slots=True)
class CreateContainer:
    """A new attempt of a container. `backoff`: seconds that the one after it will wait."""

    container: str
    config: Config
    attempt: int
    backoff: float
    why: str

    @property
    def what(self) -> str:
        """Of which container."""
        return noted("create container {container}", container=self.container)


@dataclass(frozen=True, slots=True)
class StartContainer:
    """Run the process of a container that was created."""

    container: str
    why: str

    @property
    def what(self) -> str:
        """Of which container."""
        return noted("start container {container}", container=self.container)


@dataclass(frozen=True, slots=True)
class UpdateContainer:
    """Change what may change while the process runs."""

    container: str
    config: Config
    why: str

    @property
    def what(self) -> str:
        """Of which container."""
        return noted("change the limits of container {container}", container=self.container)


@dataclass(frozen=True, slots=True)
class RunHook:
    """Run a container's postStart or preStop hook."""

    container: str
    hook: str
    why: str

    @property
    def what(self) -> str:
        """Which hook."""
        return noted("run the {hook} hook of container {container}", hook=self.hook, container=self.container)


@dataclass(frozen=True, slots=True)
class StartProbes:
    """Start the probes of these `kinds`."""

    container: str
    kinds: tuple[str, ...]
    why: str

    @property
    def what(self) -> str:
        """Of which container."""
        return noted("start the probes of container {container}", container=self.container)


@dataclass(frozen=True, slots=True)
class StopContainer:
    """End a container's process.

    grace       seconds that were asked for, which end at `deadline`;  replaced  another definition takes its place
    kill_after  seconds from the stop signal to SIGKILL; None: the signal waits for the preStop hook or other containers
    """

    container: str
    grace: float
    deadline: float
    kill_after: float | None
    why: str
    replaced: bool = False

    @property
    def what(self) -> str:
        """Of which container."""
        return noted("stop container {container}", container=self.container)


@dataclass(frozen=True, slots=True)
class EmitEvent:
    """Say something as an Event: about a container, or about the pod if none is named.

    topic, at   for what is to be told once: of which kind it is, and when it happened
    """

    type: str
    reason: str
    message: str
    container: str = ""
    topic: str = ""
    at: float = 0.0


@dataclass(frozen=True, slots=True)
class Wait:
    """Nothing can be done before `until`; None: before the pod is changed.

    container, reason, message   what the pod's status says of the container that waits, if it is one
    needs_timer   False if the runtime wakes the Pod's worker when something happens
    """

    until: float | None
    why: str
    container: str = ""
    reason: str = ""
    message: str = ""
    needs_timer: bool = True


RuntimeAction = (
    WriteVolume
    | CreateSandbox
    | StopSandbox
    | PullImage
    | CreateContainer
    | StartContainer
    | UpdateContainer
    | RunHook
    | StartProbes
    | StopContainer
)
"""What changes something on the node."""

Action = RuntimeAction | EmitEvent | Wait
