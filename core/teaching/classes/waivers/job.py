"""The periodic job that proves stored exercises, one at a time. It reads only stored state, so it resumes after a crash."""

import logging
from pathlib import Path

from django.db import InterfaceError, OperationalError
from django.db.models import Q

from core.lib.language import noted
from core.models import Assignment, AssignmentWork, ExamTask, ExerciseProof, LabRun
from core.models.turns import turn
from core.models.unreadable import skipping_unreadable
from core.simulator import periodic
from core.simulator.jobs.client import JobClient
from core.simulator.jobs.protocol import JobCanceled, JobStalled
from core.teaching.classes.assigned_exams import exam_scores
from core.teaching.classes.grading import scores  # noqa: F401 - its receivers store and log the new score
from core.teaching.classes.grading.grade_history import WAIVED, Reason, locked, logging_regrade
from core.teaching.classes.waivers.class_content import ClassContent
from core.teaching.classes.waivers.failures import Outcome, unproven, with_broken_steps
from core.teaching.exercise_format.loading import editions
from core.teaching.exercise_format.loading.loader import lab_name, read_lab
from core.teaching.exercise_format.loading.registry import folders
from core.teaching.parsing.problems import BadLab
from core.teaching.runs.waivers import failed_proof, waive_steps
from core.teaching.scripts import jobs

logger = logging.getLogger(__name__)

JOB = "exercise-proofs"
State = ExerciseProof.State
CRASHED = noted("Its solution crashed, or took too much processor time.")


def prove_next() -> None:
    """Finish the oldest unfinished proof, and run again at once if there was one."""
    if (proof := ExerciseProof.objects.exclude(state=State.DONE).order_by("pk").first()) is None:
        return
    if proof.state == State.WAITING:
        try:
            outcome = _outcome_of(proof)
        except JobStalled, JobCanceled:  # the server is busy, so the next period tries again
            return
        for twin in _twins_of(proof):
            _store(twin, outcome)
        _store(proof, outcome)
    if proof.state == State.FAILED:
        _waive_since_upgrade(proof)
    periodic.wake(JOB)


def _twins_of(proof: ExerciseProof) -> list[ExerciseProof]:
    """Return the other waiting proofs of the same files, whose classes have the same images and kit."""
    waiting = ExerciseProof.objects.filter(files=proof.files, state=State.WAITING).exclude(pk=proof.pk)
    content = ClassContent.of(proof.course)
    return [each for each in waiting if ClassContent.of(each.course) == content]


def _outcome_of(proof: ExerciseProof) -> Outcome:
    """An exercise whose files are gone has nothing to prove. Raises JobStalled or JobCanceled."""
    try:
        named = (each for each in folders(proof.exercise, proof.edition) if lab_name(each) == proof.exercise)
        folder = next((each for each in named if editions.name_of([each]) == proof.files), None)
        with jobs.using(JobClient("background-proof")):
            return _prove(folder.resolve(), ClassContent.of(proof.course)) if folder else Outcome()
    except JobStalled, JobCanceled, OperationalError, InterfaceError:
        raise
    except BadLab as error:
        return unproven(error.problems[0])
    except Exception:  # one exercise must not stop the proofs of the others
        logger.exception("Cannot prove %s", proof.exercise)
        return unproven(CRASHED)


def _prove(folder: Path, content: ClassContent) -> Outcome:
    from core.teaching.classes.waivers import drill_proofs, lab_proof  # they import the shell, which delays the start

    lab = read_lab(folder, is_strict=False)
    if lab.drill:
        outcome = drill_proofs.prove_drill(folder, content)
    elif lab.experiment:
        outcome = drill_proofs.prove_game_day(folder, content)
    else:
        outcome = jobs.call(lab_proof.prove_lab, folder, content)
    return with_broken_steps(outcome, lab.steps)


def _store(proof: ExerciseProof, outcome: Outcome) -> None:
    with turn():
        if not outcome.failures:
            proof.delete()
            return
        proof.failures = [failure._asdict() for failure in outcome.failures]
        proof.state, proof.can_start = State.FAILED, outcome.can_start
        proof.save()


def _waive_since_upgrade(proof: ExerciseProof) -> None:
    """Give the points to the students who have worked since the upgrade. The others get them when they return."""
    assignments = Assignment.objects.filter(Q(lab=proof.exercise) | Q(kind="exam"), course=proof.course_id)
    for assignment in assignments:
        with skipping_unreadable(f"the waivers of the assignment {assignment.pk}"):
            if failed_proof(proof.exercise, assignment.edition, assignment.course_id) == proof:
                _waive_in_assignment(assignment, proof)
    with turn():
        ExerciseProof.objects.filter(pk=proof.pk).update(state=State.DONE)


def _waive_in_assignment(assignment: Assignment, proof: ExerciseProof) -> None:
    waive = _waive_in_exams if assignment.kind == "exam" else _waive_in_run
    for work in assignment.students.exclude(joined=None):
        with skipping_unreadable(f"the waiver of the work record {work.pk}"):
            waive(work, proof)


def _waive_in_run(work: AssignmentWork, proof: ExerciseProof) -> None:
    run = LabRun.objects.filter(cluster__student=work).select_related("cluster").first()
    if run and max(work.seen, run.moved) >= proof.upgraded:
        waive_steps(run, proof.upgraded)


def _waive_in_exams(work: AssignmentWork, proof: ExerciseProof) -> None:
    """A task whose set-up has failed has no run."""
    tasks = ExamTask.objects.filter(exam__student=work, drill=proof.exercise).exclude(exam__ended__lte=proof.upgraded)
    if not tasks.exists():
        return
    with locked(work.classroom), logging_regrade(work, Reason("", WAIVED)):
        for run in LabRun.objects.filter(exam_task__in=tasks).select_related("cluster"):
            waive_steps(run, proof.upgraded)
        tasks.filter(has_failed_set_up=True).update(is_dropped=True)
        exam_scores.rebuild(work.pk)
        work.refresh_from_db()
