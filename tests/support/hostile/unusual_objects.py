"""Unusual objects that the API server accepts."""

from core.lib.kube.objects import Obj
from tests.support.hostile.samples import CONTAINER, POD

MOST = 2**63 - 1
AMOUNTS = ("1k", "1Pi", "2E", "100u", "1e999", "1n")
HUGE = {"cpu": "1E", "memory": "8E", "ephemeral-storage": "9E", "pods": "1k"}
UNKNOWN_ONE = {"key": "a", "operator": "Nonsense", "values": ["b"]}


def asking(amount: str, times: int = 1) -> Obj:
    resources = {"requests": {"cpu": amount, "memory": amount}}
    return {
        "containers": [CONTAINER | {"name": f"c{number}", "resources": resources} for number in range(times)],
        "initContainers": [{"name": "i", "image": "busybox", "resources": resources, "restartPolicy": "Always"}],
    }


ODD: dict[str, tuple[str, Obj, Obj]] = {
    # what is odd → resource, what it says beside its sample, status that is reported of it
    **{f"asks for {amount}": ("pods", {"spec": asking(amount)}, {}) for amount in AMOUNTS},
    "asks for more than any number": ("pods", {"spec": asking("8E", 9)}, {}),
    "states of no container": ("pods", {}, {"containerStatuses": [{}], "initContainerStatuses": [{"state": {}}]}),
    "states of strangers": (
        "pods",
        {},
        {
            "phase": "Odd",
            "reason": "<b>²\u202e",
            "conditions": [{}, {"type": "Ready"}],
            "containerStatuses": [
                {"name": "c", "state": {"waiting": {}, "running": {}, "terminated": {}}, "restartCount": 2**31 - 1},
                {"name": "", "lastState": {"terminated": {"exitCode": -(2**31), "signal": 2**31 - 1}}},
                {"name": "c", "state": {"waiting": {"reason": "CrashLoopBackOff", "message": "back-off"}}},
            ],
        },
    ),
    "affinity that nobody understands": (
        "pods",
        {
            "spec": POD
            | {
                "affinity": {
                    "podAffinity": {
                        "requiredDuringSchedulingIgnoredDuringExecution": [
                            {
                                "topologyKey": "a",
                                "namespaceSelector": {"matchExpressions": [UNKNOWN_ONE]},
                            }
                        ]
                    }
                }
            }
        },
        {},
    ),
    "a key of no ConfigMap": (
        "pods",
        {
            "spec": {
                "containers": [CONTAINER | {"env": [{"name": "A", "valueFrom": {"configMapKeyRef": {"key": "k"}}}]}]
            }
        },
        {},
    ),
    "a volume with a claim of its own": (
        "pods",
        {
            "spec": POD
            | {
                "volumes": [
                    {
                        "name": "v",
                        "ephemeral": {
                            "volumeClaimTemplate": {
                                "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1k"}}}
                            }
                        },
                    }
                ]
            }
        },
        {},
    ),
    "a node of all the world": ("nodes", {}, {"allocatable": HUGE, "capacity": HUGE}),
    "a node of less than nothing": ("nodes", {}, {"allocatable": {"cpu": "-1", "memory": "100u", "pods": "-5k"}}),
    "a node that says nothing of its state": (
        "nodes",
        {},
        {"conditions": [{}, {"type": "Ready", "status": "²"}], "addresses": [{}], "images": [{}, {"sizeBytes": MOST}]},
    ),
    "an Event of the first year": (
        "events",
        {"lastTimestamp": "0000-01-01T00:00:00Z", "count": 2**31 - 1, "involvedObject": {}, "message": "\u202e" * 9},
        {},
    ),
    "a Lease of the last year": (
        "leases.coordination.k8s.io",
        {"spec": {"renewTime": "9999-12-31T23:59:59.999999999Z", "leaseDurationSeconds": 2**31 - 1}},
        {},
    ),
    "a Job that did more than it can": (
        "jobs.batch",
        {},
        {"succeeded": 2**31 - 1, "active": -(2**31), "conditions": [{}]},
    ),
    "a Deployment that has less than nothing": (
        "deployments.apps",
        {},
        {"replicas": -1, "readyReplicas": 2**31 - 1, "collisionCount": -5, "conditions": [{}]},
    ),
    "a balancer without addresses": (
        "services",
        {},
        {"loadBalancer": {"ingress": [{}, {"ports": [{}]}]}, "conditions": [{}]},
    ),
    "endpoints of nobody": (
        "endpointslices.discovery.k8s.io",
        {"endpoints": [{"addresses": ["10.1.2.3"], "targetRef": {}}]},
        {},
    ),
}
