"""The list of drills: its filters, the totals by domain, and which drill to practice next."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

from django.http import HttpRequest

from core.lib.language import marked, tr
from core.models import Exam
from core.simulator.engine.clock import WallClock
from core.teaching.drills.curricula import WEIGHTS, curricula_of
from core.teaching.drills.drill import DIFFICULTIES, DOMAINS, DRILL, TASK, Drill
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.runs.progress import KIND_TITLES, STATUS_TITLES, Item, Progress
from core.teaching.runs.result import Status
from core.teaching.topics.search import Query, exercise_terms
from core.teaching.topics.topics import Topic, competencies_of, topic_of
from core.web.common.access.visitor import visitor_of

NEW, STARTED, TRIED, SOLVED = "new", "started", "tried", "solved"
FILTER_VALUES = {Status.NEW: NEW, Status.STARTED: STARTED, Status.FAILED: TRIED, Status.PASSED: SOLVED}
KINDS = {kind: KIND_TITLES[kind] for kind in (DRILL, TASK)}
STATUSES = {
    **{value: STATUS_TITLES[status] for status, value in FILTER_VALUES.items()},
    SOLVED: marked("Solved"),
}


@dataclass(frozen=True, slots=True)
class DrillProgress:
    """One drill, with the learner's progress in it."""

    lab: Lab
    card: Drill
    item: Item

    @property
    def status(self) -> str:
        """Its status, as the filter names it."""
        return FILTER_VALUES[self.item.status]

    @property
    def kind(self) -> str:
        """Its kind, in the reader's language."""
        return tr(KINDS[self.card.kind])

    @property
    def topic(self) -> Topic | None:
        """Its topic, if it is built in."""
        return topic_of(self.lab.name)

    @property
    def domain(self) -> str:
        """The title of its domain."""
        return tr(DOMAINS[self.card.domain])

    @property
    def difficulty(self) -> str:
        """Its difficulty, in the reader's language."""
        return tr(DIFFICULTIES[self.card.difficulty])

    @property
    def status_title(self) -> str:
        """Its status, in the reader's language."""
        return tr(STATUSES[self.status])


@dataclass(frozen=True, slots=True)
class DomainProgress:
    """The number of drills of a domain, and how many of them are solved."""

    name: str
    title: str
    solved: int
    total: int


def listed(labs: Iterable[Lab], progress: Progress) -> list[DrillProgress]:
    """Return each drill with its progress."""
    return [DrillProgress(lab, lab.drill, progress.item(lab.drill.kind, lab.name)) for lab in labs]


def is_in_exam(request: HttpRequest) -> bool:
    """Return whether the visitor is taking an exam. Lists then hide the topics of drills, which hint at causes."""
    running = Exam.objects.filter(owner=visitor_of(request).user, student=None, ended=None)
    return any(exam.seconds_left(WallClock().wall()) for exam in running)


def matching(
    drills: Iterable[DrillProgress], filters: Mapping[str, str], *, uses_topics: bool = True
) -> list[DrillProgress]:
    """Apply the filters `exam`, `kind`, `domain`, `difficulty`, `status` and `q`. An empty one matches all."""
    query = Query(filters.get("q", ""))

    def matches(one: DrillProgress) -> bool:
        say = one.lab.translations.say
        texts = [one.lab.name, say(one.lab.title), say(one.lab.about)]
        if uses_topics:
            texts += exercise_terms(one.lab.name)
        values = {
            "kind": one.card.kind,
            "domain": one.card.domain,
            "difficulty": one.card.difficulty,
            "status": one.status,
        }
        return (
            all(filters.get(name, "") in ("", value) for name, value in values.items())
            and _is_for_exam(one, filters.get("exam", ""))
            and query.matches(texts)
        )

    return list(filter(matches, drills))


def _is_for_exam(one: DrillProgress, exam: str) -> bool:
    """An added exercise has only its domain."""
    return one.card.domain in WEIGHTS.get(exam, DOMAINS) or exam in curricula_of(competencies_of(one.lab.name))


def by_domain(drills: Sequence[DrillProgress]) -> dict[str, DomainProgress]:
    """Return the totals of every domain, including those without drills."""
    statuses = {name: [one.status for one in drills if one.card.domain == name] for name in DOMAINS}
    return {
        name: DomainProgress(name, tr(DOMAINS[name]), own.count(SOLVED), len(own)) for name, own in statuses.items()
    }


def suggestion(drills: Sequence[DrillProgress]) -> DrillProgress | None:
    """Return the drill in progress that was used last. Otherwise, return the easiest new one of the weakest domain."""
    if started := [one for one in drills if one.status == STARTED]:
        return max(started, key=lambda one: one.item.worked)
    drills = [one for one in drills if not one.card.is_outage]
    domains, levels = by_domain(drills), list(DIFFICULTIES)

    def rank(one: DrillProgress) -> tuple[bool, float, int]:
        domain = domains[one.card.domain]
        return one.status == TRIED, domain.solved / domain.total, levels.index(one.card.difficulty)

    return min((one for one in drills if one.status != SOLVED and one.card.is_available), key=rank, default=None)
