"""Grades a submission.

Each step that the file records as passed is judged again, from the history in the file and at the time of that pass. The
recorded result is trusted only where the history is missing.
"""

from dataclasses import dataclass, replace
from typing import BinaryIO

from django.db import IntegrityError

from core.analysis.readmodel.cluster_view import ClusterView
from core.journal.actors import TEACHER
from core.journal.events import Continued, Intervened
from core.models import Cluster, JournalEntry, LabRun, Revision
from core.simulator.engine.history.clusterfile import BadFile
from core.simulator.engine.history.forks import CONTRADICTS
from core.simulator.engine.history.past import Then, earliest
from core.simulator.engine.history.temporary_clusters import temporary_cluster
from core.simulator.jobs.protocol import JobFailed
from core.teaching.exercise_format.model.step import StepStatus
from core.teaching.exercise_format.steps import Predict, Step, Write
from core.teaching.expressions.cel_context import CelContext, Mark
from core.teaching.expressions.compiling import BadExpression
from core.teaching.runs.lab_run import LabSession
from core.teaching.runs.points import awaits_grading, step_points
from core.teaching.runs.records import Record
from core.teaching.runs.result import result_rules
from core.teaching.runs.submissions import Origin, Submission, read_submission
from core.teaching.scripts.internal_errors import needing_every_object

LENT = "handed-in"
OTHER_EDITION = "the lab has changed since this submission; it was graded against a later version"
NOT_SHOWN = "“{title}” is recorded as passed, but the cluster's history does not confirm it"
NOT_GRADED = "“{title}” has a written answer that you have not graded; `lab grade --csv` prints it"
SUPPLIED = "“{title}” was supplied by the lab, so it earns no points"
WAIVED = "“{title}” no longer worked after an upgrade, so it earns its points"
NOT_KEPT = "“{title}” cannot be verified, because the file does not contain its history"
NO_EFFECTS = "“{title}” cannot be verified, because the file does not contain the effects of an instructor's fault"


@dataclass(frozen=True, slots=True)
class Row:
    """A step of a run. Seconds are the cluster's.

    begun    whether the student was there
    passed   whether it was: on the page, and by the history, if that is still kept
    right    whether a guess was, by the history; None where nothing was guessed, or nothing shown
    seconds  from when it began until it was passed; None while it is not
    note     what its history says otherwise, or does not say any more
    points   what the step has earned, of `maximum`
    answer   the text of a written answer
    """

    id: str
    title: str
    kind: str
    begun: bool = False
    passed: bool = False
    right: bool | None = None
    tries: int = 0
    hints: int = 0
    seconds: float | None = None
    note: str = ""
    points: float = 0
    maximum: float = 0
    answer: str = ""


@dataclass(frozen=True, slots=True)
class Grade:
    """A run, step by step."""

    lab: str
    student: str
    origin: Origin
    rows: tuple[Row, ...]
    notes: tuple[str, ...]


def grade(file: BinaryIO) -> Grade:
    """Raises BadFile."""
    submission = read_submission(file)
    try:
        with temporary_cluster(submission.checkpoint, LENT) as cluster:
            run = LabRun(cluster=cluster, lab=submission.lab.name, steps=submission.steps, has_teacher_faults=True)
            rows = _rows(LabSession(run, submission.lab), submission)
    except IntegrityError:
        raise BadFile(CONTRADICTS) from None
    edition = [] if submission.edition == submission.lab.edition else [OTHER_EDITION]
    notes = (*edition, *(row.note for row in rows if row.note))
    return Grade(submission.lab.name, submission.student, submission.origin, rows, notes)


def _rows(session: LabSession, submission: Submission) -> tuple[Row, ...]:
    return tuple(
        _with_points(_row(session, place, step, submission), step, submission)
        for place, step in enumerate(session.lab.steps)
    )


def _with_points(row: Row, step: Step, submission: Submission) -> Row:
    """Count a pass that the history or the seal confirms. Only the seal vouches for all other points."""
    record, is_trusted = submission.steps.get(step.id, {}), submission.origin != Origin.CHANGED
    if record.get("has_earlier_pass") and not row.passed:
        note = "" if submission.origin == Origin.SEALED else NOT_KEPT.format(title=step.title)
        if record.get("is_waived") and not note:
            note = WAIVED.format(title=step.title)
        row = replace(row, passed=is_trusted, note=note)
    awarded = record.get("awarded") if is_trusted else None
    counted = {"given": record.get("given"), "has_earlier_pass": row.passed, "awarded": awarded}
    if record.get("earned") and not row.passed:
        counted |= {"earned": record["earned"], "maximum": record.get("maximum")} if is_trusted else {}
        row = replace(row, note="" if submission.origin == Origin.SEALED else NOT_KEPT.format(title=step.title))
    if awaits_grading(step, counted):
        row = replace(row, note=NOT_GRADED.format(title=step.title))
    answer = record.get("given") or "" if isinstance(step, Write) else ""
    return replace(row, points=step_points(step, counted), maximum=step.points, answer=answer)


