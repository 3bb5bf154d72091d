"""act and make: something to do, by kubectl, by click or by a manifest. What counts is what the cluster then is."""

from dataclasses import dataclass, replace
from typing import Any, ClassVar

from core.analysis.references.model import Reference
from core.lib.language import Quote, phrase
from core.teaching.exercise_format.broken_references import broken_reference
from core.teaching.exercise_format.clauses import CheckedGoal, Clause, FileGoal, Must, Never, read_clause
from core.teaching.exercise_format.declared_goals.reading import read_namespace
from core.teaching.exercise_format.deviations import Deviation, first_deviation, read_deviations
from core.teaching.exercise_format.model.step import Finding, Step, StepResult, StepStatus
from core.teaching.expressions.cel_context import CelContext
from core.teaching.parsing.fields import Fields

PREREQUISITE = phrase("Go back and pass “{title}” first.")
UNCHECKED = phrase("After you make your changes, select Check my work.")
BROKEN = phrase("The {kind} {name} has a problem: {reason} Fix it, or select Start over.")
BROKEN_HIDDEN = phrase("An object of this step still has a problem.")


@dataclass(frozen=True, slots=True, kw_only=True)
class ActStep(Step):
    """Passed when every clause holds.

    after  the id of an earlier step that this one undoes. Without that step its goals would hold from the start, so
           they do not count until it is passed
    instead  likely mistakes. They replace the feedback below the goals, and never change the result

    The loader resolves `namespace`.
    """

    kind: ClassVar[str] = "act"
    word: ClassVar[str] = phrase("task")

    wants: tuple[Clause, ...]
    after: str = ""
    namespace: str = ""
    broken_references: bool = False
    instead: tuple[Deviation, ...] = ()

    @classmethod
    def own(cls, fields: Fields) -> dict[str, Any]:
        """The clauses, and the step that must come first."""
        return _goals(fields)

    def judge(self, context: CelContext, given: Any) -> StepResult:
        """Clause by clause. An unbroken `never` stays open until the goals are reached, because it can still break."""
        checked = [(not isinstance(clause, Never), clause.check(context)) for clause in self.wants]
        is_met = all(finding.standing == StepStatus.PASSED for _, finding in checked)
        if is_met and (reference := self.broken_reference(context)):
            context.inputs.is_volatile = True  # a process can open its port without a write
            checked.append((True, self.reference_finding(reference, context)))
        if command_goals(self) and context.checked is not None:  # an old result must not complete the step
            checked.append((True, Finding(UNCHECKED, StepStatus.OPEN)))
        is_reached = all(finding.standing == StepStatus.PASSED for is_goal, finding in checked if is_goal)
        return StepResult.over(
            tuple(
                finding
                if is_goal or is_reached or finding.standing == StepStatus.WRONG
                else replace(finding, standing=StepStatus.OPEN, holds_so_far=True)
                for is_goal, finding in checked
            )
        )

    def deviation(self, context: CelContext) -> str:
        """Return the text of the first entry of `instead` that holds, or "". Raises BadExpression."""
        return first_deviation(self.instead, replace(context, namespace=self.namespace))

    def broken_reference(self, context: CelContext, subject: str = "") -> Reference | None:
        """Return the reference that keeps the step open, if any. `subject` replaces the step's subjects."""
        if self.broken_references or context.is_passed or context.teacher.has_last_change:
            return None
        return broken_reference(context.view, [subject] if subject else self.subjects, self.namespace)

    def reference_finding(self, reference: Reference, context: CelContext) -> Finding:
        """Describe a broken reference, as far as the step allows."""
        resource, namespace, name = reference.source.address
        kind = context.view.registry.by_name[resource].kind
        name = name if namespace in ("", "default") else f"{namespace}/{name}"
        text = BROKEN.format(kind=kind, name=name, reason=reference.reason or "")
        return Finding(BROKEN_HIDDEN if self.is_puzzle else text, StepStatus.OPEN)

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


def reads_cluster_files(step: Step) -> bool:
    """Return whether a goal of a step can depend on a file in a container, in a volume or on a node."""
    goals = step.wants if isinstance(step, ActStep) else ()
    reads_snapshots = any(isinstance(goal, Must) and "snapshots" in goal.that.names for goal in goals)
    return reads_snapshots or bool(command_goals(step))


def has_file_goal(step: Step) -> bool:
    """Return whether a goal of a step reads the home directory."""
    return isinstance(step, ActStep) and any(isinstance(goal, FileGoal) for goal in step.wants)


def has_cluster_goal(step: Step) -> bool:
    """Return whether a step has a goal other than a file in the home directory."""
    return isinstance(step, ActStep) and not all(isinstance(goal, FileGoal) for goal in step.wants)


def _goals(fields: Fields) -> dict[str, Any]:
    wants = tuple(read_clause(clause, index) for index, clause in enumerate(fields.inner("wants")))
    return {
        "wants": wants,
        "after": fields.take("after", str, ""),
        "namespace": read_namespace(fields),
        "broken_references": fields.take("broken_references", bool, False),
        "instead": read_deviations(fields),
    }
