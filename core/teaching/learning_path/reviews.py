"""Chooses the review that *Continue* offers after a topic. Only the learner's response is stored."""

from collections.abc import Iterator
from dataclasses import dataclass

from django.http import HttpRequest

from core.models import Enrollment, Review
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.teaching.drills.practice import is_in_exam
from core.teaching.learning_path.mistakes import KnownQuestion, Mistake, mistakes_in
from core.teaching.runs.policy import policy_of
from core.teaching.runs.progress import Item, Progress, progress_of
from core.teaching.runs.records import has_passed
from core.teaching.runs.result import Status
from core.teaching.topics.topics import DRILL, LAB, TASK, Topic, subjects_of, topics
from core.web.common.access.visitor import Visitor, visitor_of


@dataclass(frozen=True, slots=True)
class Offer:
    """A question or an exercise on a mistake, after the later topic `topic`."""

    topic: Topic
    mistake: Mistake
    question: KnownQuestion | None = None
    item: Item | None = None

    @property
    def key(self) -> str:
        """What identifies it in a form."""
        return f"{self.mistake.lab.name}/{self.mistake.step.id}"

    @property
    def resumes_run(self) -> bool:
        """Whether the exercise is the run that has the mistake."""
        return bool(self.item and self.item.can_resume and self.item.attempts[-1].run == self.mistake.run)


def offer_for(request: HttpRequest) -> Offer | None:
    """Return the offer for the topic that the visitor finished last, unless they have responded to one."""
    visitor, progress = visitor_of(request), progress_of(request)
    if visitor.exams or (visitor.enrollment is None and is_in_exam(request)):
        return None
    finished = dict(_finished_topics(visitor, progress))
    topic = max(reversed(finished), key=finished.__getitem__, default=None)
    reviews = Review.objects.filter(**_learner(visitor))
    if topic is None or any(each.topic == topic.name for each in reviews):
        return None
    reviewed = {key for each in reviews for key in each.subjects}
    labs = [progress.item(LAB, name) for earlier in topics()[: topic.number - 1] for name in earlier.labs]
    attempts = [each for lab in labs for each in lab.attempts if each.worked <= finished[topic]]
    mistakes = (each for attempt in attempts for each in mistakes_in(attempt) if reviewed.isdisjoint(each.keys))
    return next(filter(None, (_offer(topic, each, visitor, progress) for each in mistakes)), None)


def close(offer: Offer, visitor: Visitor) -> None:
    """Store that the visitor has taken or declined the offer."""
    with turn():
        Review.objects.create(**_learner(visitor), topic=offer.topic.name, subjects=offer.mistake.keys)


def _learner(visitor: Visitor) -> dict[str, object]:
    return {"enrollment": visitor.enrollment, "owner": None if visitor.enrollment else visitor.user}


def _finished_topics(visitor: Visitor, progress: Progress) -> Iterator[tuple[Topic, float]]:
    """Yield each with the time of its last work. In a class, only the assigned part of its core counts."""
    enrollment = visitor.enrollment
    assigned = set(enrollment.course.assignments.values_list("lab", flat=True)) if enrollment else None
    for topic in topics():
        items = [each for each in progress.of_topic(topic).items if assigned is None or each.name in assigned]
        if any(each.attempts for each in items) and all(_has_ended(each) or not each.is_available for each in items):
            yield topic, max(each.worked for each in items)


def _has_ended(item: Item) -> bool:
    """A lab ends at its last step, even if the learner has not passed every step."""
    if item.status in (Status.PASSED, Status.FAILED):
        return True
    return item.kind == LAB and any((lab := each.lab) and lab.steps[-1].id in each.run.steps for each in item.attempts)


def _offer(topic: Topic, mistake: Mistake, visitor: Visitor, progress: Progress) -> Offer | None:
    """A question comes back as itself, and a task as practice. A student can start nothing but assignments."""
    question, lab = mistake.question, progress.item(LAB, mistake.lab.name)
    asked_again = Offer(topic, mistake, question) if question else None
    if visitor.enrollment:
        return asked_again if question and not _is_restricted(lab, visitor.enrollment) else None
    if question and question.step is mistake.step:
        return asked_again
    if item := next(_exercises(mistake, topic, progress), None):
        return Offer(topic, mistake, item=item)
    is_undone = not any(has_passed(each.run.steps.get(mistake.step.id, {})) for each in lab.attempts)
    if mistake.was_supplied and is_undone and not hasattr(mistake.step, "question"):
        return Offer(topic, mistake, item=lab)
    return asked_again


def _exercises(mistake: Mistake, finished: Topic, progress: Progress) -> Iterator[Item]:
    """Yield the unsolved exercises whose main subject is the mistake's, and whose labs the learner has taken."""
    reached = topics()[: finished.number]
    names = [(TASK, name) for topic in reached for name in topic.tasks]
    # With several subjects, the seed could select a cause that belongs to another one.
    names += [(DRILL, name) for topic in reached for name, needed in topic.drills.items() if len(needed) == 1]
    subjects = mistake.subjects
    for item in progress.tally(names).items:
        needed = subjects_of(item.name)
        is_suitable = needed[0] in subjects and not item.is_passed and item.is_available
        if is_suitable and all(_has_ended(progress.item(LAB, each.lab)) for each in needed):
            yield item


def _is_restricted(lab: Item, enrollment: Enrollment) -> bool:
    """Whether an assignment holds the lab's answers back, or could still give points for them."""
    now, works = WallClock().wall(), list(enrollment.students.filter(classroom__lab=lab.name))
    if enrollment.course.assignments.filter(lab=lab.name).count() > len(works):
        return True
    can_earn = not lab.is_passed or len(works) > 1
    policies = map(policy_of, works)
    return any(
        each.holds_debrief(now) or (can_earn and each.is_graded and not each.is_closed(now)) for each in policies
    )
