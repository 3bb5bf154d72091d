"""A visitor's progress. Every page that shows a status, a count or the next item reads it here.

It is computed from the stored attempts, so it needs no table of its own, and it includes the work of earlier releases.
An exercise's files are read only when a page needs them.
"""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from django.conf import settings
from django.http import Http404, HttpRequest
from django.urls import reverse

from core.lib.language import marked, tr
from core.models.labs import DEMO_PREFIX
from core.teaching.exercise_format.loading.registry import outage_names
from core.teaching.kinds import part_of
from core.teaching.runs.attempts import Attempt, attempts_of, exam_results_of
from core.teaching.runs.first_try import FirstTry, first_try_of
from core.teaching.runs.result import Result, Status
from core.teaching.topics.topics import DEMO, DRILL, GAME_DAY, INTRODUCTION, LAB, TASK, Topic, topic_of, topics
from core.web.common.access.rights import Permission
from core.web.common.access.visitor import Visitor, visitor_of

KIND_TITLES = {
    DEMO: marked("Demo"),
    LAB: marked("Lab"),
    TASK: marked("Hands-on task"),
    DRILL: marked("Repair drill"),
    GAME_DAY: marked("Game day"),
}
STATUS_TITLES = {
    Status.NEW: marked("Not started"),
    Status.STARTED: marked("In progress"),
    Status.FAILED: marked("Tried, not solved"),
    Status.PASSED: marked("Completed"),
}


def key_of(kind: str, name: str) -> str:
    """Return what identifies an item. Only a demo can have the name of another exercise."""
    return DEMO_PREFIX + name if kind == DEMO else name


def _is_included(kind: str, name: str) -> bool:
    """A site lists every exercise that it contains. An installation lists none, and contains all."""
    listed = settings.NEEDS_INSTALLATION["demos" if kind == DEMO else "exercises"]
    return not listed or name in listed


@dataclass(frozen=True, eq=False)
class Item:
    """A demo, lab, task, drill or game day, with the visitor's attempts at it."""

    kind: str
    name: str
    attempts: Sequence[Attempt] = ()
    exam_results: Sequence[Status] = ()

    @property
    def key(self) -> str:
        """What identifies it in a form."""
        return key_of(self.kind, self.name)

    @property
    def registered_kind(self) -> str:
        """Its kind in `core.teaching.kinds`, where a task is a drill."""
        return DRILL if self.kind == TASK else self.kind

    @cached_property
    def exercise(self) -> Any:
        """Its `Lab` or its demo's `Script`, or None if that cannot be read."""
        try:
            return self._rules.exercise_named(self.name)
        except Http404:
            return None

    @property
    def title(self) -> str:
        """Its title, in the reader's language."""
        return str(self.exercise.translations.say(self.exercise.title)) if self.exercise else self.name

    @property
    def kind_title(self) -> str:
        """Its kind, in the reader's language."""
        return tr(KIND_TITLES[self.kind])

    @property
    def is_available(self) -> bool:
        """Whether it is valid, and the server has the programs that it requires."""
        return self.exercise is not None and not self.exercise.installation_advice

    @cached_property
    def status(self) -> Status:
        """A pass is never lost, whether it comes from practice, an assignment or an exam."""
        results = {*self._statuses, *self.exam_results}
        if Status.PASSED in results:
            return Status.PASSED
        if self.can_resume:
            return Status.STARTED
        return Status.FAILED if Status.FAILED in results else Status.NEW

    @property
    def status_title(self) -> str:
        """Its status, in the reader's language."""
        return tr(STATUS_TITLES[self.status])

    @property
    def is_passed(self) -> bool:
        """Whether any attempt has passed."""
        return self.status == Status.PASSED

    @property
    def newest(self) -> Attempt | None:
        """The newest attempt that still has its cluster."""
        return self.attempts[-1] if self.attempts and self.attempts[-1].cluster else None

    @property
    def can_resume(self) -> bool:
        """Whether the newest attempt has neither passed nor failed."""
        return self.newest is not None and self._statuses[-1] == Status.STARTED

    @property
    def url(self) -> str:
        """The page of the newest attempt, or an empty string."""
        return reverse("showing" if self.kind == DEMO else "lab", args=[self.newest.cluster]) if self.newest else ""

    @property
    def worked(self) -> float:
        """The wall-clock time of the last work on it outside exams, or 0."""
        return max((attempt.worked for attempt in self.attempts), default=0)

    @property
    def passed_attempts(self) -> list[Attempt]:
        """The attempts that have passed, oldest first."""
        return [each for each, status in zip(self.attempts, self._statuses, strict=True) if status == Status.PASSED]

    @cached_property
    def first_try(self) -> FirstTry | None:
        """The answers in a lab's earliest finished run. In later runs, the learner knows them."""
        if self.kind != LAB or not self.passed_attempts:
            return None
        earliest = min(self.passed_attempts, key=lambda attempt: attempt.worked)
        return first_try_of(earliest.run, lab) if (lab := earliest.lab) else None

    @property
    def _rules(self) -> Result:
        return part_of(self.registered_kind, "result", Result)()

    @cached_property
    def _statuses(self) -> list[Status]:
        return [self._rules.status_of(attempt.run) for attempt in self.attempts]


