"""The faults that an instructor can choose, and the action that each stands for in one cluster."""

import re
from dataclasses import dataclass, replace
from typing import NamedTuple

from core.lib.impairments import NODES
from core.lib.kube.rates import RATE_MAX
from core.lib.language import marked, tr
from core.models import LOAD, Cluster, ClusterObject, TimedFault
from core.web.common.errors import BadRequest

NODE, SERVICE, COMPONENT = "node", "service", "component"
VALUE = re.compile(r"(?P<verb>[a-z]+) (?P<target>[a-z0-9][a-z0-9./-]{0,119})(?: (?P<rate>[0-9]{1,6}))?")
DELAY = "1s"  # in each direction, so a request outlasts the timeout of its users
DURATIONS = (60, 120, 300, 600)  # seconds


class Kind(NamedTuple):
    """`title` names the fault of one target, and `group` is the heading of its targets in the list."""

    title: str
    group: str


KINDS = {
    ("kill", NODE): Kind(marked("Kill the node {name}"), marked("A node crashes, and its Pods stop")),
    ("partition", NODE): Kind(
        marked("Partition the node {name}"), marked("A node keeps running, but loses its network")
    ),
    ("delay", SERVICE): Kind(marked("Delay the Service {name}"), marked("A Service responds 2 seconds late")),
    (LOAD, SERVICE): Kind(
        marked("Send {rate} more requests per second to the Service {name}"),
        marked("A Service gets a spike of load, which it may withstand"),
    ),
    ("kill", COMPONENT): Kind(marked("Kill {name}"), marked("A component of the control plane crashes")),
    ("pause", COMPONENT): Kind(marked("Pause {name}"), marked("A component of the control plane hangs")),
}
"""By the verb and the type of its target, in the order of the list."""


@dataclass(frozen=True, slots=True)
class FaultChoice:
    """One entry of the list. A Service is `service/NAME`, unless a cluster has that name in several namespaces.

    Only load has a `rate`, in requests per second.
    """

    verb: str
    target: str
    rate: int = 0

    @classmethod
    def parse(cls, value: str) -> FaultChoice:
        """Return the choice whose `value` a form has sent. Raises BadRequest."""
        if found := VALUE.fullmatch(value):
            choice = cls(found["verb"], found["target"], int(found["rate"] or 0))
            has_valid_rate = 0 < choice.rate <= RATE_MAX if choice.verb == LOAD else not choice.rate
            if (choice.verb, choice.target_type) in KINDS and has_valid_rate:
                return choice
        raise BadRequest(tr("choose a fault from the list"))

    @property
    def value(self) -> str:
        """The value of its option in a form."""
        return f"{self.verb} {self.target} {self.rate}" if self.rate else f"{self.verb} {self.target}"

    @property
    def target_type(self) -> str:
        """NODE, SERVICE or COMPONENT."""
        prefix = self.target.partition("/")[0]
        return prefix if prefix in (NODE, SERVICE) else COMPONENT

    @property
    def name(self) -> str:
        """The target without its type."""
        return self.target.removeprefix(f"{self.target_type}/")

    @property
    def title(self) -> str:
        """What it does, in the reader's language."""
        return tr(KINDS[self.verb, self.target_type].title, name=self.name, rate=self.rate)

    def resolved_in(self, cluster: Cluster) -> FaultChoice:
        """Return the choice with the namespace that its Service has in a cluster."""
        return replace(self, target=_service_in(cluster, self.name)) if self.target_type == SERVICE else self

    def timed_fault(
        self, cluster: Cluster, key: str, starts: float, duration: float | None, *, is_hidden: bool
    ) -> TimedFault:
        """Return the unsaved row for one cluster. Its target need not exist."""
        verb, target, peer = self._action_in(cluster)
        ends = None if duration is None else starts + duration
        return TimedFault(
            cluster=cluster, key=key, verb=verb, target=target, peer=peer, starts=starts, ends=ends, is_hidden=is_hidden
        )

    def _action_in(self, cluster: Cluster) -> tuple[str, str, str]:
        if self.verb == "partition":
            return "split", NODES, self.name
        if self.target_type == SERVICE:
            return self.verb, _service_in(cluster, self.name), str(self.rate) if self.verb == LOAD else DELAY
        return self.verb, self.target, ""


def _service_in(cluster: Cluster, name: str) -> str:
    """The variants of a drill have the same Service in different namespaces."""
    services = ClusterObject.objects.filter(cluster=cluster, resource="services", name=name)
    namespace = services.order_by("pk").values_list("namespace", flat=True).first()
    return f"{SERVICE}/{namespace}/{name}" if namespace else f"{SERVICE}/{name}"
