"""What to study after an exam: the topics in which the learner lost points. It reveals the causes of repairs."""

from collections import defaultdict
from collections.abc import Sequence
from typing import NamedTuple

from core.models import ExamTask
from core.teaching.exams.results import points_of_task
from core.teaching.labs.study import StepLink, study_links
from core.teaching.runs.progress import Item, Progress
from core.teaching.topics.topics import DRILL, TASK, Topic, subjects_of, topic_of


class StudyEntry(NamedTuple):
    """A topic, with the points that were lost in it, the lab steps to read, and the exercises to practice."""

    topic: Topic
    lost: float
    steps: list[StepLink]
    exercises: list[Item]


def study_plan(tasks: Sequence[ExamTask], progress: Progress) -> list[StudyEntry]:
    """Return the entries, with the largest loss first. An added exercise has no topic, and so no entry."""
    by_topic = defaultdict(list)
    for task in tasks:
        if _lost(task) > 0 and (topic := topic_of(task.drill)):
            by_topic[topic].append(task)
    entries = (_entry(topic, missed, progress) for topic, missed in by_topic.items())
    return sorted(entries, key=lambda entry: (-entry.lost, entry.topic.number))


def _lost(task: ExamTask) -> float:
    is_undecided = task.outcome == ExamTask.Outcome.REVIEW and task.awarded is None
    return 0 if is_undecided else task.maximum - points_of_task(task)


def _entry(topic: Topic, missed: Sequence[ExamTask], progress: Progress) -> StudyEntry:
    names = [task.drill for task in missed]
    steps = dict.fromkeys(step for links in map(study_links, names) if links for step in links.steps)
    lost = round(sum(map(_lost, missed)), 2)
    return StudyEntry(topic, lost, list(steps), _exercises(topic, names, progress))


def _exercises(topic: Topic, missed: Sequence[str], progress: Progress) -> list[Item]:
    """Return the missed exercises, and one more on the same subjects that the learner has not passed."""
    subjects = {subject for name in missed for subject in subjects_of(name)}
    items = {name: progress.item(kind, name) for kind, name in topic.items if kind in (TASK, DRILL)}
    related = (items[name] for name in items if name not in missed and subjects.intersection(subjects_of(name)))
    further = [item for item in related if not item.is_passed and item.is_available]
    return [items[name] for name in items if name in missed] + further[:1]
