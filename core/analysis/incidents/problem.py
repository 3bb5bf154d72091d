"""A problem is one symptom of one subject."""

from enum import IntEnum, auto
from typing import NamedTuple

from core.analysis.gaps import Gap
from core.analysis.gaps.availability import FailurePoint
from core.analysis.incidents.deadlines import NOW
from core.lib.kube.controlplane import CONTROLLER_PREFIX


class Source(IntEnum):
    """Where a problem was found, most urgent first. Every other timer depends on the control plane."""

    CONTROL_PLANE = auto()
    SILENT_NODE = auto()
    OBJECT = auto()
    REQUESTS = auto()
    COMPONENT = auto()
    MEMBER = auto()
    FAULT = auto()


class Problem(NamedTuple):
    """Until the cluster time `warn_at`, the subject is only progressing.

    subject    the address of its panel
    affected   the subjects that fail with it, such as a workload's Pods
    target     the name of a component as the target of a fault
    fault      the kind of the injected fault, if that is the symptom
    gaps       the work that a part leaves undone while it has this problem
    """

    subject: str
    name: str
    symptom: str
    warn_at: float = NOW
    source: Source = Source.OBJECT
    affected: tuple[str, ...] = ()
    target: str = ""
    fault: str = ""
    gaps: tuple[Gap, ...] = ()

    @property
    def is_about_part(self) -> bool:
        """Whether the subject is a component or a node that does not work."""
        return bool(self.target) and not self.fault

    @property
    def has_disabled_loops(self) -> bool:
        """Whether the subject is a disabled controller, or runs without the loops that would close its gaps."""
        holders = (gap.held_by.failure_point for gap in self.gaps if gap.held_by)
        return self.is_disabled_controller or FailurePoint.LOOP in holders

    @property
    def is_disabled_controller(self) -> bool:
        """Whether the subject is one controller that a fault has disabled."""
        return self.target.startswith(CONTROLLER_PREFIX)

    @property
    def text(self) -> str:
        """The name and the symptom, such as `Service default/web: no ready endpoints`."""
        return f"{self.name}: {self.symptom}"
