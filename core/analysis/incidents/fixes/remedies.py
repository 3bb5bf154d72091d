"""The table of remedies. Each changes a copy of the application in place, and does nothing where it does not fit."""

from collections.abc import Callable
from typing import Any, NamedTuple

from core.analysis.references.workloads import Workload
from core.lib.kube.objects import Obj, clone
from core.lib.kube.wellknown import HOSTNAME, ZONE
from core.lib.language import noted

REPLICAS = 3
SLEEP_SECONDS = 5


class Remedy(NamedTuple):
    """It can help with `faults`. `caveat` is what no trial can check, or why it `worsens` some faults."""

    title: str
    faults: tuple[str, ...]
    apply: Callable[[Workload], None]
    caveat: str = ""
    worsens: tuple[str, ...] = ()


def _add_replicas(workload: Workload) -> None:
    if not workload.is_deployment or not workload.is_stateless() or workload.replicas >= REPLICAS:
        return
    autoscaler = workload.autoscaler()
    if autoscaler is None:
        workload.spec["replicas"] = REPLICAS
    elif autoscaler["spec"]["maxReplicas"] > workload.replicas:
        can_still_scale = autoscaler["spec"]["maxReplicas"] > REPLICAS
        autoscaler["spec"]["minReplicas"] = REPLICAS if can_still_scale else REPLICAS - 1


def _spread(workload: Workload) -> None:
    """A preference, because a requirement leaves Pods pending on a cluster without zones."""
    pod = workload.pod_spec
    if workload.replicas < 2:
        return
    constraints = _child(pod, "topologySpreadConstraints", [])
    for key in (ZONE, HOSTNAME):
        if all(each["topologyKey"] != key for each in constraints):
            rule = {"maxSkew": 1, "topologyKey": key, "whenUnsatisfiable": "ScheduleAnyway"}
            constraints.append(rule | {"labelSelector": clone(workload.spec["selector"])})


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
    if workload.is_recreated:
        strategy["type"] = "RollingUpdate"
    elif rolling and workload.max_unavailable > 1:
        rolling["maxUnavailable"] = 1  # with 0, anti-affinity or a quota could block the rollout
    elif rolling and workload.max_unavailable:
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


def _allow_one_eviction(workload: Workload) -> None:
    """Of two members of a database, neither is a majority."""
    if workload.replicas < (3 if workload.has_data() else 2) or len(workload.under_same_budget()) != 1:
        return
    spec = workload.budgets()[0]["spec"]
    if spec.get("minAvailable") is None:
        spec["maxUnavailable"] = 1
    else:
        spec["minAvailable"] = workload.replicas - 1


def _stop_first(workload: Workload) -> None:
    if workload.is_deployment and workload.spare and not workload.max_unavailable:
        _child(_child(workload.spec, "strategy", {}), "rollingUpdate", {})["maxUnavailable"] = 1


def _recreate(workload: Workload) -> None:
    """A patch deletes nothing, and `Recreate` is invalid beside `rollingUpdate`."""
    if not workload.is_deployment or not workload.is_single or not workload.exclusive_volumes():
        return
    strategy = _child(workload.spec, "strategy", {})
    if strategy.get("rollingUpdate"):
        strategy["rollingUpdate"].update(maxUnavailable=1, maxSurge=0)
    else:
        strategy["type"] = "Recreate"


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
    "spread": Remedy(
        noted("Spread the Pods over zones and nodes."),
        ("node", "zone", "drain"),
        _spread,
        noted("Pods whose volumes exist already stay in the zones of those volumes."),
    ),
    "readiness-probe": Remedy(
        noted("Add a readiness probe."),
        ("drain", "drain-all", "rollout", "bad-release"),
        _add_readiness_probe,
        noted("This probe checks only the port. Use a health endpoint if you have one."),
    ),
    "pre-stop": Remedy(
        noted("Delay the shutdown with a preStop hook."),
        ("drain", "drain-all", "rollout"),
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
    "loosen-budget": Remedy(noted("Let the PodDisruptionBudget allow one eviction."), ("drain",), _allow_one_eviction),
    "tighten-budget": Remedy(noted("Let the PodDisruptionBudget allow one eviction."), ("drain",), _allow_one_eviction),
    "stop-first": Remedy(noted("Let a rollout stop one old Pod first."), ("rollout",), _stop_first),
    "recreate": Remedy(
        noted("Stop the old Pod before the new one starts."),
        ("rollout",),
        _recreate,
        noted("Each rollout then causes a short outage. After a defective release, it lasts until you roll back."),
        worsens=("rollout", "bad-release"),
    ),
}
