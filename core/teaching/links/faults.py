"""Writes the steps that inject a cluster's active faults again."""

import re
from collections.abc import Iterator

from core.kubernetes.scheduler.placement import placement_key
from core.lib.kube.manifests import manifest_of
from core.lib.kube.objects import Obj, is_deleting, key_of, labels_of
from core.lib.kube.pods import node_of
from core.models import DROP, NO_PREVOTE, TAKEN_OVER, Fault
from core.teaching.drills.saving.capture import STOPS_API, fault_commands
from core.teaching.links.timeline import Step
from core.teaching.scripts.virtual_cluster import VirtualCluster

POD = re.compile(r"(?<= pod/)([^/\s]+/[^/\s]+)")
COMMANDS = {
    TAKEN_OVER: "take-over {target}",
    DROP: "drop {target} {peer}",
    NO_PREVOTE: "prevote {target} off",
    "nospace": "fill {target}",
}
"""The faults that a drill does not have."""


def fault_steps(cluster: VirtualCluster) -> Iterator[Step]:
    """Yield a step for each fault that has a verb."""
    faults = [(each.inject, each.since) for each in fault_commands(cluster)]
    for fault in Fault.open(cluster.cluster.pk).filter(kind__in=COMMANDS):
        faults.append((COMMANDS[fault.kind].format(target=fault.target, peer=fault.peer).strip(), fault.since))
    pods = {str(key_of(pod)): pod for pod in cluster.all("pods") if not is_deleting(pod)}
    for line, since in faults:
        yield Step(since, tuple(_with_pod_names(line, pods)), stops_api=bool(STOPS_API.match(line)))


def _with_pod_names(line: str, pods: dict[str, Obj]) -> Iterator[str]:
    """A generated name differs in the new cluster, so a variable gets the name of the corresponding Pod."""
    generated = [key for key in POD.findall(line) if key in pods and placement_key(pods[key]) != key]
    for number, key in enumerate(generated, 1):
        pod = pods[key]
        namespace, labels = key_of(pod).namespace, labels_of(manifest_of({"apiVersion": "v1", "kind": "Pod", **pod}))
        alike = sorted(name for name, each in pods.items() if _is_alike(each, pod, labels))
        selector = ",".join(f"{name}={value}" for name, value in labels.items() if not name.endswith("revision-hash"))
        query = f"-n {namespace} -l '{selector}' --field-selector spec.nodeName={node_of(pod)}"
        yield f"pod{number}=$(kubectl get pods {query} -o jsonpath='{{.items[{alike.index(key)}].metadata.name}}')"
        line = line.replace(f"pod/{key}", f"pod/{namespace}/$pod{number}")
    yield line


def _is_alike(other: Obj, pod: Obj, labels: dict[str, str]) -> bool:
    is_nearby = key_of(other).namespace == key_of(pod).namespace and node_of(other) == node_of(pod)
    return is_nearby and labels.items() <= labels_of(other).items()
