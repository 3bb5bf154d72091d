"""The actions that an instructor applies to a whole class, or to everybody in its current assignment.

Two instructors can use the console at once, so actions use optimistic concurrency. The class counts its actions, and each
request includes the count that its page displayed. If that count is out of date, the request changes nothing and reports the
other instructor's action. The count and the last action are stored in the class's row, so they survive a restart.
"""

from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, replace

from django.db.models import F

from core.lib.language import marked, noted, tr, translate_noted
from core.models import Assignment, AssignmentWork, Course, LiveDrill
from core.simulator.engine.clock import WallClock
from core.teaching.classes.assigning import assignments
from core.teaching.classes.class_settings import courses
from core.teaching.classes.console.answers import Reveal
from core.teaching.classes.enrollment import roster
from core.teaching.classes.faults import assignment_faults
from core.teaching.classes.faults.choices import FaultChoice
from core.teaching.classes.faults.outcomes import Outcome
from core.teaching.classes.live_drills import lifecycle
from core.teaching.classes.live_drills.lookup import current_live_drill
from core.teaching.classes.lookup import current_of
from core.teaching.classes.room.own_polls import project_step
from core.teaching.classes.waiting_line import waiting
from core.teaching.classes.watching import projection
from core.web.common.errors import BadRequest
from core.web.common.forms import FaultForm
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
    fault               a fault from the list, with its `duration`, `is_hidden`, and the seconds for `latecomers`
    verb, target, peer  any other fault verb, which is applied once
    key                 a fault that was added earlier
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
    fault: str = ""
    duration: int | None = None
    is_hidden: bool = False
    latecomers: int | None = None
    key: str = ""


@dataclass(frozen=True, slots=True)
class ClassAction:
    """`message` appears on every console. `run` can return a different message for the instructor who acted, or the
    outcome of a fault, which then replaces `message`. `check` runs first: it completes the arguments, or raises BadRequest.
    """

    message: str
    run: Callable[[Assignment, Arguments], str | Outcome | None]
    check: Callable[[Assignment, Arguments], Arguments] | None = None


@dataclass(frozen=True, slots=True)
class CourseAction:
    """An action that needs no current assignment."""

    message: str
    run: Callable[[Course, Arguments], None]


def perform(course: Course, name: str, arguments: Arguments, by: str) -> str:
    """Run one of ACTIONS and return a message about the result.

    Raises StalePage and BadRequest, or Http404 without an assignment.
    """
    action = ACTIONS[name]
    if isinstance(action, ClassAction) and action.check:
        arguments = action.check(current_of(course), arguments)
    message = action.message.format(
        who=by or ANONYMOUS, verb=arguments.verb, target=arguments.target, step=arguments.step
    )
    record_action(course, message, arguments.seen)
    if isinstance(action, CourseAction):
        previous = last_action(course)
        action.run(course, arguments)
        return previous
    result = action.run(current_of(course), arguments)
    if not isinstance(result, Outcome):
        return result or last_action(course)
    entry = result.log_entry(by or ANONYMOUS, arguments.verb, arguments.target, MESSAGE_MAX)
    Course.objects.filter(pk=course.pk, acts=course.acts).update(said=entry[:MESSAGE_MAX])
    return result.message()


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
    message, assignment = translate_noted(course.said), course.current
    if assignment is None:
        return message
    for step_id in assignment.told:
        is_named = step_id and step_id in message and course.said.endswith(f"“{step_id}”")
        if is_named and (lab := assignments.lab_of(assignment)):
            before, _, after = message.rpartition(step_id)
            return before + lab.translations.say(lab.title_of(step_id)) + after
    return message


def _check_fault(assignment: Assignment, arguments: Arguments) -> Arguments:
    """Return the arguments with the verb and the target that the log names."""
    has_options = arguments.duration or arguments.is_hidden or arguments.latecomers
    if arguments.fault or has_options or not arguments.verb:
        if arguments.verb or arguments.target or arguments.peer:
            raise BadRequest(tr("`verb`, `target` and `peer` cannot be combined with the other fields of a fault"))
        choice = FaultChoice.parse(arguments.fault)
        assignment_faults.check(assignment, choice, is_hidden=arguments.is_hidden, latecomers=arguments.latecomers or 0)
        return replace(arguments, verb=choice.verb, target=choice.target)
    FaultForm.read({"verb": arguments.verb})
    if not arguments.target:
        raise BadRequest(tr("name the target of the fault"))
    return arguments


