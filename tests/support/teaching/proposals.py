"""Records a step in a small application, and judges other solutions with the goals that it proposes."""

from dataclasses import dataclass

from core.analysis.readmodel.known_secrets import confidential_values
from core.simulator.engine.lifecycle.checkpoint import Checkpoint, take
from core.teaching.expressions.cel_context import mark
from core.teaching.material.proposals.proposing import Proposed, proposals_for
from core.teaching.material.proposals.settled_copy import Recording, settled
from core.teaching.scripts.script import read_script
from core.teaching.scripts.virtual_cluster import VirtualCluster
from tests.support.teaching.links import cluster_after

APPLICATION = """\
kubectl create deployment front --image=nginx:1.27 --replicas=2 --port=80
kubectl create deployment api --image=nginx:1.27 --replicas=2 --port=80
kubectl create deployment db --image=redis:7 --port=6379
kubectl expose deployment front --port=80
kubectl expose deployment db --port=6379
kubectl create configmap settings --from-literal=MODE=test
kubectl create secret generic login --from-literal=PASSWORD=k9-Lantern-73x
kubectl create serviceaccount robot
kubectl create namespace other
settle
"""


def script_of(lines: str) -> str:
    return "".join(f"> {line}\n" for line in lines.splitlines() if line)


def start_after(lines: str = "", application: str = APPLICATION) -> Checkpoint:
    with cluster_after(script_of(application + lines), members=1, workers=2) as cluster:
        cluster.save()
        return take(cluster.cluster, now=cluster.now())


@dataclass(frozen=True)
class Solved:
    recording: Recording
    secrets: frozenset
    public: frozenset

    def proposed(self, text: str = "", *, is_repair: bool = False) -> Proposed:
        return proposals_for(self.recording, text, is_repair, self.secrets, self.public)

    def unmet(self, goals: list[dict]) -> list[dict]:
        with settled(self.recording) as copy:
            return [goal for goal in goals if not copy.holds_after(goal)]


def solved(start: Checkpoint, lines: str) -> Solved:
    """Stop recording right after the last command, as an impatient author does."""
    with VirtualCluster.restore(start, is_watched=True) as cluster:
        began, script = mark(cluster.look()), script_of(lines)
        cluster.play(read_script("solution", script))
        cluster.save()
        known = confidential_values(cluster.cluster.pk)
        recording = Recording(take(cluster.cluster, now=cluster.now()), began, script, cluster.home_files())
        return Solved(recording, known.values, known.public)
