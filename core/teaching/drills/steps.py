"""The four steps of a drill. The page shows them together, and each has its kind as its id."""

import random
import re
from dataclasses import dataclass, replace
from typing import Any, ClassVar, Self

from core.lib.language import phrase
from core.teaching.drills.goals import Criteria, read_criteria
from core.teaching.exercise_format.answer_types import BadAnswer
from core.teaching.exercise_format.model.step import Step, StepResult, StepStatus
from core.teaching.expressions.cel_context import CelContext
from core.teaching.expressions.compiling import Expression
from core.teaching.parsing.fields import Fields
from core.teaching.parsing.presentation import subject_problem

OTHERS_MIN = 3
LINKS_MIN, LINKS_MAX = 2, 8
LINK_LEVELS = ("overview", "components", "application")
INCOMPLETE = phrase("Select an object and a cause.")


@dataclass(frozen=True, slots=True, kw_only=True)
class DrillStep(Step):
    """A step whose title is its `word`."""

    takes_hints: ClassVar[bool] = False

    @classmethod
    def read(cls, fields: Fields, text: str) -> Self:
        """Create the step. Raises BadLab."""
        for name in ("id", "title", "fog", "setup", "result", *(() if cls.takes_hints else ("hints",))):
            if fields.has(name):
                fields.report(f"a {cls.kind} step has no field {name!r}", name)
        fields.found |= cls.identity(fields)
        return super(DrillStep, cls).read(fields, text)

    @classmethod
    def identity(cls, fields: Fields) -> dict[str, str]:
        """Return the step's id and title."""
        return {"id": cls.kind, "title": cls.word}

    def judge(self, context: CelContext, given: Any) -> StepResult:
        """Reading is enough."""
        return StepResult(StepStatus.PASSED)


@dataclass(frozen=True, slots=True, kw_only=True)
class Ticket(DrillStep):
    """The symptom, and the hints."""

    kind: ClassVar[str] = "ticket"
    word: ClassVar[str] = phrase("Ticket")
    takes_hints: ClassVar[bool] = True
    worth: ClassVar[float] = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class Cause(DrillStep):
    """The diagnosis. An answer is the position of a cause in `choices`, a space, and an object."""

    kind: ClassVar[str] = "cause"
    word: ClassVar[str] = phrase("Diagnosis")

    objects: tuple[str, ...]
    cause: str
    others: tuple[str, ...]

    @classmethod
    def own(cls, fields: Fields) -> dict[str, Any]:
        """The faulty objects, the cause, and the wrong causes."""
        objects = read_faulty_objects(fields)
        cause, others = fields.take("cause", str), fields.texts("others")
        if len(set(others) - {cause}) < max(OTHERS_MIN, len(others)):
            fields.report(f"'others' must list at least {OTHERS_MIN} different wrong causes", "others")
        return {"objects": objects, "cause": cause, "others": others}

    def choices(self, seed: int) -> list[str]:
        """Return all causes, in the order of a run with this seed."""
        causes = [self.cause, *self.others]
        return random.Random(f"{seed} {self.objects}").sample(causes, len(causes))

    def is_faulty(self, choice: str) -> bool:
        """Return whether an object, as in `service/web -n shop`, is a correct answer."""
        return not {choice, choice.partition(" -n ")[0]}.isdisjoint(self.objects)

    def take(self, text: str) -> str:
        """Return the answer. Raises BadAnswer."""
        position, _, choice = text.partition(" ")
        if not choice or position not in map(str, range(len(self.others) + 1)):
            raise BadAnswer(INCOMPLETE)
        return text

    def chosen(self, given: str, seed: int) -> tuple[str, str]:
        """Return the object and the cause of an answer. The cause is empty if the author has removed it since."""
        position, _, choice = given.partition(" ")
        return choice, "".join(self.choices(seed)[int(position) : int(position) + 1])

    def is_correct(self, given: str, seed: int) -> bool:
        """Return whether both parts of an answer are correct."""
        choice, cause = self.chosen(given, seed)
        return self.is_faulty(choice) and cause == self.cause

    def judge(self, context: CelContext, given: Any) -> StepResult:
        """Open until it is answered."""
        if given is None:
            return StepResult(StepStatus.OPEN)
        return StepResult(StepStatus.PASSED if self.is_correct(given, context.view.cluster.seed) else StepStatus.WRONG)


@dataclass(frozen=True, slots=True, kw_only=True)
class Repair(DrillStep):
    """Passed by a check on a copy of the cluster (`verdict.py`)."""

    kind: ClassVar[str] = "repair"
    word: ClassVar[str] = phrase("Repair")

    criteria: Criteria

    @classmethod
    def own(cls, fields: Fields) -> dict[str, Any]:
        """The goals and the guard rails."""
        return {"criteria": read_criteria(fields)}

    def judge(self, context: CelContext, given: Any) -> StepResult:
        """A view of one moment cannot show that a repair lasts."""
        return StepResult(StepStatus.OPEN)


