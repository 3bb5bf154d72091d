"""The actions of a Pod sync, as values. `rules/` produces them, and `executor.py` performs them.

The dashboard shows an action's `what` after "next:", and its `why` after "because".
"""

from dataclasses import dataclass

from core.kubernetes.runtime.records import Config
from core.lib.language import noted
from core.linux.kernel.inodes import Tree


@dataclass(frozen=True, slots=True)
class WriteVolume:
    """The action that writes a ConfigMap, Secret, downward API or projected volume. `is_fixed` means immutable."""

    volume: str
    key: str
    files: Tree
    is_fixed: bool
    why: str

    @property
    def what(self) -> str:
        """A description of this action for the dashboard."""
        return noted("write the files of volume {volume}", volume=self.volume)


@dataclass(frozen=True, slots=True)
class CreateSandbox:
    """The action that creates a Pod's sandbox, with its namespaces and IP address, and replaces a stopped one."""

    why: str
    what = noted("create the Pod sandbox")


@dataclass(frozen=True, slots=True)
class StopSandbox:
    """The action that stops a Pod's sandbox and releases its IP address."""

    why: str
    what = noted("stop the Pod sandbox")


@dataclass(frozen=True, slots=True)
class PullImage:
    """The action that starts to pull a container's image. An assumed one that `is_loaded` appears on the node at once."""

    container: str
    image: str
    why: str
    is_loaded: bool = False

    @property
    def what(self) -> str:
        """A description of this action for the dashboard."""
        return noted("pull {image}", image=self.image)


@dataclass(frozen=True, slots=True)
class CreateContainer:
    """The action that creates a container. `backoff` is the delay in seconds before its next restart."""

    container: str
    config: Config
    attempt: int
    backoff: float
    why: str

    @property
    def what(self) -> str:
        """A description of this action for the dashboard."""
        return noted("create container {container}", container=self.container)


@dataclass(frozen=True, slots=True)
class StartContainer:
    """The action that starts a created container."""

    container: str
    why: str

    @property
    def what(self) -> str:
        """A description of this action for the dashboard."""
        return noted("start container {container}", container=self.container)


@dataclass(frozen=True, slots=True)
class UpdateContainer:
    """The action that updates the resources and simulation settings of a running container."""

    container: str
    config: Config
    why: str

    @property
    def what(self) -> str:
        """A description of this action for the dashboard."""
        return noted("change the limits of container {container}", container=self.container)


@dataclass(frozen=True, slots=True)
class RunHook:
    """The action that runs a container's postStart or preStop hook."""

    container: str
    hook: str
    why: str

    @property
    def what(self) -> str:
        """A description of this action for the dashboard."""
        return noted("run the {hook} hook of container {container}", hook=self.hook, container=self.container)


@dataclass(frozen=True, slots=True)
class StartProbes:
    """The action that starts a container's probes. `kinds` selects among startup, liveness and readiness."""

    container: str
    kinds: tuple[str, ...]
    why: str

    @property
    def what(self) -> str:
        """A description of this action for the dashboard."""
        return noted("start the probes of container {container}", container=self.container)


@dataclass(frozen=True, slots=True)
class StopContainer:
    """The action that stops a container.

    grace        the grace period in seconds, which ends at `deadline`
    kill_after   seconds from the stop signal to SIGKILL; None delays the signal for a hook or other containers
    replaced     whether the container restarts with a new definition
    """

    container: str
    grace: float
    deadline: float
    kill_after: float | None
    why: str
    replaced: bool = False

    @property
    def what(self) -> str:
        """A description of this action for the dashboard."""
        return noted("stop container {container}", container=self.container)


@dataclass(frozen=True, slots=True)
class EmitEvent:
    """The action that records an Event about a Pod, or about one of its containers.

    If the deduplication key `topic` is set, the kubelet stores it with the time `at`, so that rules can avoid repeats.
    """

    type: str
    reason: str
    message: str
    container: str = ""
    topic: str = ""
    at: float = 0.0


@dataclass(frozen=True, slots=True)
class Wait:
    """A planned wait until the time `until`, or until the Pod changes if that is None.

    `reason` and `message` become the waiting state of `container`. `needs_timer` is False if the runtime wakes the
    Pod's worker by itself.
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
"""An action that changes the state of the node."""

Action = RuntimeAction | EmitEvent | Wait
