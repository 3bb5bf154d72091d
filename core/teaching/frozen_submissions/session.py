"""Reads and checks the run of a submission, whose cluster may have changed or been deleted."""

from dataclasses import replace

from core.linux.kernel.inodes import Tree
from core.models import Cluster, FrozenSubmission, LabRun
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.simulator.jobs.protocol import JobFailed
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.results import DrillResult, result_of
from core.teaching.drills.session import DrillSession
from core.teaching.drills.steps import Repair
from core.teaching.drills.verdict import Verdict
from core.teaching.exercise_format.loading.registry import UnknownLab, lab_named
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.goals.home_files import checked_files
from core.terminal.workstation.task_files import decode_files


def exercise_of(submission: FrozenSubmission) -> Lab | None:
    """Return the exercise in the submission's variant and edition, or None if there is none."""
    try:
        return lab_named(submission.exercise, submission.seed, submission.edition) if submission.exercise else None
    except UnknownLab:
        return None


def graded_files(submission: FrozenSubmission) -> Tree:
    """Return the files that the goals of an exam task named when the exam ended."""
    record = submission.steps.get(Repair.kind, {})
    return {} if record.get("kept") else decode_files(record.get("files", {}))  # a queued check has its own files


def _live_run_id(submission: FrozenSubmission) -> int | None:
    return LabRun.objects.filter(cluster=submission.source_id or 0).values_list("pk", flat=True).first()


class FrozenSession(DrillSession):
    """The staff's view of a drill. Use it only to read and to evaluate."""

    def __init__(self, submission: FrozenSubmission, lab: Lab) -> None:
        run = LabRun(  # a check needs the live run only to undo what an instructor did before the end
            pk=_live_run_id(submission) if submission.has_teacher_faults else None,
            cluster=Cluster(pk=submission.source_id),
            lab=submission.exercise,
            edition=submission.edition,
            steps=submission.steps,
            has_teacher_faults=submission.has_teacher_faults,
        )
        named = checked_files(
            decode_files(submission.files), DrillLab(lab).repair.criteria.conditions
        )  # by this edition
        super().__init__(run, lab, named | graded_files(submission))
        self.exam_task = submission.task
        self._submission = submission

    @property
    def result(self) -> DrillResult:
        """The outcome, with everything revealed."""
        return replace(result_of(self.run), has_debrief=True)

    def signing_key(self) -> str:
        """Return the key that the cluster had."""
        return self._submission.signing_key

    def evaluate(self, state: Checkpoint) -> Verdict:
        """Raises JobFailed."""
        if self.run.has_teacher_faults and self.run.pk is None:
            raise JobFailed("the history of the instructor's actions was deleted with the cluster")
        return super().evaluate(state)
