"""Finds the topics and subjects that a class has been taught when its exam opens."""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from typing import NamedTuple

from core.models import Assignment
from core.simulator.engine.clock import WallClock
from core.teaching.exams import plans
from core.teaching.exercise_format.loading.curriculum import ORDER
from core.teaching.exercise_format.loading.registry import UnknownLab, lab_named
from core.teaching.topics.topics import LabStep, subjects_of, topic_of, topics


class Taught(NamedTuple):
    """The sorted names of topics and of subjects."""

    topics: list[str]
    subjects: list[str]

    def covers(self, exercise: str) -> bool:
        """Return whether it has the topic and every subject of a task or drill."""
        topic = topic_of(exercise)
        has_subjects = all(subject.name in self.subjects for subject in subjects_of(exercise))
        return topic is not None and topic.name in self.topics and has_subjects


def taught_before(exam: Assignment) -> Taught:
    """Return what the homework before an exam has taught.

    A subject counts if the assigned editions of the labs have all of its steps. A class without built-in labs learns
    elsewhere, so only its topics limit the draw.
    """
    homework = _homework(exam)
    subjects = [subject for topic in topics() for subject in topic.subjects]
    if not homework:
        return Taught(sorted(topic.name for topic in topics()), sorted(subject.name for subject in subjects))
    earlier = _before(exam, homework)
    if any(each.lab in ORDER for each in homework):
        steps = set(_steps_of(earlier))
        subjects = [subject for subject in subjects if steps.issuperset(subject.steps)]
    names = {topic.name for each in earlier if (topic := topic_of(each.lab))}
    return Taught(sorted(names), sorted(subject.name for subject in subjects))


def taught_for_draw(exam: Assignment) -> Taught:
    """Return what the stored draw was drawn from."""
    return Taught(exam.drawn_topics, exam.drawn_subjects or [])


def _homework(exam: Assignment) -> list[Assignment]:
    """Return the built-in exercises of the class, or nothing if the exam draws from all topics."""
    if exam.draw == Assignment.Draw.ALL:
        return []
    return [each for each in plans.other_assignments(exam) if topic_of(each.lab)]


def _before(exam: Assignment, homework: Sequence[Assignment]) -> list[Assignment]:
    """Return the homework that is due when the exam opens, or else the homework that has opened."""
    start = exam.opens or WallClock().wall()
    opened = [each for each in homework if (each.opens or 0) <= start]
    due = [each for each in opened if (each.due or 0) <= start]
    return due or opened


def _steps_of(homework: Sequence[Assignment]) -> Iterator[LabStep]:
    labs = [each for each in homework if each.lab in ORDER]
    for assignment in labs:
        with suppress(UnknownLab):
            edition = lab_named(assignment.lab, edition=assignment.edition)
            yield from (LabStep(assignment.lab, step.id) for step in edition.steps)
