"""An object as the picture needs it: a short flat dict. The browser never gets whole objects.

One function a resource, in the table COMPACT; of the others, only custom resources are drawn. A full Pod is 2 KB
and parses in 23 µs; its compact form is 200 bytes. `warn_at` is explained in `core.analysis.incidents.deadlines`.
"""

import re
from collections.abc import Callable, Iterable
from contextlib import suppress
from itertools import chain
from typing import Any

from core.analysis.incidents.deadlines import (
    NOW,
    created,
    is_short,
    link_deadline,
    node_deadline,
    pod_deadline,
    reported_counts,
    shortage_deadline,
)
from core.analysis.readmodel.pod_states import dots_of, queue_of, tone_of
from core.analysis.references.names import routes_of, used_by
from core.kubernetes.client.leaderelection import NAMESPACE
from core.kubernetes.controllers.cluster.rootca import NAME as ROOT_CA
from core.kubernetes.controllers.workloads.history import HASH_LABEL, revision_data
from core.lib.kube import unreadable
from core.lib.kube.definitions import VERSION
from core.lib.kube.go.duration import parse_duration
from core.lib.kube.holders import leader_of
from core.lib.kube.ingresses import INGRESSES
from core.lib.kube.names import template_hash
from core.lib.kube.node_pools import NODE_POOLS, POOL_LABEL
from core.lib.kube.nodes import pressures, word_of
from core.lib.kube.objects import Obj, annotations_of, condition, controller_of, is_deleting, is_true, labels_of
from core.lib.kube.pods import address_count, held_by, is_finished, pod_cidr
from core.lib.kube.podsummary import summary
from core.lib.kube.quantities import milli, whole
from core.lib.kube.services import needed_ports, offered_ports, routed_endpoints, target_pod
from core.lib.kube.storage import phase_of as volume_phase
from core.lib.kube.taints import taints_of
from core.lib.kube.times import parse_timestamp
from core.lib.kube.unknown_images import UNKNOWN_IMAGE
from core.lib.kube.wellknown import NODE_LEASES, REVISION, SERVICE_NAME, ZONE
from core.simulator.faults import ELECTING
from core.web.dashboard.feed.custom import custom_object, custom_owner, is_custom, is_custom_kind, node_pool
from core.web.dashboard.feed.placeholders import placeholder

Compact = dict[str, Any]
BACK_OFF = re.compile(r"back-off ((?:\d{1,2}m)?\d{1,2}s) ", re.ASCII)


def pod(obj: Obj) -> Compact:
    """`cpu` (thousandths of a core) and `mem` (bytes) are what it takes of its node now."""
    found, held = summary(obj), held_by(obj)
    status = obj.get("status", {})
    owner = owner_of(obj)
    optional = {
        "stand_in": is_true(obj, UNKNOWN_IMAGE),
        "tolerations": queue_of(obj) == "unschedulable" and obj["spec"].get("tolerations"),
        "finished": is_finished(obj),
        "host_network": obj.get("spec", {}).get("hostNetwork"),
        "backoff": found.word.endswith("CrashLoopBackOff") and restart_wait(status),
        "revision": owner.startswith(("StatefulSet/", "DaemonSet/")) and labels_of(obj).get(HASH_LABEL),
    }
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
        "owner": owner,
        "created": int(created(obj)),
        "uses": used_by(obj),
        "warn_at": pod_deadline(obj, found),
        **{name: value for name, value in optional.items() if value},
    }


def restart_wait(status: Obj) -> dict[str, float] | None:
    """Return when a container's back-off starts and ends, as the Pod's status reports it."""
    for container in chain(status.get("initContainerStatuses") or (), status.get("containerStatuses") or ()):
        waiting = (container.get("state") or {}).get("waiting") or {}
        ended = (container.get("lastState") or {}).get("terminated") or {}
        if (delay := BACK_OFF.match(waiting.get("message", ""))) and (start := seconds(ended.get("finishedAt"))):
            return {"start": start, "due": start + parse_duration(delay[1])}
    return None


