"""The rules of an assignment for one student: its closing date, attempts, extra time and debriefs.

Only this module interprets those fields. A closed run stores no new pass, so no later score or regrade can count one.
"""

from dataclasses import dataclass
from typing import Protocol

from core.lib.language import phrase
from core.models import Assignment, AssignmentWork, Cluster, LiveDrill
from core.models.cluster_ownership import ownership_of
from core.teaching.exercise_format.steps import Diagnose, Predict, Step, Write

MINUTE = 60
ALREADY = 0.0  # a closing time that has passed

CLOSED = phrase("This assignment is closed, so you cannot earn more points.")
NO_ANSWERS_LEFT = phrase("You have used all your attempts at this question.")
DEBRIEF_HELD = phrase("Your instructor opens the debrief later.")


class Grants(Protocol):
    """What one student has been granted. `AssignmentWork` describes the fields."""

    @property
    def extension(self) -> float | None:
        """The student's own due date."""

    @property
    def granted_attempts(self) -> int:
        """The student's own number of attempts."""

    @property
    def extra_minutes(self) -> int:
        """The student's own extra time."""

    @property
    def waited_minutes(self) -> int:
        """The time in line by which the student's deadlines move."""


@dataclass(frozen=True, slots=True)
class Policy:
    """The defaults are those of private practice. Times are wall-clock seconds.

    `is_live` marks a team's run in a live drill. It has no diagnosis, and the team can neither give up nor start over.
    """

    closes: float | None = None
    debriefs_open: float | None = None
    attempts: int = 1
    answer_attempts: int | None = None
    extra_minutes: int = 0
    is_graded: bool = False
    holds_without_date: bool = False
    refuses_preparation: bool = False
    is_live: bool = False

    def is_closed(self, now: float) -> bool:
        """Return whether it is too late to start, and to earn points outside a running exam."""
        return self.closes is not None and now >= self.closes

    def holds_debrief(self, now: float) -> bool:
        """Return whether it is too early for a debrief."""
        return self.holds_without_date if self.debriefs_open is None else now < self.debriefs_open

    def exam_deadline(self, started: float, minutes: int) -> float:
        """Return when an exam ends. The closing date shortens its regular time, but not its extra time."""
        regular = started + MINUTE * minutes
        return min(regular, self.closes or regular) + MINUTE * self.extra_minutes

    def exam_deadline_after_class(self, closed: float) -> float:
        """Return when a running exam ends at the latest, if the class has ended. Extensions and extra time still apply."""
        return max(closed, self.closes or closed) + MINUTE * self.extra_minutes

    def limits_answers(self, step: Step) -> bool:
        """Return whether the attempts at this step are limited. Only a question that can be guessed has a limit."""
        if self.answer_attempts is None or isinstance(step, Predict):
            return False
        return (
            bool(step.accepted) if isinstance(step, Write) else isinstance(step, Diagnose) or hasattr(step, "question")
        )

    def answer_refusal(self, step: Step, tries: int, now: float) -> str:
        """Return why the step takes no answer after `tries` attempts, or an empty string."""
        if self.is_closed(now):
            return CLOSED
        return NO_ANSWERS_LEFT if self.limits_answers(step) and tries >= (self.answer_attempts or 0) else ""


def policy_in(assignment: Assignment, grants: Grants) -> Policy:
    """Return a student's policy. An extension outlasts the closing date and the end of the class.

    Ending the class closes exams and work with a deadline. Students can still finish the lab of a lecture.
    """
    is_graded = assignment.kind == "exam" or assignment.due is not None or assignment.closes is not None
    waited = MINUTE * grants.waited_minutes
    ends = (assignment.closes and assignment.closes + MINUTE + waited, assignment.closed if is_graded else None)
    closes = min((end for end in ends if end is not None), default=None)
    if closes is not None and grants.extension is not None:
        closes = max(closes, grants.extension + MINUTE + waited)
    return Policy(
        closes,
        assignment.debriefs_open,
        max(assignment.attempts, grants.granted_attempts),
        assignment.answer_attempts,
        assignment.extra_minutes + grants.extra_minutes,
        is_graded,
        assignment.holds_debriefs,
        assignment.refuses_preparation,
    )


def holds_debriefs(assignment: Assignment, now: float) -> bool:
    """Return whether the debriefs are closed. They open for all students together."""
    return policy_in(assignment, AssignmentWork()).holds_debrief(now)


def policy_of(work: AssignmentWork | None) -> Policy:
    """Return the policy of a student's run, or that of private practice."""
    return policy_in(work.classroom, work) if work else Policy()


def policy_of_live_drill(live: LiveDrill) -> Policy:
    """Return the policy of a team's run. It closes when the live drill ends. Its debrief opens with the room's solution."""
    return Policy(
        closes=ALREADY if live.is_over else None,
        holds_without_date=not live.is_solution_shown,
        refuses_preparation=True,
        is_live=True,
    )


def policy_of_cluster(cluster: Cluster) -> Policy:
    """Return the policy of the run in a cluster. A run whose student or team is gone is closed."""
    ownership = ownership_of(cluster.pk) if cluster.guest else None
    if ownership is None or not ownership.is_for_students:
        return Policy()
    if ownership.live_drill is not None:
        return policy_of_live_drill(ownership.live_drill)
    if ownership.work is not None:
        return policy_of(ownership.work)
    return Policy(closes=ALREADY, holds_without_date=True, refuses_preparation=True)