@dataclass(frozen=True, slots=True)
class Tally:
    """Some items in order, such as those of a topic."""

    items: Sequence[Item]

    @property
    def passed(self) -> int:
        """The number of items that are passed."""
        return sum(item.is_passed for item in self.items)

    @property
    def total(self) -> int:
        """The number of items."""
        return len(self.items)

    @property
    def is_complete(self) -> bool:
        """Whether an item is passed, and so is every other one that can start here."""
        return self.passed > 0 and self.first_open() is None

    def find(self, key: str) -> Item | None:
        """Return the item with this key, or None."""
        return next((item for item in self.items if item.key == key), None)

    def next_item(self, after: str = "") -> Item | None:
        """Return the first available item that is not passed, or None.

        The search starts after the item with the key `after`, or else where the visitor last worked. It wraps around,
        so what the visitor has skipped or given up comes last.
        """
        left = self.find(after)
        if left is None:
            return self.first_open(self._position())
        found = self.first_open(self.items.index(left) + 1)
        return None if found is left else found

    def first_open(self, start: int = 0) -> Item | None:
        """Return the first available item from the index `start` that is not passed, wrapping around."""
        ordered = (*self.items[start:], *self.items[:start])
        return next((item for item in ordered if not item.is_passed and item.is_available), None)

    def _position(self) -> int:
        latest = max(self.items, key=lambda item: item.worked, default=None)
        if latest is None or not latest.worked:
            return 0
        return self.items.index(latest) + (latest.status == Status.FAILED)


class Progress:
    """What one visitor has done."""

    def __init__(self, attempts: Iterable[Attempt] = (), exam_results: Iterable[tuple[str, Status]] = ()) -> None:
        self._attempts: dict[str, list[Attempt]] = defaultdict(list)
        self._exam_results: dict[str, list[Status]] = defaultdict(list)
        self._items: dict[tuple[str, str], Item] = {}
        for attempt in attempts:
            self._attempts[attempt.run.lab].append(attempt)
        for name, status in exam_results:
            self._exam_results[name].append(status)

    def item(self, kind: str, name: str) -> Item:
        """Return the progress in one exercise, which need not be part of the course."""
        key = key_of(kind, name)
        item = Item(kind, name, self._attempts.get(key, ()), self._exam_results.get(key, ()))
        return self._items.setdefault((kind, name), item)

    def tally(self, items: Iterable[tuple[str, str]]) -> Tally:
        """Return the progress in some exercises, each given by its kind and name."""
        return Tally([self.item(kind, name) for kind, name in items if _is_included(kind, name)])

    def of_topic(self, topic: Topic) -> Tally:
        """Return the core items of a topic."""
        optional = self._added_since_pass(topic)
        return self.tally(item for item in topic.core_items if item.name not in optional)

    def further_practice(self, topic: Topic) -> Tally:
        """Return the optional items of a topic."""
        optional = self._added_since_pass(topic)
        return self.tally([*(item for item in topic.core_items if item.name in optional), *topic.further_items])

    def _added_since_pass(self, topic: Topic) -> set[str]:
        """Return the labs that the core gained after the visitor passed one of its labs. A topic stays completed."""
        if not topic.added:
            return set()
        labs = [self.item(LAB, name) for name in topic.labs if name in topic.core]
        releases = {each.release for item in labs for each in item.passed_attempts}
        return topic.added_after([release for release in releases if release is not None])

    @cached_property
    def course(self) -> Tally:
        """The core items of all topics."""
        return Tally([item for topic in topics() for item in self.of_topic(topic).items])

    @property
    def everything(self) -> Tally:
        """The items of all topics, including demos and further practice."""
        return self.tally(item for topic in topics() for item in topic.items)

    @property
    def seen(self) -> frozenset[str]:
        """The keys of everything that the visitor has opened. Do not display them: they include running exams."""
        return frozenset({*self._attempts, *self._exam_results})

    @property
    def has_started(self) -> bool:
        """Whether the visitor has opened anything."""
        return bool(self.seen)

    @property
    def introduction(self) -> Item | None:
        """The lab that comes before the topics, unless this site leaves it out."""
        return self.tally([(LAB, INTRODUCTION)]).find(INTRODUCTION)

    @property
    def _is_new(self) -> bool:
        """Whether the visitor has opened no exercise of the path, apart from the introduction."""
        return not any(topic_of(key) for key in self.seen - {INTRODUCTION})

    def next_item(self, after: str = "") -> Item | None:
        """Like `Tally.next_item`, for the course. A demo or further practice leads to the core of its topic.

        Only a new learner is led to the introduction. After it, everyone continues where they were.
        """
        if after == INTRODUCTION:
            return self.course.next_item()
        if not after and self._is_new and (first := self.tally([(LAB, INTRODUCTION)]).first_open()):
            return first
        outages = self.tally((DRILL, name) for name in outage_names())
        if outages.find(after) and (next_outage := outages.next_item(after)):
            return next_outage
        start = 0
        for topic in topics():
            if self.further_practice(topic).find(after):
                return self.course.first_open(start)
            start += self.of_topic(topic).total
        return self.course.next_item(after)


def progress_of(source: HttpRequest | Visitor) -> Progress:
    """Return the progress of a visitor, or of a request's sender. A visitor who cannot start anything has none."""
    visitor = source if isinstance(source, Visitor) else visitor_of(source)
    if visitor.enrollment is None and Permission.MAKE not in visitor.rights():
        return Progress()
    return Progress(attempts_of(visitor), exam_results_of(visitor))
