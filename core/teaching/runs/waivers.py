"""Gives a student the points of a step that an upgrade has made impossible. `classes.waivers` finds those steps.

A student gets the points on reaching the step while the work is still open, so finished work keeps its grade. The record
stores them as an earlier pass, which every score, submission and regrade already counts.
"""

from collections.abc import Iterable, Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any, NamedTuple

from django.db import transaction
from django.db.models import QuerySet
from django.dispatch import Signal

from core.models import Assignment, AssignmentWork, Course, ExamTask, ExerciseProof, LabRun
from core.models.cluster_ownership import ownership_of
from core.models.turns import turn
from core.teaching.exercise_format.loading import editions
from core.teaching.exercise_format.loading.registry import is_unchanged_built_in, pinned_folders
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.steps import Broken
from core.teaching.runs.policy import MINUTE, policy_of
from core.teaching.runs.records import gains_of, has_passed
from core.teaching.runs.result import is_finished, lab_of

steps_waived = Signal()
"""Sent in the transaction of a waiver. `student` is the `AssignmentWork` as it was before."""


class Proofs(NamedTuple):
    """What `labs/proofs.html` shows: the names of the exercises that wait for their proof, and the failed proofs."""

    waiting: list[str]
    failed: list[ExerciseProof]


def proofs_of(folders: Mapping[str, Path], course: Course | None = None) -> Proofs:
    """Like `stored_proofs`, for a page."""
    proofs = stored_proofs(folders, course)
    return Proofs([each.exercise for each in proofs if not each.failures], [each for each in proofs if each.failures])


def stored_proofs(folders: Mapping[str, Path], course: Course | None = None) -> list[ExerciseProof]:
    """Return the proofs of these exercises, which are given by name. Without a class, they are those of the uploads."""
    named = ExerciseProof.objects.filter(exercise__in=list(folders), course=course).order_by("exercise")
    return [proof for proof in named if proof.files == editions.name_of([folders[proof.exercise]])]


def request_again(proofs: Iterable[ExerciseProof], folders: Mapping[str, Path], edition: str = "") -> None:
    """Request these proofs for the new files of their exercises, because an edit can leave a step impossible."""
    for proof in proofs:
        folder = folders.get(proof.exercise)
        if folder is None or is_unchanged_built_in(folder):
            continue
        fields = {"exercise": proof.exercise, "edition": edition, "upgraded": proof.upgraded}
        files = editions.name_of([folder])
        with turn():
            ExerciseProof.objects.get_or_create(fields, files=files, course=proof.course)


def failed_editions(course: Course, names: Iterable[str]) -> set[str]:
    """Return those of the named editions that have an exercise whose proof for the class has failed."""
    proofs = ExerciseProof.objects.filter(course=course).exclude(state=ExerciseProof.State.WAITING)
    failed = list(proofs.values_list("exercise", "files"))

    def has_failed(edition: str) -> bool:
        folders = pinned_folders(edition)
        return any(name in folders and editions.name_of([folders[name]]) == files for name, files in failed)

    return set(filter(has_failed, set(names))) if failed else set()


def request_for_class(course: Course, edition: str) -> None:
    """Request a class's own proof of each newly assigned exercise whose upload has a waiting or failed proof."""
    if not edition or not ExerciseProof.objects.exists():
        return
    folders = pinned_folders(edition)
    for proof in stored_proofs(folders):
        proof.course = course
        request_again([proof], folders, edition)


def failed_proof(name: str, edition: str, course_id: int) -> ExerciseProof | None:
    """Return a class's proof of a pinned exercise, if it has failed."""
    failed = _failed_proofs(name).filter(course=course_id)
    if not edition or not failed.exists():
        return None
    folder = pinned_folders(edition, name).get(name)
    return failed.filter(files=editions.name_of([folder])).first() if folder else None


def _failed_proofs(name: str) -> QuerySet[ExerciseProof]:
    return ExerciseProof.objects.filter(exercise=name).exclude(state=ExerciseProof.State.WAITING)


def can_start(name: str, assignment: Assignment) -> bool:
    """Return False if a proof has shown that the first cluster of an assigned exercise cannot be created."""
    proof = failed_proof(name, assignment.edition, assignment.course_id)
    return proof is None or proof.can_start


def with_empty_cluster(lab: Lab) -> Lab:
    """Return the exercise without its objects and a drill's set-up, so that a student can open it."""
    lab = replace(lab, beginning=replace(lab.beginning, objects=()))
    if lab.drill is None:
        return lab
    scripts = replace(lab.drill.scripts, setup=replace(lab.drill.scripts.setup, commands=()))
    return replace(lab, drill=replace(lab.drill, scripts=scripts))


def waive_steps(run: LabRun, now: float) -> None:
    """Waive the failed steps that a student has reached, if the work is open at the wall-clock time `now`.

    A task of an exam counts as a whole, so it is dropped. The caller updates the score of an exam that has ended.
    """
    if not run.cluster.guest or not _failed_proofs(run.lab).exists():
        return
    ownership = ownership_of(run.cluster_id)
    work = ownership.work if ownership else None
    if work is None or (proof := failed_proof(run.lab, run.edition, work.classroom.course_id)) is None:
        return
    with turn(), transaction.atomic():
        row = LabRun.objects.select_for_update().get(pk=run.pk)
        records = [record for step_id, record in row.steps.items() if step_id in proof.waived_steps]
        records += _records_of_broken_steps(row, work.classroom.scale)
        unpassed = [record for record in records if not has_passed(record)]
        if not unpassed or not _is_open(row, work, now, proof.upgraded):
            return
        work = AssignmentWork.objects.get(pk=work.pk)  # its score before the waiver
        for record in unpassed:
            record |= {"is_waived": True, "gains": [*gains_of(record), [now, 1.0]], "has_earlier_pass": True}
        ExamTask.objects.filter(run=row).update(is_dropped=True)
        row.save(update_fields=["steps"])
        steps_waived.send(LabRun, student=work)
    run.steps = row.steps


def _records_of_broken_steps(run: LabRun, scale: Mapping[str, float]) -> list[dict[str, Any]]:
    """A step that no longer loads has another id and no points, but a pinned scale still counts it under its former id.

    Return the records of those ids, once the student has reached such a step. Missing ones are added to `run`.
    """
    steps = lab_of(run).steps if scale else ()
    reached = next((run.steps[step.id] for step in steps if isinstance(step, Broken) and step.id in run.steps), None)
    if reached is None:
        return []
    return [run.steps.setdefault(step_id, dict(reached)) for step_id in scale.keys() - {step.id for step in steps}]


def _is_open(run: LabRun, work: AssignmentWork, now: float, upgraded: float) -> bool:
    if task := ExamTask.objects.filter(run=run).select_related("exam").defer("state").first():
        return task.exam.ended is None or task.exam.ended > now
    has_ended = run.moved < upgraded and is_finished(run, lab_of(run))
    return not (has_ended or _was_over(work, upgraded) or policy_of(work).is_closed(now))


def _was_over(work: AssignmentWork, upgraded: float) -> bool:
    """Return whether the work was handed in or collected, and due, before the upgrade."""
    due = work.classroom.due
    was_due = due is not None and max(due, work.extension or due) + MINUTE * (1 + work.waited_minutes) <= upgraded
    return was_due and any(each["time"] < upgraded for each in work.submissions)
