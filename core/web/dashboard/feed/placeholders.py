"""The compact form of an object that cannot be read. It has every field that the diagram needs, with an empty value."""

from typing import Any

from core.kubernetes.scheduler.queue import SubQueue
from core.lib.kube.ingresses import INGRESSES
from core.lib.kube.node_pools import NODE_POOLS
from core.lib.kube.objects import Obj
from core.lib.kube.resources import WORKLOADS
from core.lib.kube.storage import ATTACHMENTS, CLAIMS, VOLUMES

WORD = "Unreadable"
WORKLOAD = {"want": 0, "have": 0, "ready": 0, "updated": 0, "owner": "", "warn_at": None}
EMPTY: dict[str, dict[str, Any]] = {
    "pods": {
        "node": "",
        "queue": "",
        "word": WORD,
        "tone": "wait",
        "dots": "",
        "ip": "",
        "restarts": 0,
        "cpu": 0,
        "mem": 0,
        "owner": "",
        "created": 0,
        "uses": [],
        "warn_at": None,
    },
    "nodes": {
        "word": WORD,
        "since": None,
        "reported": None,
        "cordoned": False,
        "pressed": [],
        "cpu": 0,
        "mem": 0,
        "pods": 0,
        "warn_at": None,
    },
    **dict.fromkeys(WORKLOADS, WORKLOAD),
    "replicasets.apps": WORKLOAD | {"created": 0, "revision": ""},
    "jobs.batch": WORKLOAD | {"phase": WORD},
    "cronjobs.batch": WORKLOAD | {"schedule": WORD, "suspended": False},
    CLAIMS: {"phase": WORD, "size": "", "volume": ""},
    VOLUMES: {"phase": WORD, "size": ""},
    ATTACHMENTS: {"volume": "", "node": "", "attached": False, "going": False},
    "services": {"ip": "", "ports": [], "needs": [], "type": WORD, "selector": "", "warn_at": None},
    "endpointslices.discovery.k8s.io": {"service": "", "offers": [], "ready": 0, "total": 0, "pods": [], "unready": []},
    INGRESSES: {"routes": [], "warn_at": None},
    "configmaps": {"keys": 0},
    "secrets": {"keys": 0},
    "leases.coordination.k8s.io": {"renewed": None},
}
POOL = {"want": 0, "ready": 0, "min": 0, "max": 0, "machines": {}, "timer": None}


def placeholder(resource: str, obj: Obj) -> dict[str, Any]:
    """Return the marked form of an object, whose `unreadable` is its kind. A Pod stays on its node."""
    kind = obj.get("kind", resource)
    state = POOL if resource == NODE_POOLS else EMPTY.get(resource, {"custom_kind": kind, "word": WORD, "tone": "wait"})
    if resource == "pods":
        node = obj.get("spec", {}).get("nodeName", "")
        state = state | {"node": node, "queue": "" if node else SubQueue.ACTIVE}
    return state | {"unreadable": kind}
