"""The identifier of a control loop, which the engine uses for lookups, logs and failure reports."""

from typing import NamedTuple

from core.lib.language import noted

ELECTION = "leader-election"
"""The name of a component's leader election loop."""


class LoopId(NamedTuple):
    """Identifies a control loop by its component, its node (if any) and its name within the component."""

    component: str
    """The kind of process, as on the diagram: `controller-manager`, `scheduler`, `kubelet` …"""
    node: str
    """Empty for the control plane."""
    loop: str
    """The loop's own name, `Reconciler.name`, which is unique in its component."""

    @property
    def target(self) -> str:
        """The loop's component as a target of fault injection, such as `scheduler` or `kubelet/worker-1`."""
        return f"{self.component}/{self.node}" if self.node else self.component

    @property
    def short_name(self) -> str:
        """The name without the node: the component for a loop on a node, and otherwise the loop's own name."""
        return self.component if self.node else self.loop

    @property
    def is_controller(self) -> bool:
        """Whether the loop is a controller in a controller manager."""
        return "controller-manager" in self.component and self.loop != ELECTION

    @property
    def title(self) -> str:
        """The display name, such as `deployment controller`, `scheduler` or `kubelet on worker-1`."""
        if self.node:
            return noted("{component} on {node}", component=self.component, node=self.node)
        if self.is_controller:
            return noted("{loop} controller", loop=self.loop)
        return self.component.replace("-", " ")

    def __str__(self) -> str:
        return self.target if self.loop == self.component else f"{self.target}/{self.loop}"
