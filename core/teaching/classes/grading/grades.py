"""The grade of one student in one assignment, from the stored score and the due date. Pure."""

from collections.abc import Iterable, Sequence
from dataclasses import asdict, dataclass
from enum import StrEnum
from math import inf
from typing import Any, NamedTuple

from core.lib.language import marked


@dataclass(frozen=True, slots=True)
class Submission:
    """One hand-in: its wall-clock time, its points, and the seconds spent until then."""

    time: float
    points: float
    seconds: float


class Attempt(NamedTuple):
    """The points of one run, and the wall-clock times of its last written answer and of its cluster's deletion."""

    points: float
    answered: float
    ended: float
    history: Sequence[list[float]] = ()


class Work(NamedTuple):
    """The columns of an `AssignmentWork` row that a grade needs. The defaults describe a person who has no row."""

    pk: int = 0
    joined: float | None = None
    extension: float | None = None
    points: float = 0
    maximum: float | None = None
    active_seconds: float = 0
    reported_seconds: float | None = None
    submissions: Any = ()
    scored: float = 0
    attempt: int = 1
    granted_attempts: int = 0
    extra_minutes: int = 0
    override: float | None = None
    is_excused: bool = False
    needs_review: bool = False
    point_history: Any = ()
    waited_minutes: int = 0
    used_extension: float | None = None

    @classmethod
    def of(cls, row: object) -> Work:
        """Return the columns of a model instance."""
        return cls._make(getattr(row, name) for name in cls._fields)

    @property
    def seconds(self) -> float:
        """The time spent so far."""
        return self.active_seconds if self.reported_seconds is None else self.reported_seconds

    def deadline(self, date: float) -> float:
        """Return the student's own version of an assignment's date. An extension counts only while it is later."""
        return max(date, self.extension or date) + 60 * self.waited_minutes


class Status(StrEnum):
    """Each value is a marked string."""

    NOT_STARTED = marked("not started")
    STARTED = marked("in progress")
    OVERDUE = marked("overdue")
    ON_TIME = marked("handed in")
    LATE = marked("handed in late")
    GRADED = marked("graded manually")
    EXCUSED = marked("excused")


class Grade(NamedTuple):
    """A point of homework counts from the time of its check, and one of an exam from the exam's end.

    `handed_in` and `minutes_late` are those of the last point, or without points those of the hand-in.
    """

    work: Work
    status: Status
    due: float | None
    seconds: float | None
    points: float | None = None
    points_on_time: float | None = None
    handed_in: float | None = None
    minutes_late: int = 0

    @property
    def note(self) -> str:
        """The marked reason why the earned points do not count, or an empty string."""
        return self.status.value if self.status in (Status.GRADED, Status.EXCUSED) else ""

    @property
    def is_handed_in(self) -> bool:
        """Whether the work is finished, handed in or closed. The points of homework count before that."""
        return bool(self.work.submissions)

    @property
    def is_pending(self) -> bool:
        """Whether the student still owes the work."""
        return not (self.is_handed_in or self.note)

    @property
    def needs_review(self) -> bool:
        """Whether an undecided check can still change the grade."""
        return self.work.needs_review and self.work.override is None and not self.work.is_excused


def without_noise(points: float) -> float:
    """Remove the error of floating-point arithmetic, so that full points equal the maximum. It changes no total."""
    return round(points, 10)


def rises(history: Iterable[Sequence[float]]) -> list[list[float]]:
    """Return the pairs of a time and points that have more points than every earlier pair, oldest first."""
    kept: list[list[float]] = []
    for time, points in sorted(history, key=lambda pair: (pair[0], -pair[1])):
        if points > (kept[-1][1] if kept else 0):
            kept.append([time, points])
    return kept


def history_of(work: Work) -> Sequence[Sequence[float]]:
    """Return the rises of the points of homework. Earlier releases stored only the hand-ins and the last rise."""
    return work.point_history or rises((each["time"], each["points"]) for each in collected(work).submissions)


