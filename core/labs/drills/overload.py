"""Decides whether the learner's own workload is why a check ran out of resources.

A slow host can exhaust the check of an honest repair too, so only a workload that no repair needs counts.
"""

from core.engine.lifecycle.checkpoint import Checkpoint
from core.labs.drills import jobs
from core.labs.drills.drill_lab import DrillLab
from core.labs.runner.virtual_cluster import VirtualCluster
from core.language import noted

ADDED_PODS_MAX = 25
TOO_MANY_PODS = noted("The Pods that you added used up the resources of the check.")


def is_overloaded(state: Checkpoint, drill: DrillLab) -> bool:
    """Return whether the cluster has far more Pods than the drill starts with, or False if that is unknown."""
    try:
        original = jobs.set_up(drill).state
        return jobs.call(count_pods, state) - jobs.call(count_pods, original) > ADDED_PODS_MAX
    except jobs.JobFailed:
        return False


def count_pods(state: Checkpoint) -> int:
    """Return the number of Pods in a copy of a cluster. It runs on the runner."""
    with VirtualCluster.restore(state) as cluster:
        return len(cluster.all("pods"))
