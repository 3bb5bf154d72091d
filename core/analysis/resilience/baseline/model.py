"""A running application, from which the run of each fault starts."""

from dataclasses import dataclass, field

from core.analysis.resilience.manifests.model import Document
from core.analysis.resilience.masks import Redactor
from core.analysis.resilience.results import Assumption, Incident
from core.lib.kube.objects import Obj
from core.simulator.engine.lifecycle.checkpoint import Checkpoint


@dataclass(frozen=True, slots=True)
class Baseline:
    """A settled cluster, in which users already send requests to `services`.

    services   `namespace/name` of each Service whose users get no errors
    workloads  `Kind/namespace/name` of each workload that keeps running, including Pods without a controller
    objects    those workloads, and the application's Services, PodDisruptionBudgets, autoscalers and claims
    problems   the invalid objects, and where the manifests contradict each other
    nodes      the number of worker nodes, which can exceed the option
    rates      the requests per second of the Services that had no users of their own
    calls      the Services that a workload's stand-in is assumed to call, by workload; the calls can form a cycle
    internal   the Services that need no users, because they are no entry points, such as databases and metrics
    """

    checkpoint: Checkpoint
    services: tuple[str, ...] = ()
    workloads: tuple[str, ...] = ()
    objects: tuple[Obj, ...] = ()
    assumptions: tuple[Assumption, ...] = ()
    untested: tuple[Assumption, ...] = ()
    problems: tuple[Assumption, ...] = ()
    start_incident: Incident | None = None
    chaos: tuple[Document, ...] = ()
    nodes: int = 0
    zones: int = 0
    redact: Redactor = field(default_factory=Redactor)
    rates: dict[str, int] = field(default_factory=dict)
    packed: tuple[str, ...] = ()  # the workloads that `worst_placement` has moved
    packed_targets: tuple[str, ...] = ()  # each `node/NAME` and `zone/NAME` whose loss now costs more replicas
    calls: dict[str, tuple[str, ...]] = field(default_factory=dict)
    internal: frozenset[str] = frozenset()