def _inject_fault(assignment: Assignment, arguments: Arguments) -> Outcome:
    """Apply the same fault to every cluster. In a suspended cluster, it takes effect when the cluster resumes."""
    if not arguments.fault:
        return assignment_faults.apply_verb(assignment, arguments.verb, arguments.target, arguments.peer)
    choice, latecomers = FaultChoice.parse(arguments.fault), arguments.latecomers or 0
    return assignment_faults.apply_choice(
        assignment, choice, arguments.duration, is_hidden=arguments.is_hidden, latecomers=latecomers
    )


def _find_fault(assignment: Assignment, arguments: Arguments) -> Arguments:
    """Return the arguments with the verb and the target of the fault `key`."""
    for status in assignment_faults.statuses(assignment):
        if status.fault.key == arguments.key:
            return replace(arguments, verb=status.fault.verb, target=status.fault.target)
    raise BadRequest(tr("this fault has already ended"))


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
    """Project a student's cluster in place of a poll or a terminal. Without a student, stop projecting it."""
    assignment.mirrored = _work(assignment, arguments)
    assignment.save(update_fields=["mirrored"])
    if assignment.mirrored:
        project_step(assignment.course, "")
        projection.stop(assignment.course)


def _remove(course: Course, arguments: Arguments) -> None:
    for enrollment in course.enrollments.filter(pk=arguments.student or 0):
        roster.forget(enrollment)


def _select(course: Course, arguments: Arguments) -> None:
    """Make an assignment the current one. The room view shows no cluster of another assignment."""
    for assignment in course.assignments.filter(pk=arguments.assignment or 0):
        if assignment.pk != course.current_id:
            projection.stop_projecting_cluster(course)
        course.current = assignment
        course.save(update_fields=["current"])


def _close(course: Course, arguments: Arguments) -> None:
    courses.close(course)
    if live := current_live_drill(course):
        with suppress(LiveDrill.DoesNotExist):  # the periodic job has canceled it first
            lifecycle.sync(live)


def _work(assignment: Assignment, arguments: Arguments) -> AssignmentWork | None:
    return None if arguments.student is None else assignment.students.filter(pk=arguments.student).first()


ACTIONS: dict[str, ClassAction | CourseAction] = {
    "freeze": ClassAction(noted("{who} paused all clusters"), lambda room, _: assignments.freeze(room, frozen=True)),
    "thaw": ClassAction(noted("{who} resumed all clusters"), lambda room, _: assignments.freeze(room, frozen=False)),
    "fault": ClassAction(noted("{who} started to apply “{verb} {target}”"), _inject_fault, _check_fault),
    "end-fault": ClassAction(
        noted("{who} ended “{verb} {target}”"),
        lambda assignment, arguments: assignment_faults.end(assignment, arguments.key),
        _find_fault,
    ),
    "withdraw-fault": ClassAction(
        noted("{who} withdrew “{verb} {target}” for latecomers"),
        lambda assignment, arguments: assignment_faults.withdraw(assignment, arguments.key),
        _find_fault,
    ),
    "tell": ClassAction(noted("{who} changed the visibility of the poll “{step}”"), _reveal),
    "mirror": ClassAction(noted("{who} changed what the projector shows"), _project),
    "select": CourseAction(noted("{who} selected another assignment"), _select),
    "remove": CourseAction(noted("{who} removed a student"), _remove),
    "admit": CourseAction(noted("{who} let everyone in"), lambda course, _: waiting.admit_all(course)),
    "close": CourseAction(noted("{who} ended the class"), _close),
    "delete": CourseAction(noted("{who} deleted the class"), lambda course, _: courses.delete(course)),
}
"""By the last segment of the action's URL."""
