"""What a run without a fault has shown about the application, and the targets that faults choose in it."""

from collections.abc import Collection
from dataclasses import dataclass, field
from typing import NamedTuple

from core.analysis.references.stores import Store
from core.analysis.resilience.results import Experiment
from core.kubernetes.controllers.workloads.ordinals import POD_NAME_LABEL
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import workload_of

RESOURCES = {
    "Deployment": "deployments.apps",
    "StatefulSet": "statefulsets.apps",
    "DaemonSet": "daemonsets.apps",
    "ReplicaSet": "replicasets.apps",
    "ReplicationController": "replicationcontrollers",
    "Pod": "pods",
}
"""The kinds of workload that are meant to keep running."""


class Doubt(NamedTuple):
    """Why a run without failures would prove nothing, and the images whose descriptions would change that."""

    reason: str
    images: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Target:
    """One way to inject a fault. Without an experiment, it is not run, and `doubt` explains why.

    min_s, max_s   the run lasts at least `min_s`, and ends at `max_s` unless Pods are still being replaced
    doubt          turns "survived" into "not judged";  doubt_if_failed  does the same to "failed"
    ignored        the Service that the fault itself breaks, so that only its callers are judged
    lost_s         for how long that Service is unreachable for assumed calls; this needs no experiment
    rollout        the workload whose rollout has to finish;  drain  the node that has to become empty
    stops_pods     the fault has missed its target if no Pod changes
    defect         it has also missed unless a Pod with this annotation and value starts
    """

    name: str
    title: str
    experiment: Experiment | None = None
    min_s: int = 0
    max_s: int = 300
    doubt: Doubt | None = None
    doubt_if_failed: Doubt | None = None
    ignored: str = ""
    rollout: str = ""
    drain: str = ""
    stops_pods: bool = False
    defect: tuple[str, str] | None = None
    lost_s: int = 0
    delay_s: int = 0  # for how long the fault delays packets


@dataclass(frozen=True, slots=True)
class Application:
    """Workloads are named `Kind/namespace/name`, and Services and Pods `namespace/name`.

    pods        all running Pods of the cluster;  busy_pods  those that get requests
    rates       the users' requests per second, by Service;  loads  the part that comes from `load` faults
    generators  the workloads that only send load, whose requests count as those of users
    called      the Services that the application's Pods call
    watched     the Services and workloads whose failure the users' requests might not show, by `Kind/namespace/name`
    listening   the workloads whose Pods listen on a port
    stand_ins   the images whose program is not simulated, by workload;  unknown_callers  those that may make calls
    api_clients the unknown images that have permissions in the Kubernetes API
    unhealthy   what fails even without a fault, by `Kind/namespace/name`
    backends    the workloads behind each Service
    calls       the Services that each workload calls;  assumed  those with a call that is not simulated
    unrelated   the workloads and Services that no row counts: idle ones, and those outside `Options.services`
    host_paths  the stores whose data stays behind when a Pod moves to another node
    delegating  the workloads that may ask the API server to authorize their clients, which no simulated program does
    """

    workloads: dict[str, Obj]
    services: dict[str, Obj]
    pods: list[Obj]
    nodes: list[Obj]
    claims: dict[str, Obj]
    etcd_majority: list[str]
    is_kubeadm: bool
    busy_pods: set[str]
    rates: dict[str, float]
    loads: dict[str, str]
    generators: set[str]
    called: set[str]
    watched: dict[str, Obj]
    listening: set[str]
    stand_ins: dict[str, tuple[str, ...]]
    unknown_callers: tuple[str, ...]
    api_clients: tuple[str, ...]
    unhealthy: tuple[str, ...]
    backends: dict[str, set[str]] = field(default_factory=dict)
    calls: dict[str, set[str]] = field(default_factory=dict)
    assumed: set[str] = field(default_factory=set)
    unrelated: set[str] = field(default_factory=set)
    stores: dict[str, Store] = field(default_factory=dict)
    delegating: set[str] = field(default_factory=set)
    host_paths: set[str] = field(default_factory=set)

    @property
    def own_pods(self) -> list[Obj]:
        """The Pods of the application's workloads."""
        return [pod for pod in self.pods if workload_of(pod) in self.workloads]

    def services_of(self, workload: str) -> set[str]:
        """Return the Services that select a workload's Pods."""
        return {name for name, workloads in self.backends.items() if workload in workloads}

    def entries_to(self, service: str) -> list[str]:
        """Return the other Services whose users need this one."""
        return [name for name in sorted(self.rates) if name != service and service in self.reached_from(name)]

    def reached_from(self, *entries: str) -> set[str]:
        """Return these Services, and all that they call directly or indirectly."""
        workloads = (each for name in entries for each in self.backends.get(name, ()))
        added = {name for each in workloads for name in self.calls.get(each, ())}.difference(entries)
        return self.reached_from(*entries, *added) if added else set(entries)


def name_of(obj: Obj) -> str:
    """Return `namespace/name`."""
    return str(key_of(obj))


def label_of(name: str) -> str:
    """Return `Deployment web` for `Deployment/default/web`."""
    kind, _, key = name.partition("/")
    return f"{kind} {key.removeprefix('default/')}"


def background_services(services: dict[str, Obj], calls: Collection[Collection[str]]) -> set[str]:
    """Return the Services for metrics or for one of several members, unless a workload's `calls` depend on just that one."""
    specs = {name: each["spec"] for name, each in services.items()}
    ports = {name: spec.get("ports") or [{}] for name, spec in specs.items() if spec["type"] == "ClusterIP"}
    metrics = {name for name in ports if all("metrics" in port.get("name", "") for port in ports[name])}
    members = {name for name, spec in specs.items() if POD_NAME_LABEL in spec.get("selector", ())}
    needed = (each for each in (*calls, members) if len(members.intersection(each)) == 1)
    return metrics.difference(*calls) | members.difference(*needed)
