"""Stores the score of each run from a release that stored none. The gradebook reads only stored scores."""

from core.lib.instance.progress import Progress
from core.models import AssignmentWork, UpgradeStep
from core.teaching.classes.grading import scores
from core.teaching.upgrade.items import convert_each


def run(step: UpgradeStep, progress: Progress) -> None:
    """Score the runs that have no score. A run that cannot be read gets one with the student's next action."""
    works = list(AssignmentWork.objects.filter(maximum=None).exclude(cluster=None).select_related("classroom"))
    progress.step("storing the scores of existing runs", len(works))
    convert_each(works, scores.record, progress)
