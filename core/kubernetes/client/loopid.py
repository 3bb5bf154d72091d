"""Which control loop: the one name it is found by, logged under, and shown as failed by."""

from typing import NamedTuple

from core.lib.language import noted

ELECTION = "leader-election"
"""The loop by which a process stands for all of itself."""


class LoopId(NamedTuple):
    """`loop` of the process `component`, on `node` if it lives on one: each node has a kubelet, and a kubelet two loops."""

    component: str
    """The kind of process, as on the diagram: `controller-manager`, `scheduler`, `kubelet` …"""
    node: str
    """Empty for the control plane."""
    loop: str
    """The loop's own name, `Reconciler.name`: alone in its process."""

    @property
    def target(self) -> str:
        """The process, as a fault names it: `scheduler`, `kubelet/worker-1`."""
        return f"{self.component}/{self.node}" if self.node else self.component

    @property
    def short_name(self) -> str:
        """Who is meant where no node is told apart: a controller by its own name, what is on a node by its process."""
        return self.component if self.node else self.loop

    @property
    def is_controller(self) -> bool:
        """Whether it is one of the many loops of a controller manager."""
        return "controller-manager" in self.component and self.loop != ELECTION

    @property
    def title(self) -> str:
        """As a sentence names it: `deployment controller`, `scheduler`, `kubelet on worker-1`."""
        if self.node:
            return noted("{component} on {node}", component=self.component, node=self.node)
        if self.is_controller:
            return noted("{loop} controller", loop=self.loop)
        return self.component.replace("-", " ")

    def __str__(self) -> str:
        return self.target if self.loop == self.component else f"{self.target}/{self.loop}"