def regraded_history(work: Work, attempts: list[Attempt]) -> list[list[float]]:
    """Return the history that the attempts have after an instructor's change.

    Points without a time, such as those of an earlier release, are spread over the stored rises before the first dated one.
    """
    pairs = [pair for attempt in attempts for pair in attempt.history]
    dated = [pair for pair in pairs if pair[0]]
    undated = max((points for time, points in pairs if not time), default=0)
    if work.points > best_of(attempts):  # the run was not archived
        undated = work.points
    first = min((time for time, _ in dated), default=inf)
    stored = history_of(work)
    earlier = [pair for pair in stored if pair[0] < first] or stored[:1]
    return rises([*dated, *([time, round(undated * points / earlier[-1][1], 2)] for time, points in earlier)])


def adjusted(submissions: list[dict[str, float]], answered: float, change: float) -> list[dict[str, float]]:
    """Change the points of the submissions that contain an answer. A later answer counts as handed in when it was given."""
    if change > 0 and submissions and submissions[-1]["time"] < answered:
        submissions = [*submissions, submissions[-1] | {"time": answered}]
    return [
        each | {"points": round(each["points"] + change, 2)} if each["time"] >= answered else each
        for each in submissions
    ]


def best_of(attempts: list[Attempt]) -> float:
    """Return the points of the best attempt."""
    return max((attempt.points for attempt in attempts), default=0)


def adjusted_by_attempt(
    submissions: list[dict[str, float]], answered: float, before: list[Attempt], after: list[Attempt]
) -> list[dict[str, float]]:
    """Like `adjusted`, for several attempts. Each submission follows the best attempt that had started by its time."""
    applied, start = 0.0, answered
    for count, attempt in enumerate(after, 1):
        change = best_of(after[:count]) - best_of(before[:count])
        if applied and all(each["time"] < start for each in submissions):  # a later attempt may become the best
            start = max(start, attempt.answered)
        submissions = adjusted(submissions, start, change - applied)
        applied, start = change, max(answered, attempt.ended)
    return submissions


def rescaled(submissions: list[dict[str, float]], before: float, after: float) -> list[dict[str, float]]:
    """Return the submissions after a regrade of the best score. Each keeps its time and its share of that score."""
    return [each | {"points": round(after * each["points"] / before, 2) if before else after} for each in submissions]


def improvements(attempts: list[Submission]) -> list[Submission]:
    """Return the first attempt, and each one that is better than all before it."""
    kept: list[Submission] = []
    for attempt in attempts:
        if not kept or attempt.points > kept[-1].points:
            kept.append(attempt)
    return kept


def collected(work: Work) -> Work:
    """Return the work as if it had been handed in with its last point."""
    if work.joined is None or any(each["points"] >= work.points for each in work.submissions):
        return work
    last = Submission(work.scored or work.joined, work.points, work.seconds)
    return work._replace(submissions=[*work.submissions, asdict(last)])


def minutes_late(time: float, due: float | None) -> int:
    """The due minute itself is on time: 23:59:40 meets a due date of 23:59."""
    return 0 if due is None or time < due else int((time - due) // 60)


def grade_of(work: Work, due: float | None, now: float) -> Grade:
    """Return the final grade. An excused student has no points, and a manual grade counts as on time."""
    earned = _earned_grade(work, due, now)
    if work.is_excused:
        return earned._replace(status=Status.EXCUSED, points=None, points_on_time=None, minutes_late=0)
    if work.override is not None:
        return earned._replace(status=Status.GRADED, points=work.override, points_on_time=work.override, minutes_late=0)
    return earned


def _earned_grade(work: Work, due: float | None, now: float) -> Grade:
    due = None if due is None else work.deadline(due)
    seconds = None if work.joined is None else work.seconds
    history = work.point_history or [(each["time"], each["points"]) for each in work.submissions]
    if not history:
        return Grade(work, _open_status(work, due, now), due, seconds)
    time, points = history[-1] if work.point_history else next(pair for pair in history if pair[1] == history[-1][1])
    late = minutes_late(time, due)
    on_time = max((each for gained, each in history if not minutes_late(gained, due)), default=0) if late else points
    if not work.submissions:
        return Grade(work, _open_status(work, due, now), due, seconds, points, on_time, time, late)
    for submission in work.submissions:
        if submission["points"] == points:
            seconds = submission["seconds"]
            break
    return Grade(work, Status.LATE if late else Status.ON_TIME, due, seconds, points, on_time, time, late)


def _open_status(work: Work, due: float | None, now: float) -> Status:
    if minutes_late(now, due):
        return Status.OVERDUE
    return Status.NOT_STARTED if work.joined is None else Status.STARTED