def node(obj: Obj) -> Compact:
    """`pressed`: its conditions beside Ready that are true, as MemoryPressure. Its room is in thousandths of a core and
    bytes. It has a `version` only if its kubelet differs from that of a new cluster.
    """
    status = obj.get("status", {})
    ready = condition(obj, "Ready") or {}
    room = status.get("allocatable") or status.get("capacity") or {}
    zone = labels_of(obj).get(ZONE)
    version = status.get("nodeInfo", {}).get("kubeletVersion") or VERSION
    return {
        "word": word_of(obj),
        "since": seconds(ready.get("lastTransitionTime")),
        "reported": seconds(ready.get("lastHeartbeatTime")),
        "cordoned": bool(obj.get("spec", {}).get("unschedulable")),
        "pressed": pressures(obj),
        "cpu": milli(room.get("cpu", "0")),
        "mem": whole(room.get("memory", "0")),
        "pods": whole(room.get("pods", "0")),
        "warn_at": node_deadline(obj),
        **({"taints": taints} if (taints := taints_of(obj)) else {}),
        **({"zone": zone} if zone else {}),
        **({"pool": pool} if (pool := labels_of(obj).get(POOL_LABEL)) else {}),
        **({"addresses": address_count(cidr)} if (cidr := pod_cidr(obj)) else {}),
        **({"version": version} if version != VERSION else {}),
    }


def workload(obj: Obj) -> Compact:
    """Deployments, StatefulSets, ReplicaSets, ReplicationControllers."""
    spec, status = obj.get("spec", {}), obj.get("status", {})
    want, ready, updated = spec.get("replicas", 1), status.get("readyReplicas", 0), status.get("updatedReplicas", 0)
    revision = status.get("updateRevision") or annotations_of(obj).get(REVISION, "")[:10]
    return {
        "want": want,
        "have": status.get("replicas", 0),
        "ready": ready,
        "updated": updated,
        "owner": owner_of(obj),
        "warn_at": reported_deadline(obj),
        **({"revision": revision} if revision else {}),
    }


def reported_deadline(obj: Obj) -> float | None:
    """A row repeats its object's status. The diagram's marks come from the incident report, which counts the Pods."""
    reported = reported_counts(obj)
    return shortage_deadline(obj, has_pods=reported.existing > 0) if is_short(obj, reported) else None


def replicaset(obj: Obj) -> Compact:
    """`revision` is that of its Deployment, if it has one."""
    return workload(obj) | {"created": int(created(obj)), "revision": annotations_of(obj).get(REVISION, "")[:10]}


def daemonset(obj: Obj) -> Compact:
    """Counts nodes where others count replicas."""
    status = obj.get("status", {})
    want, ready = status.get("desiredNumberScheduled", 0), status.get("numberReady", 0)
    have, updated = status.get("currentNumberScheduled", 0), status.get("updatedNumberScheduled", 0)
    return {
        "want": want,
        "have": have,
        "ready": ready,
        "updated": updated,
        **({"revision": template_hash(revision_data(obj), status.get("collisionCount", 0))} if updated < have else {}),
        "owner": "",
        "warn_at": reported_deadline(obj),
    }


def job(obj: Obj) -> Compact:
    """What ended well still counts as there: `have` never falls while a Job runs."""
    status = obj.get("status", {})
    done = status.get("succeeded", 0)
    phase = next((phase for phase in ("Complete", "Failed", "Suspended") if is_true(obj, phase)), "Running")
    return {
        "want": obj.get("spec", {}).get("completions", 1),
        "have": status.get("active", 0) + done,
        "ready": done,
        "updated": done,
        "owner": owner_of(obj),
        "phase": phase,
        "warn_at": NOW if phase == "Failed" else None,
    }


def cronjob(obj: Obj) -> Compact:
    """Its schedule is the desired state, and its running Jobs are the actual state."""
    active = len(obj.get("status", {}).get("active") or ())
    counts = {"want": 0, "have": active, "ready": 0, "updated": 0, "owner": "", "warn_at": None}
    return counts | {"schedule": obj["spec"]["schedule"], "suspended": bool(obj["spec"].get("suspend"))}


def service(obj: Obj) -> Compact:
    """`ports` as people write them: `80`, `53/UDP`. `warn_at` applies while the Service has no ready endpoints."""
    spec = obj.get("spec", {})
    ports = [
        f"{port['port']}{'' if port.get('protocol', 'TCP') == 'TCP' else '/' + port['protocol']}"
        for port in spec.get("ports") or ()
    ]
    return {
        "ip": spec.get("clusterIP", ""),
        "ports": ports,
        "needs": needed_ports(obj),
        "type": spec.get("type", "ClusterIP"),
        "selector": ", ".join(f"{name}={value}" for name, value in sorted((spec.get("selector") or {}).items())),
        "warn_at": link_deadline(obj),
    }


