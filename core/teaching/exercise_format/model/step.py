"""The base class of steps, and the result of judging a step."""

from abc import ABC, abstractmethod
from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import StrEnum
from typing import Any, ClassVar, NamedTuple, Self

from core.lib.language import Quote, phrase
from core.teaching.exercise_format.answer_types import BadAnswer
from core.teaching.exercise_format.model.setups import Setup, read_setup
from core.teaching.exercise_format.question import Question
from core.teaching.expressions.cel_context import CelContext
from core.teaching.parsing.controls import read_controls
from core.teaching.parsing.expected_failures import FAILURES, INCIDENTS, read_expected
from core.teaching.parsing.fields import Fields
from core.teaching.parsing.presentation import Presentation

POINTS_MAX = 1000
CHALLENGE = "Challenge: "  # starts the title of the step that tests the whole lab
NO_QUESTION = phrase("the step “{title}” has no question")


class StepStatus(StrEnum):
    """The status of a step or of one goal. WRONG does not change by waiting."""

    OPEN = "open"
    PASSED = "passed"
    WRONG = "wrong"


class TraceLine(NamedTuple):
    """A line in the trace of a student's program: its time in seconds, its source line (0 for none) and its text."""

    at: float
    line: int
    text: str

    def __str__(self) -> str:
        place = f"line {self.line}" if self.line else ""
        return f"{self.at:5.2f} s  {place:<8} {self.text}"


@dataclass(frozen=True, slots=True)
class Finding:
    """One goal or message of a step, with its status.

    `at` is the cluster time at which the status was decided, and `trace` is the trace of a test scenario. `say` is a text of
    the lab or a phrase, so a result does not depend on the reader's language. `reason` is a `noted` sentence.
    """

    say: str
    standing: StepStatus
    at: float | None = None
    trace: tuple[TraceLine, ...] = ()
    reason: str = field(default="", compare=False)
    is_for_author: bool = False  # it can quote the lab's source, so the students of a class do not see it
    output: str = ""  # a `noted` sentence about what a command or a request returned in the last check
    public_reason: str = field(default="", compare=False)  # the part of `reason` that reveals no more than `say`
    holds_so_far: bool = field(default=False, compare=False)  # an open `never` goal that is not violated
    deviation: str = field(default="", compare=False)  # the lab's text for what the student has done instead


@dataclass(frozen=True, slots=True)
class StepResult:
    """The status of a step, and the findings that explain it."""

    standing: StepStatus
    findings: tuple[Finding, ...] = ()

    @classmethod
    def over(cls, findings: tuple[Finding, ...]) -> Self:
        """Combine findings: wrong if any is wrong, and passed if all are passed."""
        found = {finding.standing for finding in findings}
        if StepStatus.WRONG in found:
            return cls(StepStatus.WRONG, findings)
        return cls(StepStatus.OPEN if StepStatus.OPEN in found else StepStatus.PASSED, findings)


@dataclass(frozen=True, slots=True, kw_only=True)
class Step(ABC):
    """A step of a lab. Each kind is a subclass that is listed in `steps.KINDS`.

    word        the label above the title
    looks_back  how many earlier steps the judged history includes
    worth       the points of a step that sets none; if it is 0, the step cannot set any

    id      the key of everything that is stored about the step; the title, unless the lesson sets one
    text    the instructions, in Markdown
    result  what the student should have seen, in Markdown; it appears when the step is passed
    hints   revealed one at a time, on request
    fog     components that are hidden until the step is passed; `kubelet` means that of every node
    points  what a pass earns
    setup   changes the cluster before the step opens
    if_skipped  what stays missing if the student skips the step
    expected_failures   the subjects that fail on purpose, and are no incident
    expected_incidents  those that fail on purpose, and that the page reports during this step
    lines   the line of each field in `lesson.md`, for error messages
    """

    kind: ClassVar[str]
    word: ClassVar[str]
    looks_back: ClassVar[int] = 0
    worth: ClassVar[float] = 1

    id: str
    title: str
    text: str
    result: str = ""
    if_skipped: str = ""
    hints: tuple[str, ...] = ()
    fog: tuple[str, ...] = ()
    presentation: Presentation = field(default_factory=Presentation)
    controls: tuple[str, ...] = ()
    hides_cause: bool = False
    expected_failures: tuple[str, ...] = ()
    expected_incidents: tuple[str, ...] = ()
    points: float = 0
    setup: Setup | None = None
    lines: Mapping[str, int] = field(default_factory=dict, compare=False)

    @classmethod
    def read(cls, fields: Fields, text: str) -> Self:
        """Create a step from its fields and its text. Raises BadLab."""
        title = fields.take("title", str)
        step_id = fields.take("id", str, title)
        if title.strip() and not step_id.strip():
            fields.report("'id' must not be empty; omit it to use the title", "id")
        step = cls(
            id=step_id,
            title=title,
            text=text,
            result=fields.take("result", str, "").strip(),
            if_skipped=fields.take("if_skipped", str, "").strip(),
            hints=fields.texts("hints", []),
            fog=fields.texts("fog", []),
            presentation=Presentation.read(fields),
            controls=read_controls(fields),
            hides_cause=fields.take("hide_cause", bool, False),
            expected_failures=read_expected(fields, FAILURES),
            expected_incidents=read_expected(fields, INCIDENTS),
            points=cls._read_points(fields),
            setup=read_setup(fields),
            lines=fields.lines,
            **cls.own(fields),
        )
        fields.end()
        return step

    @classmethod
    def _read_points(cls, fields: Fields) -> float:
        points = fields.take("points", float, cls.worth)
        if points and not cls.worth:
            fields.report(f"a step of the kind {cls.kind!r} earns no points, because it asks nothing", "points")
        elif not 0 <= points <= POINTS_MAX or round(points, 2) != points:
            fields.report(f"'points' must be from 0 to {POINTS_MAX}, with at most two decimal places", "points")
        return points

    def line_of(self, name: str) -> int:
        """Return the line of a field, or the step's first line if the step does not have that field."""
        return self.lines.get(name, min(self.lines.values(), default=1))

    @classmethod
    def own(cls, fields: Fields) -> dict[str, Any]:
        """Read the fields that are specific to this kind. Raises BadLab."""
        return {}

    @property
    def heading(self) -> str:
        """The title to display."""
        return self.title

    @property
    def focus(self) -> tuple[str, ...]:
        """The subjects that fill the Application view. Hints and the set-up add none, because they can name a cause."""
        return self.presentation.with_default_focus(f"{self.text}\n{getattr(self, 'manifest', '')}").focus

    @property
    def subjects(self) -> tuple[str, ...]:
        """The focus and the highlights."""
        return tuple(dict.fromkeys(self.focus + self.presentation.highlight))

    @property
    def is_puzzle(self) -> bool:
        """Whether the student has to find a cause that the step hides."""
        return self.hides_cause or bool(self.fog) or bool(self.setup and self.setup.is_hidden)

    @property
    def hides_values(self) -> bool:
        """Whether the values that its goals require are an answer, which a generated sentence must not reveal."""
        return self.is_puzzle or self.id == "challenge" or self.title.startswith(CHALLENGE)

    def take(self, text: str) -> Any:
        """Parse an answer into the value to store. Raises BadAnswer, also if the step has no question."""
        question: Question | None = getattr(self, "question", None)
        if question is None:
            raise BadAnswer(NO_QUESTION.format(title=Quote(self.title)))
        return question.answer.read(text)

    @abstractmethod
    def judge(self, context: CelContext, given: Any) -> StepResult:
        """Return the result of the step in a run. `given` is the student's answer, or None."""
