"""The describers of Deployments, ReplicaSets, StatefulSets and DaemonSets."""

from collections import Counter

from core.kubernetes.apiserver.tables.columns import NONE, at, labels_text, selector_text
from core.lib.apimachinery.templates.govalues import go_text
from core.lib.kube.objects import Obj, annotations_of, key_of, labels_of
from core.lib.kube.pods import phase_of
from core.lib.kube.storage import class_of
from core.terminal.kubectl.describers.common import (
    Context,
    Lines,
    annotations,
    conditions,
    controlled_by,
    identity,
    labels,
    metadata,
    optional,
    time_text,
)
from core.terminal.kubectl.describers.pods import describe_template
from core.terminal.kubectl.object_actions import without_hash

PHASES = {"Running": "Running", "Pending": "Waiting", "Succeeded": "Succeeded", "Failed": "Failed"}
COUNTS = {"updated": "updatedReplicas", "total": "replicas", "available": "availableReplicas"}
NODE_COUNTS = {
    "Desired Number of Nodes Scheduled": "desiredNumberScheduled",
    "Current Number of Nodes Scheduled": "currentNumberScheduled",
    "Number of Nodes Scheduled with Up-to-date Pods": "updatedNumberScheduled",
    "Number of Nodes Scheduled with Available Pods": "numberAvailable",
    "Number of Nodes Misscheduled": "numberMisscheduled",
}


def describe_deployment(context: Context, obj: Obj) -> Lines:
    """Describe a Deployment and list its ReplicaSets."""
    spec, status = obj["spec"], obj.get("status") or {}
    yield from identity(obj)
    yield f"CreationTimestamp:\t{time_text(obj['metadata']['creationTimestamp'])}"
    yield from metadata(obj)
    yield f"Selector:\t{selector_text(spec['selector'])}"
    fields = COUNTS | {"unavailable": "unavailableReplicas"}
    counts = [f"{status.get(field, 0)} {title}" for title, field in fields.items()]
    yield f"Replicas:\t{spec['replicas']} desired | {' | '.join(counts)}"
    yield f"StrategyType:\t{spec['strategy']['type']}"
    yield f"MinReadySeconds:\t{spec.get('minReadySeconds', 0)}"
    if rolling := spec["strategy"].get("rollingUpdate"):
        yield f"RollingUpdateStrategy:\t{rolling['maxUnavailable']} max unavailable, {rolling['maxSurge']} max surge"
    yield from describe_template(spec["template"])
    yield from conditions(obj)
    sets = sorted(context.owned("replicasets.apps", obj), key=lambda each: each["metadata"]["creationTimestamp"])
    new = [each for each in sets if without_hash(each["spec"]["template"]) == spec["template"]][:1]
    yield f"OldReplicaSets:\t{replica_sets_text([each for each in sets if each not in new])}"
    yield f"NewReplicaSet:\t{replica_sets_text(new)}"
    yield from context.events(obj)


def replica_sets_text(sets: list[Obj]) -> str:
    """Return the names of ReplicaSets, each with its number of Pods."""
    counts = ((each, at(each, "status", "replicas", default=0), each["spec"]["replicas"]) for each in sets)
    return ", ".join(f"{key_of(each).name} ({has}/{desired} replicas created)" for each, has, desired in counts) or NONE


def describe_replica_set(context: Context, obj: Obj) -> Lines:
    """Describe a ReplicaSet."""
    yield from identity(obj)
    yield f"Selector:\t{selector_text(obj['spec']['selector'])}"
    yield from metadata(obj)
    yield from controlled_by(obj)
    yield f"Replicas:\t{at(obj, 'status', 'replicas', default=0)} current / {obj['spec']['replicas']} desired"
    yield pods_status(context, obj)
    yield from describe_template(obj["spec"]["template"])
    yield from conditions(obj)
    yield from context.events(obj)


def pods_status(context: Context, obj: Obj) -> str:
    """Return the line that counts a workload's Pods by phase."""
    phases = Counter(map(phase_of, context.owned("pods", obj)))
    return f"Pods Status:\t{' / '.join(f'{phases[phase]} {title}' for phase, title in PHASES.items())}"


def describe_stateful_set(context: Context, obj: Obj) -> Lines:
    """Describe a StatefulSet and its claim templates."""
    spec = obj["spec"]
    yield from identity(obj)
    yield f"CreationTimestamp:\t{time_text(obj['metadata']['creationTimestamp'])}"
    yield f"Selector:\t{selector_text(spec['selector'])}"
    yield from metadata(obj)
    yield f"Replicas:\t{spec['replicas']} desired | {at(obj, 'status', 'replicas', default=0)} total"
    yield f"Update Strategy:\t{spec['updateStrategy']['type']}"
    yield from optional("  Partition", at(spec, "updateStrategy", "rollingUpdate", "partition"))
    yield from optional("  MaxUnavailable", at(spec, "updateStrategy", "rollingUpdate", "maxUnavailable"))
    yield pods_status(context, obj)
    yield from describe_template(spec["template"])
    yield "Volume Claims:" if spec.get("volumeClaimTemplates") else f"Volume Claims:\t{NONE}"
    for claim in spec.get("volumeClaimTemplates") or ():
        yield f"  Name:\t{claim['metadata']['name']}"
        yield f"  StorageClass:\t{class_of(claim)}"
        yield from labels(labels_of(claim), "  Labels")
        yield from annotations(annotations_of(claim), "  Annotations")
        yield f"  Capacity:\t{at(claim, 'spec', 'resources', 'requests', 'storage', default='<default>')}"
        yield f"  Access Modes:\t{go_text(claim['spec'].get('accessModes', []))}"
    yield from context.events(obj)


def describe_daemon_set(context: Context, obj: Obj) -> Lines:
    """Describe a DaemonSet."""
    template = obj["spec"]["template"]
    yield f"Name:\t{key_of(obj).name}"
    yield f"Selector:\t{selector_text(obj['spec']['selector'])}"
    yield f"Node-Selector:\t{labels_text(template['spec'].get('nodeSelector'))}"
    yield from metadata(obj)
    yield from (f"{title}: {at(obj, 'status', field, default=0)}" for title, field in NODE_COUNTS.items())
    yield pods_status(context, obj)
    yield from describe_template(template)
    yield from context.events(obj)
