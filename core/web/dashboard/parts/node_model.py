"""What an open node consists of. All text is translated, and a `tone` is `bad`, `wait`, or empty."""

from collections.abc import Sequence
from fnmatch import fnmatchcase
from typing import Literal, NamedTuple

from core.web.dashboard.marks.model import Replica

StepState = Literal["done", "current", "open"]


class Component(NamedTuple):
    """The kubelet, the runtime or kube-proxy. `verb` is the fault that its power button sends, if it has one.

    While it works, it shows its `caption`. Otherwise, its `status` can have `{time}` for the time that has passed `since`.
    """

    name: str
    target: str
    caption: str = ""
    verb: str = ""
    button_label: str = ""
    status: str = ""
    since: float = 0.0
    status_now: str = ""
    tone: str = ""
    undone: Sequence[str] = ()


class Step(NamedTuple):
    """One step of a Pod's start."""

    name: str
    state: StepState


class Layer(NamedTuple):
    """An image layer of `size` bytes. While it is pulled, it fills between the cluster times `start` and `end`."""

    size: int
    fraction: float
    start: float = 0.0
    end: float = 0.0


class LayerGroup(NamedTuple):
    """Adjacent layers with one label. `is_shared` means that another image on the node has them too."""

    label: str
    layers: Sequence[Layer]
    is_shared: bool = False
    is_pulling: bool = False


class Limit(NamedTuple):
    """A container's usage of one resource, and what happens at its limit. Without a limit, `share` is None."""

    usage: str
    consequence: str
    share: float | None = None
    tone: str = ""


class Volume(NamedTuple):
    """A mounted volume."""

    kind: str
    path: str


class Container(NamedTuple):
    """A container. `role` is empty for a main container, and `layers` are listed from the top down."""

    name: str
    subject: str
    role: str
    status: str
    tone: str = ""
    exists: bool = True
    is_done: bool = False
    image: str = ""
    process: str = ""
    writable_layer: str = ""
    layers: Sequence[LayerGroup] = ()
    limits: Sequence[Limit] = ()
    volumes: Sequence[Volume] = ()
    id: str = ""  # as short as in crictl


class Sandbox(NamedTuple):
    """A Pod's sandbox, or only a `caption` that explains why it has none."""

    caption: str
    exists: bool = False
    address: str = ""
    containers: Sequence[Container] = ()
    tone: str = ""
    id: str = ""  # as short as in crictl


class PodOnNode(NamedTuple):
    """What a node has of a Pod. If the pane is too low, the row with the highest `rank` folds first."""

    uid: str
    color: str
    rank: int
    sandbox: Sandbox
    steps: Sequence[Step] = ()


class ListedPod(NamedTuple):
    """A Pod in the list of all Pods. `status` is empty if it is healthy."""

    name: str
    suffix: str
    subject: str
    color: str
    status: str


class Image(NamedTuple):
    """An image in the node's store."""

    name: str
    is_pulling: bool


class Endpoint(NamedTuple):
    """A destination of a Service's rules, with its `share` of new connections. One without a rule has no share."""

    address: str
    subject: str
    pod: Replica | None
    share: str
    note: str
    tone: str = ""


class ServiceRules(NamedTuple):
    """The rules for one port of a Service. `more` counts the endpoints that are not listed."""

    name: str
    subject: str
    address: str
    summary: str
    tone: str = ""
    note: str = ""
    endpoints: Sequence[Endpoint] = ()
    more: str = ""


class Kernel(NamedTuple):
    """The node's rules. The Services in `next_up` stand below the unfolded one if they fit, and `listed` has them all."""

    caption: str
    unfolded: Sequence[ServiceRules] = ()
    next_up: Sequence[ServiceRules] = ()
    listed: Sequence[ServiceRules] = ()

    @property
    def is_complete(self) -> bool:
        """Whether the list has nothing else."""
        return len(self.unfolded) + len(self.next_up) == len(self.listed)


class OpenNode(NamedTuple):
    """Everything but the cards. `power` stands for the machine."""

    name: str
    power: Component
    kubelet: Component
    runtime: Component
    proxy: Component
    kernel: Kernel
    images: Sequence[Image] = ()
    more_images: int = 0
    pods: Sequence[ListedPod] = ()
    pods_summary: str = ""


class Selection(NamedTuple):
    """What to unfold first: subjects or patterns, the most important first. The text view unfolds everything."""

    subjects: Sequence[str] = ()
    is_everything: bool = False

    def rank(self, subject: str) -> int:
        """Return the position of the first pattern that names a subject, or else the number of patterns."""
        patterns = (each.partition("#")[0] for each in self.subjects)
        matching = (index for index, pattern in enumerate(patterns) if fnmatchcase(subject, pattern))
        return next(matching, len(self.subjects))


NO_SELECTION = Selection()
