"""The next step of a DaemonSet for given Pods, as `podsShouldBeOnNode` and `rollingUpdate` of Kubernetes decide it."""

import pytest

from core.kubernetes.controllers.workloads import daemonpods
from core.kubernetes.controllers.workloads.history import HASH_LABEL
from core.lib.kube.objects import Obj, is_deleting
from core.lib.kube.pods import is_ready
from tests.support.kubernetes.controllers.workloads.builders import daemon_set

pytestmark = pytest.mark.quick

SURGE = {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": 1, "maxUnavailable": 0}}
REPLACE = {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}}
TAINTED = "tainted"  # the node with a NoSchedule taint


def node(name: str) -> Obj:
    taints = [{"key": "gpu", "effect": "NoSchedule"}] if name == TAINTED else []
    return {"metadata": {"name": name}, "spec": {"taints": taints}}


def daemon_pod(node_name: str, number: int, description: str) -> Obj:
    """Build a Pod from its revision and its states. Without a state, it is available."""
    revision, *states = description.split()
    meta = {"name": f"{node_name}{number}", "creationTimestamp": f"{number}", "labels": {HASH_LABEL: revision}}
    if "deleting" in states:
        meta["deletionTimestamp"] = "1"
    ready = {"type": "Ready", "status": str({"unready", "failed", "unscheduled"}.isdisjoint(states))}
    pod = daemonpods.pod_for(daemon_set() | {"metadata": {"name": "a", "namespace": "b", "uid": "c"}}, node_name, "")
    pod["spec"] |= {} if "unscheduled" in states else {"nodeName": node_name}
    return pod | {
        "metadata": meta,
        "status": {"phase": "Failed" if "failed" in states else "Running", "conditions": [ready]},
    }


CASES = {
    # name → the strategy, the Pods of each node, the nodes that get a Pod, and the Pods to delete
    "surge waits for the new Pod": (SURGE, {"a": ["old", "new unready"], "b": ["old"]}, [], []),
    "surge moves on when the new Pod is available": (SURGE, {"a": ["old", "new"], "b": ["old"]}, ["b"], ["a0"]),
    "a terminating Pod is no surge": (SURGE, {"a": ["old deleting", "new"], "b": ["old"]}, ["b"], []),
    "an unready old Pod goes at once": (SURGE, {"a": ["old unready", "new unready"]}, [], ["a0"]),
    "an unready old Pod is no surge": (SURGE, {"a": ["old unready"], "b": ["old"]}, ["a", "b"], []),
    "surge replaces a terminating Pod": (SURGE, {"a": ["new deleting"]}, ["a"], []),
    "a second old Pod goes first": (SURGE, {"a": ["old", "other unready"], "b": ["old"]}, [], ["a1"]),
    "surge keeps a misscheduled Pod that is needed": (SURGE, {"a": ["new unready"], TAINTED: ["old"]}, [], []),
    "surge deletes a spare misscheduled Pod": (SURGE, {"a": ["new"], TAINTED: ["old"]}, [], ["tainted0"]),
    "surge deletes an unready misscheduled Pod": (SURGE, {TAINTED: ["old unready"]}, [], ["tainted0"]),
    "an update deletes a misscheduled Pod": (REPLACE, {"a": ["new"], TAINTED: ["old"]}, [], ["tainted0"]),
    "a current misscheduled Pod stays": (REPLACE, {"a": ["new"], TAINTED: ["new"]}, [], []),
    "an update waits for a terminating Pod": (REPLACE, {"a": ["old deleting"], "b": ["old"]}, [], []),
    "a finished terminating Pod is gone": (REPLACE, {"a": ["old failed deleting"], "b": ["old"]}, ["a"], []),
    "a scheduled duplicate stays": (REPLACE, {"a": ["new unscheduled", "new"]}, [], ["a0"]),
    "OnDelete has no surge": (SURGE | {"type": "OnDelete"}, {"a": ["old", "new unready"]}, [], ["a1"]),
}


@pytest.mark.parametrize(("strategy", "nodes", "created", "deleted"), CASES.values(), ids=CASES)
def test_plan(strategy: Obj, nodes: dict[str, list[str]], created: list[str], deleted: list[str]) -> None:
    owner = daemon_set(updateStrategy=strategy)
    pods = [daemon_pod(name, number, text) for name, texts in nodes.items() for number, text in enumerate(texts)]
    placements = daemonpods.placements_for(owner, map(node, nodes), pods)
    plan = daemonpods.plan(owner, placements, "new", lambda pod: is_ready(pod) and not is_deleting(pod))
    assert (plan.create, [pod["metadata"]["name"] for pod in plan.delete]) == (created, deleted)
