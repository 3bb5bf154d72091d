"""act and make: something to do, by kubectl, by click or by a manifest. What counts is what the cluster then is."""

from dataclasses import dataclass, replace
from typing import Any, ClassVar

from core.lib.language import Quote, phrase
from core.teaching.labs.cel_context import CelContext
from core.teaching.labs.clauses import CheckedGoal, Clause, Never, read_clause
from core.teaching.labs.model.step import Finding, Step, StepResult, StepStatus
from core.teaching.labs.parsing.fields import Fields

PREREQUISITE = phrase("Go back and pass “{title}” first.")
UNCHECKED = phrase("After you make your changes, select Check my work.")


@dataclass(frozen=True, slots=True, kw_only=True)
class ActStep(Step):
    """Passed when every clause holds.

    after  the id of an earlier step that this one undoes. Without that step its goals would hold from the start, so
           they do not count until it is passed
    """

    kind: ClassVar[str] = "act"
    word: ClassVar[str] = phrase("task")

    wants: tuple[Clause, ...]
    after: str = ""

    @classmethod
    def own(cls, fields: Fields) -> dict[str, Any]:
        """The clauses, and the step that must come first."""
        return _goals(fields)

    def judge(self, context: CelContext, given: Any) -> StepResult:
        """Clause by clause. An unbroken `never` stays open until the goals are reached, because it can still break."""
        checked = [(not isinstance(clause, Never), clause.check(context)) for clause in self.wants]
        if self.setup and self.setup.is_hidden:  # the student has to find out what it has changed
            checked = [(is_goal, replace(finding, reason="")) for is_goal, finding in checked]
        if command_goals(self) and context.checked is not None:  # an old result must not complete the step
            checked.append((True, Finding(UNCHECKED, StepStatus.OPEN)))
        is_reached = all(finding.standing == StepStatus.PASSED for is_goal, finding in checked if is_goal)
        return StepResult.over(
            tuple(
                finding
                if is_goal or is_reached or finding.standing == StepStatus.WRONG
                else replace(finding, standing=StepStatus.OPEN)
                for is_goal, finding in checked
            )
        )

    def blocked(self, title: str) -> StepResult:
        """Return the verdict while the step that `after` names is not passed. `title` is that step's title."""
        texts = (PREREQUISITE.format(title=Quote(title)), *(clause.say for clause in self.wants))
        return StepResult.over(tuple(Finding(text, StepStatus.OPEN) for text in texts))


@dataclass(frozen=True, slots=True, kw_only=True)
class Make(ActStep):
    """A manifest to change, or to write: `manifest` is what the editor begins with."""

    kind: ClassVar[str] = "make"
    word: ClassVar[str] = phrase("manifest task")

    manifest: str

    @classmethod
    def own(cls, fields: Fields) -> dict[str, Any]:
        """The text of the editor, and the clauses."""
        return {"manifest": fields.take("manifest", str, ""), **_goals(fields)}


def command_goals(step: Step) -> list[CheckedGoal]:
    """Return the goals of a step that need a check."""
    return [goal for goal in step.wants if isinstance(goal, CheckedGoal)] if isinstance(step, ActStep) else []


def _goals(fields: Fields) -> dict[str, Any]:
    wants = tuple(read_clause(clause, index) for index, clause in enumerate(fields.inner("wants")))
    return {"wants": wants, "after": fields.take("after", str, "")}