@dataclass(frozen=True, slots=True)
class Clue:
    """A command of the diagnostic path, a part of its output, and what that tells you."""

    run: str
    shows: str
    say: str
    line: int


@dataclass(frozen=True, slots=True)
class Source:
    """The postmortem that an outage follows, and how the drill differs from it."""

    title: str
    url: str
    simplified: str


@dataclass(frozen=True, slots=True)
class Link:
    """One event between the trigger and the users. It has happened when `that` is first true.

    The diagram of that time highlights the subjects in `highlight` at `level`. `link_diagram.py` has their defaults.
    """

    say: str
    that: Expression
    highlight: tuple[str, ...] = ()
    level: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Debrief(DrillStep):
    """The explanation, the shortest diagnostic path, and how to prevent the fault."""

    kind: ClassVar[str] = "debrief"
    word: ClassVar[str] = phrase("Debrief")
    worth: ClassVar[float] = 0

    path: tuple[Clue, ...]
    prevention: str
    source: Source | None = None
    chain: tuple[Link, ...] = ()

    @classmethod
    def own(cls, fields: Fields) -> dict[str, Any]:
        """An outage also has a source and a chain. A task, or one of several causes, cannot be one."""
        found = {"path": tuple(map(_clue, fields.inner("path"))), "prevention": fields.take("prevention", str)}
        if cls is not Debrief or not (fields.has("source") or fields.has("chain")):
            return found
        chain = tuple(map(_link, fields.inner("chain")))
        if not LINKS_MIN <= len(chain) <= LINKS_MAX:
            fields.report(f"'chain' must have between {LINKS_MIN} and {LINKS_MAX} links", "chain")
        return {**found, "source": _source(fields.mapping("source")), "chain": chain}


def read_faulty_objects(fields: Fields) -> tuple[str, ...]:
    """Take the field `object`, which is one object or a list."""
    is_list = isinstance(fields.found.get("object"), list)
    objects = fields.texts("object") if is_list else (fields.take("object", str),)
    if not objects:
        fields.report("'object' must name the faulty object", "object")
    return objects


def _source(fields: Fields) -> Source:
    source = Source(fields.take("title", str), fields.take("url", str), fields.take("simplified", str))
    if not re.fullmatch(r"https?://\w[^\s<>]*", source.url):
        fields.report("'url' must be an address that starts with https:// or http://", "url")
    fields.end()
    return source


def _link(fields: Fields) -> Link:
    link = Link(
        fields.take("say", str), fields.expression("that"), fields.texts("highlight", []), fields.take("level", str, "")
    )
    for problem in filter(None, map(subject_problem, link.highlight)):
        fields.report(f"'highlight': {problem}", "highlight")
    if link.level and link.level not in LINK_LEVELS:
        fields.report(f"'level' must be one of {', '.join(LINK_LEVELS)}, not {link.level!r}", "level")
    fields.end()
    return link


def _clue(fields: Fields) -> Clue:
    clue = Clue(fields.take("run", str).strip(), fields.take("shows", str), fields.take("say", str), fields.line)
    fields.end()
    return clue


@dataclass(frozen=True, slots=True, kw_only=True)
class TaskGoals(Repair):
    """The `repair` step of a task. It is worth the points of its goals."""

    @classmethod
    def read(cls, fields: Fields, text: str) -> Self:
        """Create the step. Raises BadLab."""
        if fields.has("points"):
            fields.report("in a task, set 'points' on each goal", "points")
        step = super(TaskGoals, cls).read(fields, text)
        return replace(step, points=step.criteria.maximum)

    @classmethod
    def own(cls, fields: Fields) -> dict[str, Any]:
        """The goals and the guard rails."""
        return {"criteria": read_criteria(fields, has_partial_credit=True)}


@dataclass(frozen=True, slots=True, kw_only=True)
class TaskDebrief(Debrief):
    """The `debrief` step of a task."""

    @classmethod
    def own(cls, fields: Fields) -> dict[str, Any]:
        """The path and the prevention are optional."""
        fields.found = {"path": [], "prevention": ""} | fields.found
        return super(TaskDebrief, cls).own(fields)


TASK_STEPS: tuple[type[DrillStep], ...] = (Ticket, TaskGoals, TaskDebrief)
DRILL_STEPS: tuple[type[DrillStep], ...] = (Ticket, Cause, Repair, Debrief)
