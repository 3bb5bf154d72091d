"""What to read after failing a task or drill, for `learn/study.html`. It hints at a drill's cause."""

from typing import NamedTuple

from django.urls import reverse

from core.teaching.exercise_format.loading.registry import UnknownLab, lab_named
from core.teaching.exercise_format.model.lab import find_step
from core.teaching.topics.topics import Subject, Topic, subjects_of, topic_of


class StepLink(NamedTuple):
    """The titles of a lab and its step in the reader's language, and the page that shows the step."""

    lab: str
    step: str
    url: str


class StudyLinks(NamedTuple):
    """The steps that teach an exercise's subjects, the main one first, and its topic."""

    steps: list[StepLink]
    topic: Topic


def study_links(name: str) -> StudyLinks | None:
    """Return the links of an exercise, or None if it is in no topic. A game day gets those of its whole topic."""
    if (topic := topic_of(name)) is None:
        return None
    links = map(_step_link, subjects_of(name) or topic.subjects)
    return StudyLinks(list(dict.fromkeys(filter(None, links))), topic)


def _step_link(subject: Subject) -> StepLink | None:
    try:
        lab = lab_named(subject.lab)
    except UnknownLab:
        return None
    if (step := find_step(lab.steps, subject.step)) is None:
        return None
    say = lab.translations.say
    return StepLink(say(lab.title), say(step.heading), reverse("learn-step", args=[lab.name, subject.step]))
