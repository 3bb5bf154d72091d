"""A workload replaces its Pods with equal ones, as after `kubectl rollout restart`."""

from collections.abc import Iterator
from dataclasses import replace

from core.analysis.resilience.faults.fault import Fault
from core.analysis.resilience.measuring.application import RESOURCES, Application, Doubt, Target, label_of
from core.analysis.resilience.results import Experiment, Patch
from core.lib.kube.objects import Obj, key_of
from core.lib.language import noted

RELEASE = "resilience.cluster-viz.dev/release"
SHARED_DISK = noted("The old and new Pods of {workload} share a ReadWriteOnce volume, which works only on one node.")
TWO_SERVERS = noted("A rollout of {workload} can corrupt its data, because two servers open it. Use strategy Recreate.")


def targets(application: Application) -> Iterator[Target]:
    """Yield each workload."""
    for name, workload in application.workloads.items():
        title = noted("{workload} is rolled out", workload=label_of(name))
        target = release(name, workload, title, {})
        surges = workload["spec"].get("strategy", {}).get("rollingUpdate", {}).get("maxSurge", 0) not in (0, "0%")
        if surges and name in application.stores and application.stores[name].paths:
            doubt = Doubt(TWO_SERVERS.format(workload=label_of(name)))
            target = replace(target, doubt=doubt, doubt_if_failed=doubt)
        elif surges or workload["spec"].get("replicas") != 1:
            target = replace(target, doubt=target.doubt or _shared_disk(application, name))
        yield replace(target, rollout=name)


def _shared_disk(application: Application, name: str) -> Doubt | None:
    """On a small cluster, the new Pod often lands beside the old one, and both can then mount the volume."""
    workload = application.workloads[name]
    volumes = workload["spec"]["template"]["spec"].get("volumes") or ()
    sources = (volume["persistentVolumeClaim"] for volume in volumes if "persistentVolumeClaim" in volume)
    claims = (application.claims.get(f"{key_of(workload).namespace}/{each['claimName']}") for each in sources)
    if any(claim and claim["spec"]["accessModes"] == ["ReadWriteOnce"] for claim in claims):
        return Doubt(SHARED_DISK.format(workload=label_of(name)))
    return None


def release(name: str, workload: Obj, title: str, annotations: dict[str, str]) -> Target:
    """Return the target that rolls out a Pod template with these annotations."""
    kind = name.partition("/")[0]
    if not _updates_all_pods(kind, workload["spec"]):
        reason = noted("{workload} does not replace all its Pods when you change it.", workload=label_of(name))
        return Target(name, title, doubt=Doubt(reason))
    metadata = {"annotations": {RELEASE: str(workload["metadata"]["generation"]), **annotations}}
    patch = Patch(RESOURCES[kind], *key_of(workload), {"spec": {"template": {"metadata": metadata}}})
    return Target(name, title, Experiment(patches=(patch,)), stops_pods=True)


def _updates_all_pods(kind: str, spec: Obj) -> bool:
    if kind == "Deployment":
        return not spec.get("paused")
    strategy = spec.get("updateStrategy") or {}
    return strategy.get("type") == "RollingUpdate" and not (strategy.get("rollingUpdate") or {}).get("partition")


FAULT = Fault("rollout", noted("A release is rolled out"), targets)
