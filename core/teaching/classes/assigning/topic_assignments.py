"""Assigns the core exercises of one topic, or of the whole course, with a week for each topic."""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime, time, timedelta
from statistics import mode
from zoneinfo import ZoneInfo

from core.models import Assignment, Course
from core.teaching.classes.assigning import assignments, pinning, weeks
from core.teaching.classes.assigning.assignments import Schedule
from core.teaching.classes.class_settings import courses
from core.teaching.classes.grading import grade_changes
from core.teaching.classes.grading.grade_history import Reason
from core.teaching.runs.progress import Item, Progress
from core.teaching.topics.topics import DEMO, LAB, Topic

LAST_MINUTE = time(23, 59)


@dataclass
class Assigned:
    """The numbers of new and of existing assignments, and the titles of the exercises that this server cannot run."""

    added: int = 0
    existing: int = 0
    unavailable: list[str] = field(default_factory=list)


def week_schedule(first_day: date, zone: str) -> Schedule:
    """Return a schedule that opens at the start of a local day, and is due at the end of the seventh."""
    opens = datetime.combine(first_day, time.min, ZoneInfo(zone))
    due = datetime.combine(first_day + timedelta(days=6), LAST_MINUTE, ZoneInfo(zone))
    return Schedule(opens=opens.timestamp(), due=due.timestamp())


def assign_topics(
    course: Course, topics: Sequence[Topic], start: date, reason_to_move: Reason | None = None, *, author: str = ""
) -> Assigned:
    """Add the exercises that the class lacks, in one transaction. Raises BadRequest.

    The first topic's week begins on `start`. Existing weeks and assignments get the new dates only with a `reason_to_move`.
    """
    moves = reason_to_move is not None
    reason = reason_to_move or Reason(author)
    plan = _plan(course, topics, start)
    # This reads the files of every exercise, which must not happen while the database is locked.
    result = Assigned(unavailable=[item.title for item in plan if not item.is_available])
    with courses.locked(course) as row:
        if moves and row.is_weighted:
            _move_weeks(row, topics, plan, reason)
        earlier_weeks = set(row.weeks.all())
        existing = {(each.kind, each.lab): each for each in row.assignments.order_by("-pk")}
        for item, schedule in plan.items():
            if assignment := existing.get((item.registered_kind, item.name)):
                result.existing += 1
                if not moves or (row.is_weighted and assignment.week_id):
                    continue
                grade_changes.reschedule(assignment, _moved(assignment, schedule), reason)
                if assignment.closes or assignment.weight is not None:  # a week would replace them
                    continue
            elif item.is_available:
                result.added += 1
                assignment = assignments.add(row, item.registered_kind, item.name, schedule)
            if assignment and row.is_weighted:
                week = weeks.week_for(row, {"opens": schedule.opens, "due": schedule.due})
                if week in earlier_weeks:
                    weeks.include(week, assignment, reason)
                else:
                    week.assignments.add(assignment)
    return result


def _move_weeks(course: Course, topics: Sequence[Topic], plan: dict[Item, Schedule], reason: Reason) -> None:
    """Move the week that has most of each topic, to the dates that the plan has for most of its exercises."""
    planned = {item.name: schedule for item, schedule in plan.items()}
    members = list(course.assignments.filter(lab__in=planned).exclude(week=None).order_by("pk"))
    weeks_by_topic = [[each.week_id for each in members if each.week_id and each.lab in topic.core] for topic in topics]
    for week in course.weeks.filter(pk__in=[mode(ids) for ids in weeks_by_topic if ids]):
        schedule = mode(planned[each.lab] for each in members if each.week_id == week.pk)
        weeks.reschedule(week, replace(schedule, title=week.title, closes=week.closes), reason)


def _plan(course: Course, topics: Sequence[Topic], start: date) -> dict[Item, Schedule]:
    later = {name for topic in topics for name in _added_since_assignment(course, topic)}
    return {
        item: week_schedule(start + timedelta(weeks=topic.week - topics[0].week), course.time_zone)
        for topic in topics
        for item in Progress().of_topic(topic).items
        if item.kind != DEMO and item.name not in later
    }


def _added_since_assignment(course: Course, topic: Topic) -> set[str]:
    """Return the labs that the class lacks because the core gained them later. They would change a week's grades."""
    if not topic.added:
        return set()
    assigned = list(course.assignments.filter(kind=LAB, lab__in=topic.core))
    releases = set(map(pinning.first_release_of, assigned)) - {""}
    return topic.added_after(releases).difference(assignment.lab for assignment in assigned)


def _moved(assignment: Assignment, week: Schedule) -> Schedule:
    """Keep the rest of the assignment's policy. Raises BadRequest if it would close before it is due."""
    return replace(assignments.schedule_of(assignment), opens=week.opens, due=week.due)