def _row(session: LabSession, place: int, step: Step, submission: Submission) -> Row:
    record = session.record(step)
    row = Row(step.id, step.title, step.kind)
    if record is None:
        return row
    row = replace(row, begun=True, tries=record.tries, hints=record.hints)
    if record.passed is None:
        return replace(row, note=SUPPLIED.format(title=step.title)) if record.was_supplied else row
    row = replace(row, passed=True, seconds=round(max(0.0, record.passed - record.began.time), 1))
    rules = result_rules(session.lab)
    is_confirmed = rules.confirms(step, record, session.run.cluster.seed)
    if is_confirmed is False:
        return replace(row, passed=False, note=NOT_SHOWN.format(title=step.title))
    if rules.needs_seal(step) and submission.origin != Origin.SEALED:
        return replace(row, passed=submission.origin != Origin.CHANGED, note=NOT_KEPT.format(title=step.title))
    if is_confirmed:
        return row
    context = _view(session, place, record, submission.checkpoint.time)
    try:
        is_shown = context is not None and _is_passed(step, record, context)
    except JobFailed:  # an unreadable past says as little as one that is not kept
        context, is_shown = None, False
    right = _is_right(step, record, context) if is_shown else None
    differs = not is_shown or right != _is_right(step, record, None)
    if differs and submission.origin != Origin.CHANGED and _lacks_effects(session.run.cluster, record.judged):
        return replace(row, right=_is_right(step, record, None), note=NO_EFFECTS.format(title=step.title))
    is_ambiguous = differs and _has_simultaneous_fault(session.run.cluster, record.judged)
    if (
        context is None or is_ambiguous
    ):  # then there is the page's word alone, and of a file that was changed not even that
        is_trusted = submission.origin != Origin.CHANGED
        right = _is_right(step, record, None) if is_trusted else None
        needs_seal = record.is_replayed or is_ambiguous
        note = "" if needs_seal and submission.origin == Origin.SEALED else NOT_KEPT.format(title=step.title)
        return replace(row, passed=is_trusted, right=right, note=note)
    if not is_shown:
        return replace(row, passed=False, note=NOT_SHOWN.format(title=step.title))
    return replace(row, right=right)


def _view(session: LabSession, place: int, record: Record, end: float) -> CelContext | None:
    """What the page saw then; None when that is not kept, or the cluster was put back to before it."""
    before = session.lab.steps[max(0, place - session.lab.steps[place].looks_back)]
    judged = record.judged
    if judged is None or judged.time > end or session.record(before) is None:
        return None
    if judged.time < earliest(session.run.cluster) or _was_undone(session.run.cluster, judged):
        return None
    if _precedes_hidden_setup(session.run.cluster, judged):
        return None
    view = ClusterView.then(session.run.cluster, Then(judged.time, judged.revision, judged.seq))
    return replace(session.cel_context(place, view), sent=record.sent)


def _was_undone(cluster: Cluster, judged: Mark) -> bool:
    """Whether a reset removed the history at `judged`. Numbers are never reused, so it left a gap."""
    entries = JournalEntry.objects.filter(cluster=cluster)
    was_reset = entries.filter(seq__gt=judged.seq, kind=Continued.kind, data__how="reset").exists()
    writes = Revision.objects.filter(cluster=cluster, revision=judged.revision)
    return was_reset and not (entries.filter(seq=judged.seq).exists() and writes.exists())


def _precedes_hidden_setup(cluster: Cluster, judged: Mark) -> bool:
    """Whether the history starts again after `judged`. Times cannot tell, because the set-up also erases any reset."""
    entries = JournalEntry.objects.filter(cluster=cluster)
    has_later_setup = entries.filter(seq__gt=judged.seq, kind=Continued.kind, data__how="setup").exists()
    return has_later_setup and not entries.filter(seq__lte=judged.seq).exists()


def _has_simultaneous_fault(cluster: Cluster, judged: Mark | None) -> bool:
    """Whether a fault followed at the same time, as on a paused clock. Its row has no journal position."""
    actions = JournalEntry.objects.filter(cluster=cluster, kind=Intervened.kind)
    return judged is not None and actions.filter(seq__gt=judged.seq, time=judged.time).exists()


def _lacks_effects(cluster: Cluster, judged: Mark | None) -> bool:
    """Whether an instructor's fault before `judged` has no recorded effects, so that a replay can only derive them."""
    faults = JournalEntry.objects.filter(cluster=cluster, kind=Intervened.kind, data__by=TEACHER)
    return judged is not None and faults.filter(seq__lte=judged.seq).exclude(data__has_key="effects").exists()


def _is_passed(step: Step, record: Record, context: CelContext) -> bool:
    given = record.given if record.passing_answer is None else record.passing_answer
    try:
        with needing_every_object():
            return step.judge(context, given).standing == StepStatus.PASSED
    except BadExpression:
        return False


def _is_right(step: Step, record: Record, context: CelContext | None) -> bool | None:
    """Compare a guess with the history, or, where that is gone, with the answer that locked the guess."""
    if not isinstance(step, Predict):
        return None
    truth = step.question.known(context) if context else record.truth
    return step.question.answer.is_met(record.given, truth.value) if truth else None
