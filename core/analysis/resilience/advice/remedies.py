"""The table of remedies. Each changes a copy of the application in place, and does nothing where it does not fit."""

from collections.abc import Callable
from typing import Any, NamedTuple

from core.analysis.resilience.advice.workloads import Workload
from core.lib.kube.objects import Obj, clone
from core.lib.kube.taints import NOT_READY, UNREACHABLE, tolerates
from core.lib.kube.wellknown import HOSTNAME, ZONE
from core.lib.language import noted

REPLICAS = 3
SLEEP_SECONDS = 5
TOLERATION_SECONDS = 30


class Remedy(NamedTuple):
    """`faults` are those that it can help with; any other improvement is chance. `caveat` is what no trial can check."""

    title: str
    faults: tuple[str, ...]
    apply: Callable[[Workload], None]
    caveat: str = ""


def _add_replicas(workload: Workload) -> None:
    is_singleton = workload.replicas == 1 and _is_recreated(workload)
    if not workload.is_deployment or not workload.is_stateless() or is_singleton or workload.replicas >= REPLICAS:
        return
    autoscaler = workload.autoscaler()
    if autoscaler is None:
        workload.spec["replicas"] = REPLICAS
    elif autoscaler["spec"]["maxReplicas"] > workload.replicas:
        autoscaler["spec"]["minReplicas"] = min(REPLICAS, autoscaler["spec"]["maxReplicas"])


def _spread(workload: Workload) -> None:
    """A preference, because a requirement leaves Pods pending on a cluster without zones."""
    pod = workload.pod_spec
    if workload.replicas > 1 and not pod.get("topologySpreadConstraints") and not workload.has_exclusive_volume():
        pod["topologySpreadConstraints"] = [
            {
                "maxSkew": 1,
                "topologyKey": key,
                "whenUnsatisfiable": "ScheduleAnyway",
                "labelSelector": clone(workload.spec["selector"]),
            }
            for key in (ZONE, HOSTNAME)
        ]


def _add_readiness_probe(workload: Workload) -> None:
    for container, port in workload.servers():
        if workload.is_stateless() and not container.get("readinessProbe"):
            container["readinessProbe"] = {"tcpSocket": {"port": port}, "periodSeconds": 2}


def _add_pre_stop(workload: Workload) -> None:
    if not workload.is_stateless():
        return
    for container, _ in workload.servers():
        if _child(container, "lifecycle", {}).get("preStop"):
            continue
        container["lifecycle"]["preStop"] = {"sleep": {"seconds": SLEEP_SECONDS}}
        grace = workload.pod_spec.get("terminationGracePeriodSeconds")
        if grace is not None and grace < 2 * SLEEP_SECONDS:  # the hook counts against it
            workload.pod_spec["terminationGracePeriodSeconds"] = grace + SLEEP_SECONDS


def _surge(workload: Workload) -> None:
    if not workload.is_deployment or not workload.is_stateless():
        return
    strategy = workload.spec.get("strategy") or {}
    rolling = strategy.get("rollingUpdate") or {}
    if _is_recreated(workload):
        strategy["type"] = "RollingUpdate"
    elif rolling.get("maxUnavailable") not in (None, 0, "0%", "25%"):
        rolling["maxUnavailable"] = 0
        if rolling.get("maxSurge") in (0, "0%"):
            rolling["maxSurge"] = 1


def _add_budget(workload: Workload) -> None:
    names = {budget["metadata"]["name"] for budget in workload.neighbors("PodDisruptionBudget")}
    if workload.replicas < 2 or workload.budgets() or workload.name in names:
        return
    metadata = {key: value for key, value in workload.obj["metadata"].items() if key in ("name", "namespace")}
    spec = {"maxUnavailable": 1, "selector": clone(workload.spec["selector"])}
    workload.objects.append(
        {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": metadata, "spec": spec}
    )


def _loosen_budget(workload: Workload) -> None:
    """Of two members of a database, neither is a majority."""
    spare = workload.replicas - 1
    if spare < (1 if workload.is_stateless() else 2):
        return
    for budget in workload.budgets():
        spec = budget["spec"]
        least = spec.get("minAvailable") or 0
        if isinstance(least, str):
            least = int(least.removesuffix("%")) * workload.replicas / 100
        if spec.get("maxUnavailable") in (0, "0%"):
            spec["maxUnavailable"] = 1
        elif least > spare:
            spec["minAvailable"] = spare


def _shorten_tolerations(workload: Workload) -> None:
    """A volume stays attached to a lost node, and a StatefulSet waits until the old Pod is known to be gone."""
    if not workload.is_deployment or workload.replicas > 1 or workload.has_exclusive_volume():
        return
    tolerations = _child(workload.pod_spec, "tolerations", [])
    for key in (NOT_READY, UNREACHABLE):
        taint = {"key": key, "effect": "NoExecute"}
        if not any(tolerates(toleration, taint) for toleration in tolerations):
            tolerations.append(taint | {"operator": "Exists", "tolerationSeconds": TOLERATION_SECONDS})


def _is_recreated(workload: Workload) -> bool:
    return (workload.spec.get("strategy") or {}).get("type") == "Recreate"


def _child(obj: Obj, field: str, empty: Any) -> Any:
    """Like `setdefault`, but also replace null."""
    obj[field] = obj.get(field) or empty
    return obj[field]


REMEDIES = {
    "replicas": Remedy(
        noted("Run more replicas."),
        ("crash", "node", "zone", "drain", "spike"),
        _add_replicas,
        noted("Replicas work only if the Pods keep no data or sessions of their own."),
    ),
    "spread": Remedy(noted("Spread the Pods over zones and nodes."), ("node", "zone", "drain"), _spread),
    "readiness-probe": Remedy(
        noted("Add a readiness probe."),
        ("drain", "rollout", "bad-release"),
        _add_readiness_probe,
        noted("This probe checks only the port. Use a health endpoint if you have one."),
    ),
    "pre-stop": Remedy(
        noted("Delay the shutdown with a preStop hook."),
        ("drain", "rollout"),
        _add_pre_stop,
        noted("The sleep action needs Kubernetes 1.30 or later."),
    ),
    "strategy": Remedy(
        noted("Start new Pods before the old ones stop."),
        ("rollout", "bad-release"),
        _surge,
        noted("Two versions must be able to run at the same time."),
    ),
    "add-budget": Remedy(noted("Add a PodDisruptionBudget."), ("drain",), _add_budget),
    "loosen-budget": Remedy(noted("Let the PodDisruptionBudget allow one eviction."), ("drain",), _loosen_budget),
    "tolerations": Remedy(
        noted("Replace the Pod of a lost node sooner."),
        ("node", "zone"),
        _shorten_tolerations,
        noted("A short network failure then also evicts the Pod, which loses its local data."),
    ),
}

COMBINATIONS = (
    ("replicas", "readiness-probe", "pre-stop", "strategy", "loosen-budget", "tolerations"),
    ("readiness-probe", "pre-stop", "strategy"),
    ("loosen-budget",),
    ("replicas",),
    ("tolerations",),
    ("loosen-budget", "readiness-probe", "pre-stop"),
    ("add-budget", "readiness-probe", "pre-stop"),
    ("spread",),
    ("readiness-probe", "pre-stop"),
    ("readiness-probe",),
    ("strategy",),
)
"""The most promising come first, because a large application gets only a few trials.

A hook is never tried without a probe: that works only for a server that starts as fast as a simulated one.
"""
