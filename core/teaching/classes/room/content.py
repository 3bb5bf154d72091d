"""Decides what the room view shows: a projected terminal, a poll, a live drill, a projected cluster, or else the progress.

Only a lab shows its title, steps, polls and clusters. For a drill, an exam or a game day, any of them could give the cause
or the repair away, so the room view only counts the students.
"""

from collections import Counter
from dataclasses import dataclass

from core.lib.language import tr
from core.models import Assignment, AssignmentWork, Course, LabRun
from core.teaching.classes.assigning.assignments import lab_of
from core.teaching.classes.console.answers import Reveal
from core.teaching.classes.console.progress import seats_of
from core.teaching.classes.live_drills.board.room import LiveContent, live_content, live_title
from core.teaching.classes.live_drills.debrief.slides import Slide, slide_of
from core.teaching.classes.live_drills.lookup import current_live_drill
from core.teaching.classes.room.chart import Bar, Chart, counted_bar
from core.teaching.classes.room.lab_polls import lab_chart
from core.teaching.classes.room.own_polls import active_poll, own_chart
from core.teaching.classes.watching.projection import ProjectedTerminal, projected_terminal
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.runs.activities import LabActivity, activities
from core.teaching.runs.result import is_finished
from core.teaching.runs.shuffling import shuffled

PROGRESS_BARS = 6  # a longer lab has several steps in each bar


@dataclass(frozen=True, slots=True)
class Content:
    """All that the room view's templates know about a class. `student_name` is empty without the student's consent."""

    title: str
    chart: Chart | None = None
    cluster: str = ""
    student_name: str = ""
    joined: int = 0
    progress: tuple[Bar, ...] = ()
    live: LiveContent | None = None
    terminal: ProjectedTerminal | None = None
    slide: Slide | None = None


def content_of(course: Course) -> Content:
    """Return what the room may see now."""
    assignment = course.current
    lab = public_lab(assignment, lab_of(assignment)) if assignment else None
    title = " · ".join(filter(None, (course.name, _title(assignment, lab) if assignment else ""))) or course.code
    if live := current_live_drill(course):
        title = live_title(live)
    if terminal := projected_terminal(course):
        return Content(course.name or course.code, terminal=terminal)
    if poll := active_poll(course):
        return Content(title, chart=own_chart(poll, poll.phase))
    if live and (slide := slide_of(live)):
        return Content(title, chart=slide) if isinstance(slide, Chart) else Content(title, slide=slide)
    if live:
        return Content(title, live=live_content(live))
    if assignment and lab:
        if chart := _projected_chart(assignment, lab):
            return Content(title, chart=chart)
        mirrored = assignment.mirrored
        if mirrored and mirrored.cluster and mirrored.shown != AssignmentWork.Shown.NOT:
            name = mirrored.name if mirrored.shown == AssignmentWork.Shown.NAMED else ""
            return Content(title, cluster=mirrored.cluster.name, student_name=name)
    progress = () if assignment is None else _step_bars(assignment, lab) if lab else _finished_bars(assignment)
    return Content(title, joined=course.enrollments.exclude(joined=None).count(), progress=progress)


def public_lab(assignment: Assignment, lab: Lab | None) -> Lab | None:
    """Return the assignment's lab, or None if the assignment is of a kind that must stay secret."""
    return lab if lab and not lab.drill and assignment.kind == LabActivity.kind else None


def _title(assignment: Assignment, lab: Lab | None) -> str:
    return assignment.title or (lab.translations.say(lab.title) if lab else tr(activities()[assignment.kind].label))


def _projected_chart(assignment: Assignment, lab: Lab) -> Chart | None:
    step = next((step for step in lab.steps if step.id == assignment.projected_step), None)
    if step is None or not hasattr(step, "question"):
        return None
    records = [seat.records.get(step.id, {}) for seat in seats_of(assignment)]
    question = shuffled(step.question, assignment)
    return lab_chart(lab, step, question, records, Reveal(assignment.told.get(step.id, "")))


def _step_bars(assignment: Assignment, lab: Lab) -> tuple[Bar, ...]:
    """Steps have numbers here, because the title of a later step can answer an earlier question."""
    runs = [LabRun(step=seat.step or 0, steps=seat.records) for seat in seats_of(assignment)]
    width = -(-len(lab.steps) // PROGRESS_BARS)
    counts = Counter(run.step // width for run in runs if not is_finished(run, lab))
    bars = []
    for index, start in enumerate(range(0, len(lab.steps), width)):
        first, last = start + 1, min(start + width, len(lab.steps))
        label = tr("Steps {first}–{last}", first=first, last=last) if last > first else tr("Step {first}", first=first)
        bars.append(counted_bar(label, counts[index], len(runs)))
    return (*bars, counted_bar(tr("Finished"), len(runs) - counts.total(), len(runs)))


def _finished_bars(assignment: Assignment) -> tuple[Bar, ...]:
    seats = seats_of(assignment)
    total, finished = len(seats), sum(bool(seat.submissions) for seat in seats)
    return counted_bar(tr("Working"), total - finished, total), counted_bar(tr("Handed in"), finished, total)
