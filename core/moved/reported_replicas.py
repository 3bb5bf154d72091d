"""The counts in a workload's status, as `core.why.rollout` returned them. `core.analysis.gaps` counts the Pods instead."""

from typing import NamedTuple

from core.analysis.incidents.deadlines import reported_counts
from core.lib.kube.objects import Obj


class Numbers(NamedTuple):
    """How many Pods are desired, are ready, and have the newest template."""

    want: int
    ready: int
    updated: int


def numbers_of(obj: Obj) -> Numbers:
    """Return the counts in a workload's status. Only a Deployment and a DaemonSet count their updated Pods."""
    counts = reported_counts(obj)
    updated = counts.updated if obj["kind"] in ("Deployment", "DaemonSet") else counts.desired
    return Numbers(counts.desired, counts.ready, updated)
