"""Gives a run the state that a replay of its solution has reached, and marks the work that this supplies."""

from dataclasses import asdict, replace
from typing import Any, NamedTuple

from core.journal.events import Continued
from core.lib.language import noted
from core.linux.kernel.inodes import Tree
from core.models import JournalEntry, SavedCheckpoint
from core.simulator.engine.history import checkpoints, forks
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.teaching.exercise_format.steps import Diagnose, Predict, Step
from core.teaching.expressions.cel_context import Mark
from core.teaching.runs.lab_run import LabSession
from core.teaching.runs.record_store import with_work
from core.teaching.runs.records import Record
from core.terminal.workstation.supplied_files import SuppliedFiles, supply_files

OWN_STATE = noted("the lab replaced your work")  # the Checkpoints panel puts "before" in front


class PreparedState(NamedTuple):
    """The cluster and the home directory after a replay, with the record and the answer of each step that it did.

    `files` is None if the replay has continued the learner's own cluster, and has written no file.
    """

    checkpoint: Checkpoint
    records: dict[str, Record]
    answers: list[Any]
    files: Tree | None


def can_be_supplied(step: Step) -> bool:
    """Return whether the step has work that the solution can do. A prediction passes with any answer."""
    return bool(step.worth) and not isinstance(step, Predict)


def apply_state(session: LabSession, prepared: PreparedState) -> None:
    """Replace the cluster, and update the files and records, in the caller's transaction. Raises FilesRefused."""
    run = session.run
    earlier = {path: digest for each in run.steps.values() for path, digest in each.get("supplied_files", {}).items()}
    files = SuppliedFiles(earlier, []) if prepared.files is None else supply_files(run, prepared.files, earlier)
    here = _replace_cluster(session, prepared.checkpoint)
    for place, step in enumerate(session.lab.steps):
        if (record := session.record(step)) is None:
            continue
        run.cluster.checkpoints.filter(pk=record.check.get("checkpoint", 0)).delete()
        played = prepared.records.get(step.id)
        record = in_new_history(with_work(run, record, played is not None), played.began if played else here)
        record = replace(
            record, is_ahead=place > run.step, setup=here.seq if step.setup and place <= run.step else None
        )
        if played and prepared.files is not None:
            record = replace(record, replayed_at=here.seq)
        if played:
            is_revealed = place == run.step or isinstance(step, Diagnose)  # the history shows the fault
            record = _completed(step, record, played, prepared.answers[place] if is_revealed else None)
        if place == run.step:
            record = replace(record, prepared=here.seq, supplied_files=files.digests, backups=files.backups)
            record = replace(record, is_in_place=prepared.files is None)
        if place == run.step and not played:
            record = replace(record, is_supplied=record.revealed is not None)
        run.steps[step.id] = asdict(record)
    if session.step.id not in prepared.records:  # last, because `with_work` applies only to later checkpoints
        run.steps[session.step.id]["kept"] = checkpoints.keep(
            run.cluster, SavedCheckpoint.Why.ASKED, session.step.id
        ).pk
    run.save(update_fields=["steps"])
    session.refresh()
    if session.step.id not in prepared.records:
        session.reopen()


def _replace_cluster(session: LabSession, state: Checkpoint) -> Mark:
    """Save the learner's state, keep its clock settings, and return the position of the reset."""
    cluster = session.run.cluster
    own = checkpoints.present(cluster)
    checkpoints.keep(cluster, SavedCheckpoint.Why.ASKED, OWN_STATE, found=own)
    (row,) = own.cluster
    forks.reset(cluster, replace(state, cluster=state.cluster.with_values(speed=row["speed"], paused=row["paused"])))
    reset = JournalEntry.objects.filter(cluster=cluster, kind=Continued.kind).latest("seq")
    return Mark(state.time, cluster.revision, reset.seq)


def in_new_history(record: Record, began: Mark) -> Record:
    """Keep a pass and its duration. The replay reuses revision numbers, so grading must not look for it there."""
    if record.passed is not None:
        record = replace(record, passed=began.time + record.passed - record.began.time, is_replayed=True)
    if record.setup is not None:
        record = replace(record, earlier_setups=[*record.earlier_setups, record.setup])
    return replace(record, began=began, judged=None, check={}, setup_error="", supplied_files={}, backups=[])


def _completed(step: Step, record: Record, played: Record, answer: Any) -> Record:
    if isinstance(step, Predict) and played.truth and not record.truth:
        return replace(record, truth=played.truth, judged=played.judged, sent=played.sent)
    if record.passed is not None or isinstance(step, Predict):
        return record
    if record.has_earlier_pass or not can_be_supplied(step):
        return replace(record, passed=record.began.time, is_replayed=True)
    return replace(record, is_supplied=True, was_supplied=True, revealed=record.revealed if answer is None else answer)
