"""Where a cluster is in relation to a visited step: still at it, past it, or back before it."""

from core.journal.events import Continued
from core.models import JournalEntry, LabRun
from core.teaching.attribution import authors
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.steps import ActStep, Predict, Step
from core.teaching.exercise_format.steps.act import has_cluster_goal
from core.teaching.expressions.cel_context import Mark
from core.teaching.runs import setup_runner
from core.teaching.runs.records import Record, record_of


def is_start_undone(run: LabRun, record: Record) -> bool:
    """Return whether a restore has taken the cluster back to before the step began, and it lacks the step's work."""
    return not record.has_work() and _is_gone(run, record)


def has_gone_back(run: LabRun, lab: Lab) -> bool:
    """Return whether the cluster has lost the work of the last task before the current step, or its supplied work."""
    record = record_of(run.steps[lab.steps[run.step].id])
    if isinstance(lab.steps[run.step], ActStep) and (record.has_work() or record.is_supplied):
        return not record.has_work()
    tasks = [step.id for step in lab.steps[: run.step] if isinstance(step, ActStep) and step.id in run.steps]
    previous = record_of(run.steps[tasks[-1]]) if tasks else None
    return bool(previous and previous.work_changes and not previous.has_work())


def has_moved_on(run: LabRun, lab: Lab) -> bool:
    """Return whether a set-up, a task or the student has changed the cluster after the current step."""
    later = [(step, record_of(run.steps[step.id])) for step in lab.steps[run.step + 1 :] if step.id in run.steps]
    current = lab.steps[run.step]
    judged = record_of(run.steps[current.id]).judged
    passed = judged if judged and not isinstance(current, Predict) else Mark(0, 0, 0)  # a verdict comes in a later step
    done = (record for step, record in later if _has_changed_cluster(step, record))
    if any((record.judged or record.began).seq >= passed.seq for record in done):
        return True
    if any(setup_runner.is_applied(run, step) for step, _ in later):
        return True
    following = next((record.began for _, record in later if not _is_gone(run, record)), None)
    if following is None:
        return False
    # The student can return to pass this step or an earlier one.
    left = after_earlier_tasks(run, lab, following, passed)
    return authors.has_acted(run.cluster, left.revision, left.seq)


def after_earlier_tasks(run: LabRun, lab: Lab, *positions: Mark) -> Mark:
    """Return the latest of these positions and of the passes of the tasks before the current step."""
    earlier = [step.id for step in lab.steps[: run.step] if isinstance(step, ActStep) and step.id in run.steps]
    tasks = [record_of(run.steps[step_id]) for step_id in earlier]
    passes = [task.judged for task in tasks if task.judged and task.has_work()]
    return max([*positions, *passes], key=lambda position: (position.seq, position.revision))


def _has_changed_cluster(step: Step, record: Record) -> bool:
    """A task that only asks for files has not, unless the solution's cluster came with them."""
    is_supplied_task = isinstance(step, ActStep) and record.is_supplied
    return record.has_work() and (has_cluster_goal(step) or is_supplied_task)


def _is_gone(run: LabRun, record: Record) -> bool:
    """Whether the history lacks the step's start. A restore leaves a gap in the journal."""
    if record.is_ahead:
        return True
    start = max(record.began.seq, record.replayed_at)  # a replay reuses the numbers of the student's own history
    entries = JournalEntry.objects.filter(cluster_id=run.cluster_id)
    resets = entries.filter(seq__gt=start, kind=Continued.kind, data__how="reset")
    return resets.exists() and not entries.filter(seq=start).exists()
