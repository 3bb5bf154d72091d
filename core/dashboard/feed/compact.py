"""An object as the picture needs it: a short flat dict. The browser never gets whole objects.

One function a resource, in the table COMPACT; what is not in the table is not drawn. A full Pod is 2 KB and parses in
23 µs; its compact form is 150 bytes.
"""

from collections.abc import Callable
from itertools import chain
from typing import Any

from core.client.leaderelection import NAMESPACE
from core.dashboard.feed.pods import dots_of, queue_of, tone_of
from core.faults import ELECTING
from core.kube.holders import leader_of
from core.kube.nodes import pressures, word_of
from core.kube.objects import Obj, condition, controller_of, is_deleting
from core.kube.pods import held_by
from core.kube.podsummary import summary
from core.kube.quantities import milli, whole
from core.kube.storage import phase_of as volume_phase
from core.kube.times import parse_timestamp
from core.kube.wellknown import NODE_LEASES, SERVICE_NAME

Compact = dict[str, Any]


def pod(obj: Obj) -> Compact:
    """`cpu` (thousandths of a core) and `mem` (bytes) are what it takes of its node now."""
    found, held = summary(obj), held_by(obj)
    status = obj.get("status", {})
    return {
        "node": obj.get("spec", {}).get("nodeName", ""),
        "queue": queue_of(obj),
        "word": found.word,
        "tone": tone_of(found.word),
        "dots": dots_of(obj),
        "ip": status.get("podIP", ""),
        "restarts": found.restarts,
        "cpu": milli(held.get("cpu", 0)),
        "mem": whole(held.get("memory", 0)),
        "owner": owner_of(obj),
    }


def node(obj: Obj) -> Compact:
    """`pressed`: its conditions beside Ready that are true, as MemoryPressure. Its room is in thousandths of a core and
    bytes.
    """
    status = obj.get("status", {})
    ready = condition(obj, "Ready") or {}
    room = status.get("allocatable") or status.get("capacity") or {}
    return {
        "word": word_of(obj),
        "since": seconds(ready.get("lastTransitionTime")),
        "cordoned": bool(obj.get("spec", {}).get("unschedulable")),
        "pressed": pressures(obj),
        "cpu": milli(room.get("cpu", "0")),
        "mem": whole(room.get("memory", "0")),
        "pods": whole(room.get("pods", "0")),
    }


def workload(obj: Obj) -> Compact:
    """Deployments, StatefulSets, ReplicaSets, ReplicationControllers."""
    status = obj.get("status", {})
    return {
        "want": obj.get("spec", {}).get("replicas", 1),
        "have": status.get("replicas", 0),
        "ready": status.get("readyReplicas", 0),
        "updated": status.get("updatedReplicas", 0),
        "owner": owner_of(obj),
    }


def daemonset(obj: Obj) -> Compact:
    """Counts nodes where others count replicas."""
    status = obj.get("status", {})
    return {
        "want": status.get("desiredNumberScheduled", 0),
        "have": status.get("currentNumberScheduled", 0),
        "ready": status.get("numberReady", 0),
        "updated": status.get("updatedNumberScheduled", 0),
        "owner": "",
    }


def job(obj: Obj) -> Compact:
    """What ended well still counts as there: `have` never falls while a Job runs."""
    status = obj.get("status", {})
    done = status.get("succeeded", 0)
    return {
        "want": obj.get("spec", {}).get("completions", 1),
        "have": status.get("active", 0) + done,
        "ready": done,
        "updated": done,
        "owner": owner_of(obj),
    }


def cronjob(obj: Obj) -> Compact:
    """What it wants is said by its schedule; what is there are the jobs it started that still run."""
    active = len(obj.get("status", {}).get("active") or ())
    return {"want": 0, "have": active, "ready": 0, "updated": 0, "owner": "", "schedule": obj["spec"]["schedule"]}


