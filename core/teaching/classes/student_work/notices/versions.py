"""Reads the rows that the parts of lab pages show. The number of queries does not depend on the number of pages."""

from collections.abc import Callable, Collection
from functools import cache
from itertools import cycle, islice
from typing import Any, NamedTuple

from django.db.models import Count, Max, OuterRef, Q, QuerySet, Subquery, Sum

from core.models import (
    AssignmentWork,
    DemoRun,
    ExamTask,
    LabRun,
    LiveDrill,
    OwnPoll,
    Projection,
    TeamMember,
    Vote,
    WatchedCommand,
)
from core.models.prepared import prepared
from core.teaching.classes.watching.following import current_followers
from core.teaching.classes.watching.projection import is_valid

Row = dict[str, Any]

RUN = "lab", "edition", "step", "steps", "fog", "has_teacher_faults", "cluster__topology"
SCENE = "act", "line", "problem", "acts", "request", "left_at", "is_off_script", "pauses"
TASK = "flags", "is_dropped", "awarded", "exam__ended"
TIMER = "exam__is_paused", "exam__deadline", "exam__stopped_seconds"
WORD = "shown", "classroom__frozen", "classroom__course__closed"
TEAM = "team", "size", "teammates", "live_drill__state", "live_drill__debrief__is_solution_shown"
STUDENT = "enrollment", "enrollment__followers", "invited"
GRADING = (
    "override",
    "is_excused",
    "extension",
    "waited_minutes",
    "enrollment__word",
    "classroom__told",
    "classroom__revealed",
    "classroom__due",
    "classroom__closes",
    "classroom__holds_debriefs",
    "classroom__debriefs_open",
)


class PageKey(NamedTuple):
    """The cluster of a lab page, and the work or the team member if a student has opened the page."""

    cluster_id: int
    work_id: int | None
    member_id: int | None = None


def read_versions(keys: Collection[PageKey], wall: float) -> dict[PageKey, dict[str, Any]]:
    """Return a value for each part of each page, which changes when the part is out of date."""
    clusters = [key.cluster_id for key in keys]
    runs = _by("cluster", clusters, LabRun.objects.all, *RUN)
    demos = _by("cluster", clusters, DemoRun.objects.all, *SCENE)
    tasks = _by("run__cluster", clusters, _tasks, *TASK, *TIMER)
    own = [key.work_id for key in keys if key.work_id]
    works = _by("pk", own, _works, "classroom__course", "classroom__mirrored", *STUDENT, *WORD, *GRADING)
    in_teams = [key.member_id for key in keys if key.member_id]
    members = _by("pk", in_teams, _members, "live_drill__course", "enrollment__word", *STUDENT, *TEAM)
    courses = {work["classroom__course"] for work in works.values()}
    courses |= {member["live_drill__course"] for member in members.values()}
    polls = _by("course", courses, _active_polls, "pk", "phase", "question", "choices", "correct")
    voted = Vote.objects.filter(poll__in=[poll["pk"] for poll in polls.values()]) if polls else ()
    votes = {vote.enrollment_id: vote.choice for vote in voted}
    projections = _by("course", courses, Projection.objects.all, "pk", "enrollment", "requested", "consent")
    team_clusters = {key.cluster_id for key in keys if key.member_id}
    commands = _by("cluster", team_clusters, _command_totals, "last", "count", "ended")

    versions = {}
    for key in keys:
        step: Row = dict(runs.get(key.cluster_id, {}))
        parts: dict[str, Any] = {"step": step, "scene": demos.get(key.cluster_id)}
        if task := tasks.get(key.cluster_id):
            step |= _only(task, TASK)
            parts["timer"] = _timer(task)
        if work := works.get(key.work_id):
            step |= _only(work, GRADING)
            step["is_debrief_due"] = wall >= (work["classroom__debriefs_open"] or 0)
            parts["word"] = _only(work, WORD), work["classroom__mirrored"] == key.work_id
            parts["ballot"] = polls.get(work["classroom__course"]), votes.get(work["enrollment"])
            parts["invitation"] = work["invited"]
            parts["watching"] = _watching(work, key.cluster_id, projections.get(work["classroom__course"]), wall)
        if member := members.get(key.member_id):
            step |= _only(member, ("live_drill__state", "enrollment__word"))
            parts["team"] = _only(member, TEAM)
            parts["ballot"] = polls.get(member["live_drill__course"]), votes.get(member["enrollment"])
            parts["invitation"] = member["invited"]
            parts["watching"] = _watching(member, key.cluster_id, projections.get(member["live_drill__course"]), wall)
            parts["commands"] = commands.get(key.cluster_id, {})
        versions[key] = parts
    return versions


def _timer(task: Row) -> tuple[object, ...]:
    """During a pause, each heartbeat moves the deadline, but the time that is left stays."""
    stopped = task["exam__stopped_seconds"] if task["exam__is_paused"] else 0
    return task["exam__ended"], task["exam__is_paused"], round(task["exam__deadline"] - stopped)


def _watching(student: Row, cluster_id: int, projection: Row | None, wall: float) -> tuple[object, ...]:
    """Who is following the student in this cluster, and any request to project the terminal."""
    is_asked = (
        projection and projection["enrollment"] == student["enrollment"] and is_valid(projection["requested"], wall)
    )
    return current_followers(student["enrollment__followers"], wall, cluster_id), projection if is_asked else None


def _command_totals() -> QuerySet[Any]:
    by_cluster = WatchedCommand.objects.order_by().values("cluster")
    return by_cluster.annotate(last=Max("pk"), count=Count("pk"), ended=Count("status"))


def _tasks() -> QuerySet[Any]:
    flags = Sum("exam__tasks__number", filter=Q(exam__tasks__is_flagged=True))  # a page shows those of all tasks
    return ExamTask.objects.annotate(flags=flags)


def _works() -> QuerySet[Any]:
    return AssignmentWork.objects.annotate(invited=_joinable_drill("classroom__course"))


def _members() -> QuerySet[Any]:
    """The number of teammates and the sum of their IDs change when a student joins or leaves."""
    return TeamMember.objects.order_by().annotate(
        invited=_joinable_drill("live_drill__course"), size=Count("team__members"), teammates=Sum("team__members")
    )


def _joinable_drill(course: str) -> Subquery:
    not_over = LiveDrill.objects.exclude(state__in=LiveDrill.FINAL_STATES)
    return Subquery(not_over.filter(course=OuterRef(course), course__closed=None).values("pk"))


def _active_polls() -> QuerySet[OwnPoll]:
    return OwnPoll.objects.filter(course__closed=None).exclude(phase=OwnPoll.Phase.CLOSED)


def _by(key: str, ids: Collection[int], table: Callable[[], QuerySet[Any]], *fields: str) -> dict[Any, Row]:
    """Repeat the IDs up to a power of two, because each length needs its own statement."""
    rows = _query(key, table, fields)(*islice(cycle(ids), 1 << len(ids).bit_length())) if ids else []
    return {row[0]: dict(zip((key, *fields), row, strict=True)) for row in rows}


@cache
def _query(key: str, table: Callable[[], QuerySet[Any]], fields: tuple[str, ...]) -> Callable[..., list[Any]]:
    def query(*ids: int) -> QuerySet[Any, Any]:
        return table().filter(**{f"{key}__in": ids}).values_list(key, *fields)

    return prepared(query)


def _only(row: Row, fields: tuple[str, ...]) -> Row:
    return {name: row[name] for name in fields}
