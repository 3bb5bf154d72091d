"""Tests whether a copy of a cluster still shows a drill's symptom, by playing the section `symptom` of its scripts.

That section proves a ticket, so it can read Events, logs and every Pod of a namespace. Those can still show the symptom
after a correct repair. The symptom therefore counts only if it also appears without them.
"""

from collections.abc import Iterator
from dataclasses import dataclass

from core.lib.kube.objects import Obj, controller_of, key_of
from core.lib.kube.pods import is_finished
from core.lib.kube.podsummary import summary
from core.lib.kube.requests import Request
from core.lib.kube.times import parse_timestamp
from core.lib.language import noted
from core.linux.kernel.inodes import Tree
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.simulator.jobs.work import metered_separately
from core.teaching.drills.guard_rails import CLAIM, is_rolled_out
from core.teaching.drills.script import Script
from core.teaching.drills.tampering.override import REPLACED
from core.teaching.expressions.cel_context import mark
from core.teaching.goals.home_files import mentioned_files
from core.teaching.scripts.actions import WORDS, ActionContext, unexpected
from core.teaching.scripts.scenario import Exchange
from core.teaching.scripts.virtual_cluster import VirtualCluster

RECURRENCE = 75.0  # virtual seconds: more than a minute, and out of step with what happens once a minute
REMAINS = noted("The symptom in the ticket remains.")
STILL_PRINTS = noted("The symptom in the ticket remains. This command still shows it: {verbatim}")
SCRATCH_RESOURCES = {
    "deployments.apps": "Deployment",
    "statefulsets.apps": "StatefulSet",
    "daemonsets.apps": "DaemonSet",
    "jobs.batch": "Job",
    "pods": "Pod",
    "persistentvolumeclaims": CLAIM,
}


@dataclass(frozen=True, slots=True)
class Symptom:
    """The symptom of a drill that has opened at the virtual time `opened`, with the manifests `originals`."""

    script: Script
    originals: tuple[Obj, ...]
    opened: float

    @property
    def sentence(self) -> str:
        """What the learner reads. It quotes only a command that works in the terminal as it stands."""
        first = self.script.commands[0]
        if first.given or first.command.partition(" ")[0] in WORDS or not first.expected:
            return REMAINS
        return STILL_PRINTS.format(verbatim=f"`{first.command}`")

    def remains_in(self, state: Checkpoint, home: Tree) -> bool:
        """Return whether the symptom appears in a cluster, and appears again later. Each try changes its own copy."""
        files = mentioned_files(home, " ".join(each.command for each in self.script.commands))
        with metered_separately(), VirtualCluster.restore(state) as cluster:
            if not self._appears(cluster, files):
                return False
        with metered_separately(), VirtualCluster.restore(state) as cluster:
            self._remove_traces(cluster)
            cluster.run(RECURRENCE)
            return self._appears(cluster, files)

    def _appears(self, cluster: VirtualCluster, files: Tree) -> bool:
        cluster.reset_workstation(files)
        context = ActionContext(cluster, mark(cluster.look()), {})
        return all(_has_expected_result(cluster, each, context) for each in self.script.commands)

    def _remove_traces(self, cluster: VirtualCluster) -> None:
        """Remove what only records an earlier failure, and the learner's failed experiments."""
        cluster.host.hide_earlier_logs()
        traces = [("events", event) for event in cluster.all("events")]
        traces += [("pods", pod) for pod in cluster.all("pods") if _records_failure(pod)]
        traces += self._failed_experiments(cluster)
        options = {"gracePeriodSeconds": 0, "propagationPolicy": "Background"}
        cluster.send([Request("delete", resource, *key_of(obj), options=options) for resource, obj in traces])

    def _failed_experiments(self, cluster: VirtualCluster) -> Iterator[tuple[str, Obj]]:
        own = {(obj["kind"], key_of(obj)) for obj in self.originals}
        for resource, kind in SCRATCH_RESOURCES.items():
            for obj in cluster.all(resource):
                is_new = parse_timestamp(obj["metadata"]["creationTimestamp"]) >= int(self.opened)
                is_added = is_new and not controller_of(obj) and (kind, key_of(obj)) not in own
                if is_added and not _works(obj | {"kind": kind}, cluster):
                    yield resource, obj


def _has_expected_result(cluster: VirtualCluster, exchange: Exchange, context: ActionContext) -> bool:
    return not unexpected(exchange, cluster.perform(exchange, context), context.known, WORDS)


def _records_failure(pod: Obj) -> bool:
    """A restarted container has already read its configuration again, so a new Pod hides no missing restart."""
    is_replaced = (controller_of(pod) or {}).get("kind") in REPLACED
    return is_replaced and (is_finished(pod) or summary(pod).restarts > 0)


def _works(obj: Obj, cluster: VirtualCluster) -> bool:
    status = obj.get("status", {})
    if obj["kind"] == CLAIM:
        return bool(status.get("phase") == "Bound")
    if obj["kind"] == "Job":
        return bool(status.get("succeeded"))
    return is_rolled_out(obj, cluster.all("pods", key_of(obj).namespace))
