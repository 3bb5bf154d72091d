"""Deletes the clusters of drafts. Each can be built again from its draft."""

from collections.abc import Iterable

from core.models import Cluster, DemoRun, ExerciseDraft, LabRun
from core.models.turns import turn
from core.simulator.engine.creation import clusters

WORKING_MAX = 3  # of one instructor, besides those with a recording; an instructor's cluster is never suspended


def delete_clusters(ids: Iterable[int | None]) -> None:
    """Delete clusters. A trial leaves no archived run, which would count as its author's progress."""
    for cluster in Cluster.objects.filter(pk__in=[each for each in ids if each]):
        with turn():
            LabRun.objects.filter(cluster=cluster).delete()
            DemoRun.objects.filter(cluster=cluster).delete()
        clusters.delete(cluster)


def delete_idle_clusters(draft: ExerciseDraft) -> None:
    """Make room for the working cluster of a draft, among those of its owner's other drafts."""
    others = ExerciseDraft.objects.filter(owner=draft.owner_id, cluster__isnull=False).exclude(pk=draft.pk)
    recent_first = others.order_by("-cluster__touched", "-cluster").values_list("cluster", "editor_state")
    idle = [cluster_id for cluster_id, state in recent_first if not state.get("recording")]
    delete_clusters(idle[WORKING_MAX - 1 :])


def delete_trials(draft: ExerciseDraft) -> None:
    """Delete the trials of the draft's owner, who has one at a time."""
    delete_clusters(ExerciseDraft.objects.filter(owner=draft.owner_id).values_list("trial_cluster", flat=True))
