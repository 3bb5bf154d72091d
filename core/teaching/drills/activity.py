"""Drills as assignments of a class."""

from typing import ClassVar

from core.lib.language import marked
from core.models import AssignmentWork, LabRun
from core.simulator.engine.creation.clusters import BadCluster
from core.teaching.drills.jobs import JobFailed
from core.teaching.drills.results import queued_checkpoint, result_of
from core.teaching.drills.session import NOT_EVALUATED, lab_of
from core.teaching.drills.starting import set_up_error, start_drill
from core.teaching.drills.steps import Repair
from core.teaching.exercise_format.loading.registry import drill_catalog
from core.teaching.runs.activities import Choice, LabActivity, Score, assign_cluster, assigned_points
from core.teaching.runs.points import maximum_of, point_history


class DrillActivity(LabActivity):
    """Each student gets the variant of their own seed."""

    kind: ClassVar[str] = "drill"
    label: ClassVar[str] = marked("Drill")

    def choices(self) -> list[Choice]:
        """Return the drills that this server can run, in the order of the list."""
        labs = [lab for lab in drill_catalog().labs.values() if lab.drill.is_available]
        return [Choice(lab.name, lab.translations.say(lab.title), maximum_of(lab)) for lab in labs]

    def start(self, name: str, work: AssignmentWork, seed: int, cluster_name: str) -> None:
        """Create the broken cluster."""
        try:
            run = start_drill(name, seed, cluster_name, work)
        except JobFailed as error:
            raise BadCluster(set_up_error(name, error)) from error
        assign_cluster(work, run.cluster)

    def is_busy(self, work: AssignmentWork) -> bool:
        """A check that a restart has interrupted counts too."""
        return super().is_busy(work) or any(map(queued_checkpoint, LabRun.objects.filter(cluster__student=work)))

    def score(self, work: AssignmentWork) -> Score | None:
        """Return the points for the diagnosis and the repair. If the drill cannot be read any more, each is worth one."""
        run = LabRun.objects.filter(cluster__student=work).select_related("cluster").first()
        if run is None:
            return None
        lab, result = lab_of(run), result_of(run)
        if lab.drill is None and result.is_task:
            return Score(result.earned, result.maximum, is_finished=result.is_finished)
        if lab.drill is None:
            return Score(result.is_diagnosed + result.is_repaired, 2, is_finished=result.is_finished)
        needs_review = not result.is_repaired and run.steps[Repair.kind].get("verdict") == [NOT_EVALUATED]
        failed_regrades = work.frozen_submissions.filter(regrade__isnull=False, exercise_digest="")
        needs_review = needs_review or failed_regrades.exists()
        points, maximum = assigned_points(run, lab, work.classroom)
        history = point_history(run, lab, work.classroom.scale)
        return Score(points, maximum, is_finished=result.is_finished, needs_review=needs_review, history=history)
