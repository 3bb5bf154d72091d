"""The learning path as one visitor sees it. An exercise is read in full only if a page shows it."""

from collections.abc import Iterable
from dataclasses import dataclass
from functools import cached_property

from django.http import HttpRequest
from django.urls import reverse

from core.lib.language import language, tr
from core.teaching.drills.curricula import COMPETENCIES, Competency
from core.teaching.drills.drill import DIFFICULTIES
from core.teaching.drills.practice import is_in_exam
from core.teaching.exercise_format.loading.curriculum import ORDER
from core.teaching.exercise_format.loading.private_uploads import visible
from core.teaching.exercise_format.loading.registry import added_labs
from core.teaching.exercise_format.loading.summary import builtin_summaries
from core.teaching.labs.lab_list import visible_labs
from core.teaching.runs.progress import Item, Tally, progress_of
from core.teaching.topics.search import Query, exercise_terms, topic_terms
from core.teaching.topics.topics import DEMO, DRILL, INTRODUCTION, LAB, Topic, topic_of, topics


@dataclass(frozen=True, slots=True)
class Row:
    """An item in a list. A page shows it only if its exercise is valid."""

    item: Item

    @property
    def _catalog_label(self) -> str:
        """Its kind, for the search. A built-in lab also has its number in the catalog."""
        if self.item.kind == LAB and self.item.name in ORDER:
            return f"{self.item.kind_title} {ORDER.index(self.item.name) + 1}"
        return self.item.kind_title

    @property
    def difficulty(self) -> str:
        """The difficulty of a task or drill, in the reader's language."""
        card = None if self.item.kind == DEMO else self.item.exercise.drill
        return tr(DIFFICULTIES[card.difficulty]) if card else ""

    @property
    def start_url(self) -> str:
        """Where its button posts. The route of Continue starts only what is on the path."""
        if self.item.kind == DEMO or topic_of(self.item.name):
            return reverse("learn-continue")
        return reverse("begin-drill" if self.item.exercise.drill else "begin-lab", args=[self.item.name])

    def matches(self, query: Query) -> bool:
        """Return whether the search finds it, in the reader's language or in the original one."""
        exercise = builtin_summaries(language()).get(self.item.key) or self.item.exercise
        if exercise is None:
            return False
        texts = [self.item.name, self._catalog_label, exercise.title, exercise.about]
        if self.item.kind != DEMO:
            texts += exercise_terms(self.item.name)
        if self.item.kind not in (DEMO, DRILL):
            texts += exercise.concepts
        return query.matches([*texts, *map(exercise.translations.say, texts)])


@dataclass(frozen=True, slots=True)
class TopicProgress:
    """A topic, with the visitor's progress in its two parts."""

    topic: Topic
    core: Tally
    further: Tally

    @property
    def competencies(self) -> list[Competency]:
        """What the exams ask of this topic."""
        return [COMPETENCIES[key] for key in self.topic.competencies]

    @property
    def curricula(self) -> set[str]:
        """The names of the exams that cover this topic."""
        return {name for competency in self.competencies for name in competency.domains}


class Overview:
    """The topics, the added exercises and the next item of the visitor who sent a request."""

    def __init__(self, request: HttpRequest) -> None:
        self.request = request
        self.progress = progress = progress_of(request)
        self.topics = [
            TopicProgress(each, progress.of_topic(each), progress.further_practice(each)) for each in topics()
        ]

    @cached_property
    def hides_drills(self) -> bool:
        """Whether the topics leave out their drills."""
        return is_in_exam(self.request)

    @property
    def completed(self) -> int:
        """The number of topics whose core is complete."""
        return sum(each.core.is_complete for each in self.topics)

    @cached_property
    def labs(self) -> Tally:
        """Every lab, including those outside a topic's core and those that teachers have added."""
        return visible_labs(self.request, self.progress)

    @cached_property
    def finished_labs(self) -> list[Item]:
        """The labs that the visitor has finished."""
        return [item for item in self.labs.items if item.is_passed]

    @cached_property
    def next_item(self) -> Item | None:
        """The item to which Continue leads."""
        return self.progress.next_item()

    @cached_property
    def introduction(self) -> Row | None:
        """The lab that comes before the topics, unless it is missing."""
        item = self.progress.introduction
        return Row(item) if item and item.exercise else None

    @cached_property
    def next_topic(self) -> Topic | None:
        """The topic of the next item, unless that item is hidden or comes before the topics."""
        item = self.next_item
        if item is None or item.name == INTRODUCTION or not self.rows([item]):
            return None
        return topic_of(item.name)

    @cached_property
    def added(self) -> list[Row]:
        """The exercises that teachers have added, and that the visitor may see."""
        labs = {lab.name: lab for lab in added_labs().values() if topic_of(lab.name) is None}
        shown = visible(self.request, labs).values()
        return [Row(self.progress.item(lab.drill.kind if lab.drill else lab.kind, lab.name)) for lab in shown]

    def rows(self, items: Iterable[Item]) -> list[Row]:
        """Return the rows of those items that a topic can show."""
        return [Row(item) for item in items if item.exercise and not (item.kind == DRILL and self.hides_drills)]

    def search(self, query: Query) -> list[tuple[Topic, list[Row]]]:
        """Return the topics with their matching items. Those that match by their own terms come first."""
        direct, others = [], []
        for each in self.topics:
            rows = self.rows(item for item in (*each.core.items, *each.further.items) if Row(item).matches(query))
            if query.matches([*topic_terms(each.topic), *each.curricula]):
                direct.append((each.topic, rows))
            elif rows:
                others.append((each.topic, rows))
        return direct + others
