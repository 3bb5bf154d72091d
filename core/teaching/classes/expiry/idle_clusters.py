"""Deletes the clusters of an unused class, except for those that hold the only copy of graded work."""

from core.models import AssignmentWork, Cluster, Course, FrozenSubmission
from core.simulator.engine.creation import clusters
from core.teaching.classes.grading import scores
from core.teaching.classes.live_drills.deletion import delete_live_drill
from core.teaching.classes.live_drills.lookup import clusters_of
from core.teaching.exams import ending
from core.teaching.runs.policy import policy_of


def delete_idle_clusters(course: Course, now: float) -> int:
    """Delete the live drills, which have no grades, and the submitted clusters. Return the number of clusters."""
    count = 0
    for live in course.live_drills.all():
        count += len(clusters_of(live))
        delete_live_drill(live)
    works = AssignmentWork.objects.filter(classroom__course=course, needs_review=False)
    for work in works.exclude(cluster=None, other_clusters=None).select_related("classroom"):
        for cluster in set(work.clusters()):
            if _is_submitted(work, cluster, now):
                clusters.delete(cluster)
                count += 1
    return count


def _is_submitted(work: AssignmentWork, cluster: Cluster, now: float) -> bool:
    """Return whether a submission has a copy of the cluster, and the cluster has no later work that can count."""
    submissions = FrozenSubmission.objects.filter(student=work, source_id=cluster.pk).defer("cluster")
    copy = submissions.exclude(cluster=None).last()
    if copy is None or submissions.filter(is_pending=True).exists():
        return False
    if copy.task is not None:
        return copy.task.outcome not in ending.UNDECIDED
    is_frozen_at_closing = policy_of(work).is_closed(now) and copy.reason == FrozenSubmission.Reason.CLOSING
    is_unused_since = max(work.seen, cluster.touched) <= (copy.copied or 0)
    return is_frozen_at_closing or is_unused_since or scores.is_finished_and_frozen(work)