def service(obj: Obj) -> Compact:
    """`ports` as people write them: `80`, `53/UDP`."""
    spec = obj.get("spec", {})
    ports = [
        f"{port['port']}{'' if port.get('protocol', 'TCP') == 'TCP' else '/' + port['protocol']}"
        for port in spec.get("ports") or ()
    ]
    return {"ip": spec.get("clusterIP", ""), "ports": ports, "type": spec.get("type", "ClusterIP")}


def endpointslice(obj: Obj) -> Compact:
    """Which pods are behind its Service, how many endpoints there are, and how many of them get connections."""
    endpoints = obj.get("endpoints") or ()
    labels = obj["metadata"].get("labels") or {}
    ready = sum(1 for entry in endpoints if (entry.get("conditions") or {}).get("ready") is not False)
    targets = [entry.get("targetRef") or {} for entry in endpoints]
    pods = [target["name"] for target in targets if target.get("kind") == "Pod"]
    return {"service": labels.get(SERVICE_NAME, ""), "ready": ready, "total": len(endpoints), "pods": pods}


def lease(obj: Obj) -> Compact | None:
    """Those by which kubelets say that they live, and by which one of two processes leads; others are not drawn."""
    meta = obj["metadata"]
    if meta.get("namespace") == NODE_LEASES:
        return {"renewed": seconds(obj.get("spec", {}).get("renewTime"))}
    kind = ELECTED.get(f"{meta.get('namespace')}/{meta['name']}")
    return {"leader": leader_of(kind, obj)} if kind else None


def claim(obj: Obj) -> Compact:
    """`volume`: the one it is bound to; `size` what it has, or else asks for."""
    has = (obj.get("status") or {}).get("capacity") or obj["spec"]["resources"]["requests"]
    return {"phase": volume_phase(obj), "size": has["storage"], "volume": obj["spec"].get("volumeName", "")}


def persistent_volume(obj: Obj) -> Compact:
    """What of it is seen when no claim has it."""
    return {"phase": volume_phase(obj), "size": obj["spec"]["capacity"]["storage"]}


def attachment(obj: Obj) -> Compact:
    """Which machine has a volume; `going`: it is being detached."""
    spec = obj["spec"]
    return {
        "volume": spec["source"].get("persistentVolumeName", ""),
        "node": spec["nodeName"],
        "attached": bool((obj.get("status") or {}).get("attached")),
        "going": is_deleting(obj),
    }


ELECTED = {f"{NAMESPACE}/kube-{kind}": kind for kind in sorted(ELECTING)}


COMPACT: dict[str, Callable[[Obj], Compact | None]] = {
    "pods": pod,
    "nodes": node,
    "deployments.apps": workload,
    "statefulsets.apps": workload,
    "replicasets.apps": workload,
    "replicationcontrollers": workload,
    "daemonsets.apps": daemonset,
    "jobs.batch": job,
    "cronjobs.batch": cronjob,
    "persistentvolumeclaims": claim,
    "persistentvolumes": persistent_volume,
    "volumeattachments.storage.k8s.io": attachment,
    "services": service,
    "endpointslices.discovery.k8s.io": endpointslice,
    "leases.coordination.k8s.io": lease,
}


def compact(resource: str, obj: Obj) -> Compact | None:
    """The compact form; None for what the picture does not show."""
    function = COMPACT.get(resource)
    return function(obj) if function else None


def seconds(text: str | None) -> float | None:
    """Of virtual time since the Unix epoch; None for a moment that has not come."""
    return parse_timestamp(text) if text else None


def owner_of(obj: Obj) -> str:
    """`Kind/name` of the controller that owns the object."""
    owner = controller_of(obj)
    return f"{owner['kind']}/{owner['name']}" if owner else ""


def columns(rows: dict[str, Compact]) -> dict[str, list[Any]]:
    """Rows as columns, which a browser parses five times faster: {"key": [...], "node": [...], …}."""
    names = dict.fromkeys(chain.from_iterable(rows.values()))
    return {"key": list(rows), **{name: [row.get(name) for row in rows.values()] for name in names}}
