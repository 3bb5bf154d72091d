"""Builds the span of a fault from a few writes and journal events."""

from typing import Any

from core.analysis.incidents.impact import Records, Write
from core.journal.events import ComponentChanged, Intervened, RoleChanged
from core.journal.reading import Entry
from core.lib.kube.objects import Obj, key_of
from tests.support.builders import make_pod

CONTROLLER = "system:serviceaccount:kube-system:node-controller"
REPLICASET = {
    "apiVersion": "apps/v1",
    "kind": "ReplicaSet",
    "metadata": {"name": "web", "namespace": "default", "uid": "rs"},
    "spec": {"replicas": 3},
}
MEMBERS = ("etcd-0", "etcd-1", "etcd-2")

WORKERS = ("worker-1", "worker-2", "worker-3")

ELECTED = (101.2, RoleChanged("etcd-2", "candidate", 2)), (101.3, RoleChanged("etcd-2", "leader", 2, "etcd-2"))


def pod(name: str, node: str, *, ready: bool = True, leaving: bool = False) -> Obj:
    obj = make_pod(name).on(node).owned_by(REPLICASET).obj()
    obj["status"] = {"phase": "Running", "conditions": [{"type": "Ready", "status": str(ready)}]}
    if leaving:
        obj["metadata"]["deletionTimestamp"] = "2026-01-01T00:00:00Z"
    return obj


def node(name: str, ready: str = "True") -> Obj:
    return {"metadata": {"name": name}, "status": {"conditions": [{"type": "Ready", "status": ready}]}}


def endpoints(*nodes: str) -> Obj:
    listed = [
        {"nodeName": each, "targetRef": {"kind": "Pod", "namespace": "default", "name": f"web-{each[-1]}"}}
        for each in nodes
    ]
    labels = {"kubernetes.io/service-name": "web"}
    return {"metadata": {"name": "web-1", "namespace": "default", "labels": labels}, "endpoints": listed}


THERE = {
    "replicasets.apps": [REPLICASET],
    "pods": [pod(f"web-{each[-1]}", each) for each in WORKERS],
    "nodes": [node(each) for each in WORKERS],
    "endpointslices.discovery.k8s.io": [endpoints(*WORKERS)],
}


def span(verb: str, target: str, *happened: Any, peer: str = "", **more: Any) -> Records:
    """`happened`: writes, and (time, event) of the journal."""
    told = [one for one in happened if not isinstance(one, Write)]
    entries = [Entry(number, time, event) for number, (time, event) in enumerate(told, 2)]
    if verb == "kill" and not target.startswith("pod/"):
        entries.insert(0, Entry(0, 100.0, ComponentChanged(target, "stopped")))
    fault = Entry(1, 100.0, Intervened(verb, target, peer))
    objects = {resource: {key_of(obj): obj for obj in found} for resource, found in THERE.items()}
    usual = {"until": 500.0, "objects": objects, "members": MEMBERS, "needed": 2, "leader": "etcd-0"}
    writes = [one for one in happened if isinstance(one, Write)]
    return Records(fault, writes=writes, entries=sorted([fault, *entries], key=lambda one: one.time), **usual | more)


def write(time: float, resource: str, obj: Obj, actor: str = CONTROLLER) -> Write:
    return Write(time, resource, key_of(obj), actor, obj)


DEAD_NODE = (
    write(140, "nodes", node("worker-1", "Unknown")),
    write(140, "pods", pod("web-1", "worker-1", ready=False)),
    write(140, "endpointslices.discovery.k8s.io", endpoints("worker-2", "worker-3")),
    write(440, "pods", pod("web-1", "worker-1", ready=False, leaving=True)),
    write(440, "pods", pod("web-4", "", ready=False)),
    write(441, "pods", pod("web-4", "worker-2", ready=False)),
    write(443, "pods", pod("web-4", "worker-2")),
)
