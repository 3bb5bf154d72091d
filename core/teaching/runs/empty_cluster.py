"""An assignment without a lesson: a cluster in which students follow the instructor's own course."""

from typing import ClassVar

from django.urls import reverse

from core.lib.language import marked, tr
from core.models import Assignment, AssignmentWork, Cluster
from core.simulator.engine.creation import clusters
from core.teaching.runs.activities import Activity, Choice, Score, assign_cluster
from core.teaching.runs.class_images import class_configmaps
from core.terminal.kits.attachment import EMPTY_CLUSTER

TITLES = {
    Cluster.Layout.MANAGED.value: marked("Empty cluster"),
    Cluster.Layout.KUBEADM.value: marked("Empty cluster with the kubeadm layout"),
}


class EmptyClusterActivity(Activity):
    """The name of a choice is the cluster's layout."""

    kind: ClassVar[str] = EMPTY_CLUSTER
    label: ClassVar[str] = marked("Cluster")

    def choices(self) -> list[Choice]:
        """Return a choice for each layout."""
        return [Choice(layout, tr(title), 0) for layout, title in TITLES.items()]

    def assigned_choice(self, assignment: Assignment) -> Choice | None:
        """Return the choice with the maximum that an instructor has set."""
        return Choice(assignment.lab, tr(TITLES[assignment.lab]), assignment.manual_maximum)

    def start(self, name: str, work: AssignmentWork, seed: int, cluster_name: str) -> None:
        """Create a cluster with one etcd member and three workers."""
        configmaps = class_configmaps(work.classroom.course)
        cluster = clusters.create(
            cluster_name, members=1, seed=seed, layout=name, configmaps=configmaps, is_prepared=True
        )
        assign_cluster(work, cluster)

    def url(self, work: AssignmentWork) -> str | None:
        """Return the dashboard of the student's cluster."""
        return reverse("stage", args=[work.cluster.name]) if work.cluster else None

    def score(self, work: AssignmentWork) -> Score | None:
        """Only a manual grade gives points."""
        return Score(0, work.classroom.manual_maximum) if work.cluster else None
