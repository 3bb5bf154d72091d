"""Assigns the core exercises of one topic, or of the whole course, with a week for each topic."""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime, time, timedelta
from zoneinfo import ZoneInfo

from core.models import Assignment, Course
from core.teaching.classroom import assignments, courses, grade_changes
from core.teaching.classroom.assignments import Schedule
from core.teaching.labs.course.topics import DEMO, Topic
from core.teaching.labs.runs.progress import Item, Progress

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
    course: Course, topics: Sequence[Topic], start: date, reason_to_move: grade_changes.Reason | None = None
) -> Assigned:
    """Add the exercises that the class lacks, in one transaction. Raises BadRequest.

    The first topic's week begins on `start`. Existing assignments get the new dates only with a `reason_to_move`.
    """
    plan = _plan(topics, start, course.time_zone)
    # This reads the files of every exercise, which must not happen while the database is locked.
    result = Assigned(unavailable=[item.title for item in plan if not item.is_available])
    with courses.locked(course) as row:
        existing = {(each.kind, each.lab): each for each in row.assignments.order_by("-pk")}
        for item, schedule in plan.items():
            if assignment := existing.get((item.registered_kind, item.name)):
                result.existing += 1
                if reason_to_move is not None:
                    grade_changes.reschedule(assignment, _moved(assignment, schedule), reason_to_move)
            elif item.is_available:
                result.added += 1
                assignments.add(row, item.registered_kind, item.name, schedule)
    return result


def _plan(topics: Sequence[Topic], start: date, zone: str) -> dict[Item, Schedule]:
    return {
        item: week_schedule(start + timedelta(weeks=topic.week - topics[0].week), zone)
        for topic in topics
        for item in Progress().of_topic(topic).items
        if item.kind != DEMO
    }


def _moved(assignment: Assignment, week: Schedule) -> Schedule:
    """Keep the rest of the assignment's policy. Raises BadRequest if it would close before it is due."""
    return replace(assignments.schedule_of(assignment), opens=week.opens, due=week.due)
