"""Builds a node's Lease of a given age."""

from core.lib.kube.objects import Obj
from tests.support.web.dashboard.scene import stamp


def lease(age: float) -> Obj:
    meta = {"name": "worker-1", "namespace": "kube-node-lease"}
    return {
        "apiVersion": "coordination.k8s.io/v1",
        "kind": "Lease",
        "metadata": meta,
        "spec": {"renewTime": stamp(age)},
    }