def endpointslice(obj: Obj) -> Compact:
    """Which pods are behind its Service, how many endpoints there are, and how many of them get connections."""
    endpoints = routed_endpoints(obj)
    unready = [entry for entry in endpoints if (entry.get("conditions") or {}).get("ready") is False]
    return {
        "service": labels_of(obj).get(SERVICE_NAME, ""),
        "offers": offered_ports(obj),
        "ready": len(endpoints) - len(unready),
        "total": len(endpoints),
        "pods": pod_names(endpoints),
        "unready": pod_names(unready),
    }


def pod_names(endpoints: Iterable[Obj]) -> list[str]:
    """Return the names of the Pods behind these endpoints. An endpoint that a user wrote may have none."""
    return [pod.name for entry in endpoints if (pod := target_pod(entry, ""))]


def ingress(obj: Obj) -> Compact:
    """`warn_at` applies while one of its Services does not exist."""
    return {"routes": routes_of(obj), "warn_at": link_deadline(obj)}


def configuration(obj: Obj) -> Compact | None:
    """Only the number of keys of a ConfigMap or a Secret, because viewers get the same feed."""
    if obj["metadata"]["name"] == ROOT_CA and obj.get("kind") == "ConfigMap":
        return None
    return {"keys": len(obj.get("data") or ()) + len(obj.get("binaryData") or ())}


def lease(obj: Obj) -> Compact | None:
    """The Leases for kubelets' heartbeats and for leader election. Others are not drawn."""
    meta, spec = obj["metadata"], obj.get("spec", {})
    if meta.get("namespace") == NODE_LEASES:
        return {"renewed": seconds(spec.get("renewTime"))}
    kind = ELECTED.get(f"{meta.get('namespace')}/{meta['name']}")
    if not kind:
        return None
    times = {"acquired": seconds(spec.get("acquireTime")), "renewed": seconds(spec.get("renewTime"))}
    return {"leader": leader_of(kind, obj), "duration": spec.get("leaseDurationSeconds"), **times}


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
    "replicasets.apps": replicaset,
    "replicationcontrollers": workload,
    "daemonsets.apps": daemonset,
    "jobs.batch": job,
    "cronjobs.batch": cronjob,
    "persistentvolumeclaims": claim,
    "persistentvolumes": persistent_volume,
    "volumeattachments.storage.k8s.io": attachment,
    "services": service,
    "endpointslices.discovery.k8s.io": endpointslice,
    INGRESSES: ingress,
    "configmaps": configuration,
    "secrets": configuration,
    "leases.coordination.k8s.io": lease,
}


def compact(resource: str, obj: Obj) -> Compact | None:
    """The compact form; None for what the picture does not show. An unreadable object gets a marked placeholder."""
    try:
        return _compact(resource, obj)
    except Exception as error:
        unreadable.report(error, obj)
        return placeholder(resource, obj)


def _compact(resource: str, obj: Obj) -> Compact | None:
    if resource == NODE_POOLS:
        with suppress(KeyError, TypeError, AttributeError, ValueError):  # without the add-on, it can have any schema
            return node_pool(obj)
    function = COMPACT.get(resource) or (custom_object if is_custom(resource) else None)
    state = function(obj) if function else None
    if state is not None and "ownerReferences" in obj["metadata"] and (owner := custom_owner(obj)):
        state["custom_owner"] = owner
    return state


def seconds(text: str | None) -> float | None:
    """Of virtual time since the Unix epoch; None for a time that has not come."""
    return parse_timestamp(text) if text else None


def owner_of(obj: Obj) -> str:
    """`Kind/name` of the controller that owns the object, unless that is a custom object."""
    owner = controller_of(obj)
    return f"{owner['kind']}/{owner['name']}" if owner and not is_custom_kind(owner) else ""


def columns(rows: dict[str, Compact]) -> dict[str, list[Any]]:
    """Rows as columns, which a browser parses five times faster: {"key": [...], "node": [...], …}."""
    names = dict.fromkeys(chain.from_iterable(rows.values()))
    return {"key": list(rows), **{name: [row.get(name) for row in rows.values()] for name in names}}
