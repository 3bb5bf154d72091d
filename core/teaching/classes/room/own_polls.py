"""An instructor's own questions: their phases, their votes, and which poll the room view shows."""

from collections import Counter
from typing import Any

from django.db import transaction
from django.db.models import QuerySet, prefetch_related_objects

from core.models import Course, Enrollment, OwnPoll, Vote
from core.models.changes import announce_change
from core.models.prepared import prepared
from core.teaching.classes.class_settings import courses
from core.teaching.classes.room.chart import Bar, Chart, counted_bar

Phase = OwnPoll.Phase
POLLS_MAX = 100  # in one class
LETTERS = "ABCDEF"  # one for each choice


def active_poll(course: Course) -> OwnPoll | None:
    """Return the poll that students see. A class that has ended has none."""
    return None if course.closed else next(iter(_active(course.pk)), None)


@prepared
def _active(course_id: int) -> QuerySet[OwnPoll]:
    return OwnPoll.objects.filter(course_id=course_id).exclude(phase=Phase.CLOSED)[:1]


def with_votes(course: Course) -> list[OwnPoll]:
    """Return all polls of the class, oldest first, with their votes loaded."""
    polls = _polls(course.pk)
    prefetch_related_objects(polls, "votes")
    return polls


@prepared
def _polls(course_id: int) -> QuerySet[OwnPoll]:
    return OwnPoll.objects.filter(course_id=course_id)


def set_phase(poll: OwnPoll, phase: str) -> None:
    """A poll that is not closed replaces any other in the room view. Closing a poll keeps its votes."""
    with courses.locked(poll.course):
        if phase != Phase.CLOSED:
            _replace_polls(poll.course, "")
        OwnPoll.objects.filter(pk=poll.pk).update(phase=phase)
        announce_change(poll)


def project_step(course: Course, step_id: str) -> None:
    """Close the active poll, and show the poll of a step of the current lab. With an empty `step_id`, show no poll."""
    with courses.locked(course):
        _replace_polls(course, step_id)
        announce_change(course)


def _replace_polls(course: Course, step_id: str) -> None:
    course.own_polls.update(phase=Phase.CLOSED)
    course.assignments.filter(pk=course.current_id or 0).update(projected_step=step_id)


@transaction.atomic
def vote(poll_id: int, enrollment: Enrollment, choice: int) -> bool:
    """Store or replace a student's vote. Return False if the poll takes no votes or has no such choice."""
    poll = OwnPoll.objects.select_for_update().filter(pk=poll_id).first()
    if poll is None or not poll.takes_votes or choice >= len(poll.choices):
        return False
    Vote.objects.update_or_create(poll=poll, enrollment=enrollment, defaults={"choice": choice})
    return True


def own_chart(poll: OwnPoll, phase: str) -> Chart:
    """Return the part of a poll that a phase shows."""
    return counted_chart(poll, phase, Counter(each.choice for each in poll.votes.all()))


def counted_chart(poll: OwnPoll, phase: str, counts: Counter[int]) -> Chart:
    """Return the same for a poll that need not be saved. `counts` has the votes for each choice."""
    total = counts.total()
    if phase not in (Phase.RESPONSES, Phase.ANSWER):
        return Chart(poll.translated_question, total, tuple(map(Bar, labels_of(poll))))
    correct = poll.correct if phase == Phase.ANSWER else None
    bars = (counted_bar(label, counts[i], total, is_correct=i == correct) for i, label in enumerate(labels_of(poll)))
    return Chart(poll.translated_question, total, tuple(bars))


def labels_of(poll: OwnPoll) -> list[str]:
    """Return the choices with a letter each, so that the class can refer to them."""
    return [f"{letter}. {text}" for letter, text in zip(LETTERS, poll.translated_choices, strict=False)]


def results_of(course: Course) -> list[dict[str, Any]]:
    """Return the number of votes for each choice, for the JSON results."""
    return [
        {
            "question": poll.question,
            "choices": [
                {"text": text, "votes": bar.count, "is_correct": bar.is_correct}
                for text, bar in zip(poll.choices, own_chart(poll, Phase.ANSWER).bars, strict=True)
            ],
        }
        for poll in course.own_polls.prefetch_related("votes")
    ]


def votes_of(enrollment: Enrollment) -> list[dict[str, str]]:
    """Return a student's votes, for the export of that student's data."""
    votes = enrollment.votes.select_related("poll").order_by("poll")
    return [{"question": each.poll.question, "vote": each.poll.choices[each.choice]} for each in votes]
