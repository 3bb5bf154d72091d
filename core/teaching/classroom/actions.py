"""The actions that an instructor applies to a whole class, or to everybody in its current assignment.

Two instructors can use the console at once, so actions use optimistic concurrency. The class counts its actions, and each
request includes the count that its page displayed. If that count is out of date, the request changes nothing and reports the
other instructor's action. The count and the last action are stored in the class's row, so they survive a restart.
"""

from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass

from django.db.models import F

from core.lib.language import marked, noted, retold, tr, trn
from core.models import Assignment, AssignmentWork, Course
from core.simulator.engine.clock import WallClock
from core.teaching.classroom import assignments, courses, roster, waiting
from core.teaching.classroom.answers import Reveal
from core.teaching.classroom.live import lifecycle
from core.teaching.classroom.live.lookup import current_live_drill
from core.teaching.classroom.lookup import current_of
from core.teaching.classroom.room.own_polls import project_step
from core.web.common.access.visitor import TEACHER
from core.web.common.errors import REFUSALS
from core.web.dashboard.actions import break_or_heal
from core.web.dashboard.templatetags.formatting import span

ANONYMOUS = noted("an instructor")
STALE_PAGE = marked(
    "your action was not applied, because the class has changed: {said}, {ago} ago. Check the page and try again"
)
MESSAGE_MAX = 200  # characters


class StalePage(Exception):
    """Another instructor acted after this page was loaded. The message describes that action."""


@dataclass(frozen=True, slots=True)
class Arguments:
    """The validated fields of a request. Each action uses only some of them.

    seen                the number of actions that the page displayed; None skips the check
    verb, target, peer  a fault
    step, shown         the id of a step, and how much of its poll to display (a value of `Reveal`)
    student             the ID of an `AssignmentWork` to project, or of an `Enrollment` to remove
    assignment          the ID of an assignment
    """

    seen: int | None = None
    verb: str = ""
    target: str = ""
    peer: str = ""
    step: str = ""
    shown: str = Reveal.HIDDEN
    student: int | None = None
    assignment: int | None = None


@dataclass(frozen=True, slots=True)
class ClassAction:
    """`message` appears on every console. `run` can return a different message for the instructor who acted."""

    message: str
    run: Callable[[Assignment, Arguments], str | None]


@dataclass(frozen=True, slots=True)
class CourseAction:
    """An action that needs no current assignment."""

    message: str
    run: Callable[[Course, Arguments], None]


def perform(course: Course, name: str, arguments: Arguments, by: str) -> str:
    """Run one of ACTIONS and return a message about the result. Raises StalePage, or Http404 without an assignment."""
    action = ACTIONS[name]
    message = action.message.format(
        who=by or ANONYMOUS, verb=arguments.verb, target=arguments.target, step=arguments.step
    )
    record_action(course, message, arguments.seen)
    if isinstance(action, CourseAction):
        said = last_action(course)
        action.run(course, arguments)
        return said
    return action.run(current_of(course), arguments) or last_action(course)


def record_action(course: Course, message: str, seen: int | None = None) -> None:
    """Count an action, and store its description for every console. Raises StalePage."""
    rows = Course.objects.filter(pk=course.pk)
    if seen is not None:
        rows = rows.filter(acts=seen)
    is_current = rows.update(acts=F("acts") + 1, said=message[:MESSAGE_MAX], acted=WallClock().wall())
    course.refresh_from_db()
    if not is_current:
        raise stale_page(course)


def stale_page(course: Course) -> StalePage:
    """Return the error for a page that does not show the last action yet."""
    return StalePage(tr(STALE_PAGE, said=last_action(course), ago=span(WallClock().wall() - course.acted)))


def last_action(course: Course) -> str:
    """Describe the last action in the reader's language. A step is stored by its id and displayed by its title."""
    message, assignment = retold(course.said), course.current
    if assignment is None:
        return message
    for step_id in assignment.told:
        is_named = step_id and step_id in message and course.said.endswith(f"“{step_id}”")
        if is_named and (lab := assignments.lab_of(assignment)):
            before, _, after = message.rpartition(step_id)
            return before + lab.translations.say(lab.title_of(step_id)) + after
    return message


def _inject_fault(assignment: Assignment, arguments: Arguments) -> str:
    """Apply the same fault to every cluster. In a suspended cluster, it takes effect when the cluster resumes."""
    fault = {"verb": arguments.verb, "target": arguments.target, "peer": arguments.peer}
    refused: Counter[str] = Counter()
    works = list(assignment.students.exclude(cluster=None).select_related("cluster"))
    for work in works:
        assert work.cluster is not None
        try:
            break_or_heal(work.cluster, fault, by=TEACHER)
        except REFUSALS as error:  # this cluster already has the fault, or lacks the target
            refused[str(error)] += 1
    done = trn("applied to {count} cluster", "applied to {count} clusters", len(works) - refused.total())
    others = (tr("skipped {number}: {why}", number=number, why=retold(why)) for why, number in refused.most_common())
    return "; ".join([done, *others])


def _reveal(assignment: Assignment, arguments: Arguments) -> None:
    """Set how much of a poll the class sees. A poll with visible responses moves into the room view."""
    step = arguments.step
    if arguments.shown == Reveal.TRUTH or assignment.has_revealed(step):  # hiding it again unlocks no prediction
        assignment.revealed = sorted({*assignment.revealed, step})
    assignment.told[step] = arguments.shown
    assignment.save(update_fields=["told", "revealed"])
    if arguments.shown:
        project_step(assignment.course, step)


def _project(assignment: Assignment, arguments: Arguments) -> None:
    """Show a student's cluster on the projector. Without a student, clear the projector."""
    assignment.mirrored = _work(assignment, arguments)
    assignment.save(update_fields=["mirrored"])
    if assignment.mirrored:
        project_step(assignment.course, "")


def _remove(course: Course, arguments: Arguments) -> None:
    for enrollment in course.enrollments.filter(pk=arguments.student or 0):
        roster.forget(enrollment)


def _select(course: Course, arguments: Arguments) -> None:
    """Make an assignment the current one."""
    for assignment in course.assignments.filter(pk=arguments.assignment or 0):
        course.current = assignment
        course.save(update_fields=["current"])


def _close(course: Course, arguments: Arguments) -> None:
    courses.close(course)
    if live := current_live_drill(course):
        lifecycle.sync(live)


def _work(assignment: Assignment, arguments: Arguments) -> AssignmentWork | None:
    return None if arguments.student is None else assignment.students.filter(pk=arguments.student).first()


ACTIONS: dict[str, ClassAction | CourseAction] = {
    "freeze": ClassAction(noted("{who} paused all clusters"), lambda room, _: assignments.freeze(room, frozen=True)),
    "thaw": ClassAction(noted("{who} resumed all clusters"), lambda room, _: assignments.freeze(room, frozen=False)),
    "fault": ClassAction(noted("{who} applied “{verb} {target}” to all clusters"), _inject_fault),
    "tell": ClassAction(noted("{who} changed the visibility of the poll “{step}”"), _reveal),
    "mirror": ClassAction(noted("{who} changed what the projector shows"), _project),
    "select": CourseAction(noted("{who} selected another assignment"), _select),
    "remove": CourseAction(noted("{who} removed a student"), _remove),
    "admit": CourseAction(noted("{who} let everyone in"), lambda course, _: waiting.admit_all(course)),
    "close": CourseAction(noted("{who} ended the class"), _close),
    "delete": CourseAction(noted("{who} deleted the class"), lambda course, _: courses.delete(course)),
}
"""By the last segment of the action's URL."""
