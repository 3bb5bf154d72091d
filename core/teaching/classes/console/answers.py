"""What the class thinks: its answers beside what was, misconceptions by number, and all of it as a table.

All is counted in the lab's own words, and told in them unless a page gives `say`, which translates them.
"""

from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import asdict, dataclass
from enum import StrEnum
from functools import partial
from typing import Any

from core.models import Assignment, AssignmentWork
from core.teaching.classes.assigning.assignments import lab_of
from core.teaching.classes.console.progress import Seat
from core.teaching.classes.submissions.read_only import live_filter
from core.teaching.exercise_format.answer_types import Choice, Say
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.question import Question
from core.teaching.exercise_format.steps import Predict, Step, Write
from core.teaching.runs.first_try import was_correct
from core.teaching.runs.records import has_passed
from core.teaching.runs.shuffling import shuffled

FIELDS = ("student", "step", "kind", "first", "answer", "truth", "right", "tries", "hints", "passed", "first_right")


class Reveal(StrEnum):
    """How much of a poll the class sees. First everybody guesses alone; then they talk about what they said, and may change
    it; then they see what was. Whoever knows the others' guesses, or the truth, before does not think any more."""

    HIDDEN = ""
    GUESSES = "guesses"
    TRUTH = "truth"


@dataclass(frozen=True, slots=True)
class Bar:
    """So many give this answer, and so many gave it at `first`; `is_right` once the runs have shown it."""

    words: str
    count: int
    first: int
    is_right: bool


@dataclass(frozen=True, slots=True)
class Poll:
    """A question, and the answers of the class. `step_id` and `title` are those of its step."""

    step_id: str
    title: str
    ask: str
    answered: int
    bars: tuple[Bar, ...]
    shown: Reveal = Reveal.HIDDEN

    @property
    def has_changed(self) -> bool:
        """Whether somebody says something else than at first."""
        return any(bar.count != bar.first for bar in self.bars)

    def as_json(self) -> dict[str, Any]:
        """Return the poll as the JSON results list it. They name a step by its title only."""
        return {name: value for name, value in asdict(self).items() if name != "step_id"}


@dataclass(frozen=True, slots=True)
class Believed:
    """A misconception, and how many were caught by its step. `is_told`: the class has seen what was."""

    belief: str
    step: str
    count: int
    of: int
    is_told: bool


def polls(assignment: Assignment, lab: Lab | None, seats: list[Seat], say: Say = str) -> list[Poll]:
    """Each question that somebody answered."""
    if lab is None:
        return []
    records = [seat.records for seat in seats]
    found = (
        poll_of(step, shuffled(step.question, assignment), records, Reveal(assignment.told.get(step.id, "")), say)
        for step in lab.steps
        if hasattr(step, "question")
    )
    return [poll for poll in found if poll.answered]


def poll_of(step: Step, question: Question, records: list[dict[str, Any]], shown: Reveal, say: Say) -> Poll:
    """Choices in the order of the question, everything else by number."""
    kept = [record[step.id] for record in records if record.get(step.id, {}).get("given") is not None]
    truths = {question.answer.tell(record["truth"]["value"]) for record in kept if record.get("truth")}
    given = [(question.answer.tell(record["given"]), record["given"]) for record in kept]
    first = [(question.answer.tell(value), value) for value in map(_first, kept)]
    counts, firsts = Counter(text for text, _ in given), Counter(text for text, _ in first)
    offered = list(question.answer.choices.values()) if isinstance(question.answer, Choice) else []
    words = [*offered, *(wording for wording, _ in (counts | firsts).most_common() if wording not in offered)]
    labels = {each: say(each) for each in offered}
    labels |= {text: question.answer.tell(value, say) for text, value in dict(given + first).items()}
    bars = tuple(Bar(labels[each], counts[each], firsts[each], each in truths) for each in words)
    return Poll(step.id, step.title, say(question.ask), len(kept), bars, shown)


def misconceptions(assignment: Assignment, lab: Lab | None, seats: list[Seat]) -> list[Believed]:
    """How many guessed otherwise than it was, at the step that a misconception names."""
    if lab is None:
        return []
    questions, found = {step.id: step for step in lab.steps if getattr(step, "question", None)}, []
    for each in lab.misconceptions:
        step = questions.get(each.step)
        records = (seat.records[each.step] for seat in seats if each.step in seat.records)
        results = [_is_right(step, record) for record in records if step and record["given"] is not None]
        wrong, right = results.count(False), results.count(True)
        is_told = assignment.told.get(each.step) == Reveal.TRUTH
        found.append(Believed(each.belief, lab.title_of(each.step), wrong, wrong + right, is_told))
    return found


def table(
    assignment: Assignment, say: Say = str, only: AssignmentWork | None = None, *, hides_secrets: bool = False
) -> Iterator[dict[str, Any]]:
    """A row a student and step that was begun: `FIELDS`. Unknown is None."""
    lab = lab_of(assignment)
    for work in [only] if only else assignment.seated:
        run = getattr(work.cluster, "run", None)
        for step in lab.steps if lab else ():
            if run and (record := run.steps.get(step.id)):
                if hides_secrets and isinstance(step, Write) and record["given"] is not None:
                    mask = live_filter(run.cluster_id).document
                    record = record | {"given": mask(record["given"]), "first": mask(_first(record))}
                yield {
                    "student": work.name,
                    "step": say(step.heading),
                    "kind": step.kind,
                    **_answer_fields(step, record, say),
                }


def _answer_fields(step: Step, record: dict[str, Any], say: Say) -> dict[str, Any]:
    question: Question | None = getattr(step, "question", None)
    given, truth = record["given"], record.get("truth")
    tell: Callable[[Any], str] = partial(question.answer.tell, say=say) if question else str
    first = _first(record)  # *Start over* clears only the last answer
    return {
        "first": None if first is None else tell(first),
        "answer": None if given is None else tell(given),
        "truth": tell(truth["value"]) if truth else None,
        "right": _is_last_right(step, record) if question and given is not None else None,
        "tries": record["tries"],
        "hints": record["hints"],
        "passed": has_passed(record),
        "first_right": _is_first_right(step, record) if question and first is not None else None,
    }


def _first(record: dict[str, Any]) -> Any:
    """What was said at first; of older records only the last is known."""
    first = record.get("first")
    return record["given"] if first is None else first


def _is_last_right(step: Step, record: dict[str, Any]) -> bool | None:
    """The lab does not record whether an answer is right that replaces the one that passed."""
    if isinstance(step, Predict):
        return _is_right(step, record)
    if record["passed"] is None:
        return False
    return True if record.get("passing_answer") in (None, record["given"]) else None


def _is_first_right(step: Step, record: dict[str, Any]) -> bool | None:
    return _is_right(step, record | {"given": _first(record)} if isinstance(step, Predict) else record)


def _is_right(step: Step, record: dict[str, Any]) -> bool | None:
    """A guess is compared with what was, once that is known; any other answer was right if it passed at the first try."""
    if not isinstance(step, Predict):
        return was_correct(step, record)
    truth = record.get("truth")
    return step.question.answer.is_met(record["given"], truth["value"]) if truth else None
