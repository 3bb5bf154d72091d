"""diagnose: something is broken that nobody names. It is found by what it does, and mended."""

import random
from dataclasses import dataclass
from typing import Any, ClassVar

from core.lib.language import phrase
from core.models import PARTITION, SHORTAGE, State
from core.simulator.faults.burdens import RESOURCES
from core.teaching.exercise_format.model.step import Finding, Step, StepResult, StepStatus
from core.teaching.expressions.cel_context import CelContext
from core.teaching.parsing.fields import Fields

VERBS = ("kill", "pause", "partition apiserver", *(f"exhaust {resource}" for resource in RESOURCES))
FOUND, NOT_IT = phrase("Correct: the fault is in {target}."), phrase("Incorrect: the fault is not in {target}.")
MENDED, BROKEN = phrase("The component is running again."), phrase("Now get it running again.")
CLEARED, LASTS = phrase("The node no longer has the fault."), phrase("Now remove the fault from the node.")
ATTEMPTS = 2  # faults that can earn a pass; each takes one diagnosis
SPENT = phrase("After two wrong diagnoses, you can no longer pass this step. You can still practice here.")


@dataclass(frozen=True, slots=True, kw_only=True)
class Diagnose(Step):
    """`verb` is done to one of `targets` when the step begins, drawn by the run's seed; nobody is told.

    A fault takes one diagnosis. After a wrong one the next is drawn independently, so nothing is gained by elimination.
    """

    kind: ClassVar[str] = "diagnose"
    word: ClassVar[str] = phrase("diagnosis")

    verb: str
    targets: tuple[str, ...]
    peer: str = ""

    @classmethod
    def own(cls, fields: Fields) -> dict[str, Any]:
        """The fault, and the components that it can hit."""
        typed, targets = " ".join(fields.take("verb", str).split()), fields.texts("targets")
        verb, _, peer = typed.partition(" ")
        if typed not in VERBS:
            fields.report(f"'verb' must be one of {', '.join(VERBS)}", "verb")
        elif peer and not all(target.startswith("node/") for target in targets):
            fields.report(f"the 'targets' of `{typed}` must be nodes, such as node/worker-1", "targets")
        if not targets:
            fields.report("'targets' must name at least one component", "targets")
        return {"verb": verb, "targets": targets, "peer": peer}

    def target(self, seed: int, draw: int = 0) -> str:
        """Whom it hits in a run of this seed, after `draw` wrong diagnoses."""
        if draw:
            return random.Random(f"{seed} {draw} {self.targets}").choice(self.targets)
        return self.targets[seed % len(self.targets)]

    def take(self, text: str) -> str:
        """The name of a part, however it is meant."""
        return text.strip()

    def judge(self, context: CelContext, given: Any) -> StepResult:
        """Named first, then mended."""
        spent = (Finding(SPENT, StepStatus.WRONG),) if context.draw >= ATTEMPTS else ()
        findings = (*(() if given is None else self._findings(context, given)), *spent)
        return StepResult.over(findings) if findings else StepResult(StepStatus.OPEN)

    def _findings(self, context: CelContext, given: str) -> tuple[Finding, ...]:
        target = self.target(context.view.cluster.seed, context.draw)
        if given != target:
            return (Finding(NOT_IT.format(target=given), StepStatus.WRONG),)
        part = context.view.parts.get(target)
        runs = part is not None and part.state == State.RUNNING and not context.teacher.faults.has_repaired(target)
        message = MENDED if runs else BROKEN
        if self.peer:
            runs = runs and not self._lasts(context, target)
            message = CLEARED if runs else LASTS
        return (
            Finding(FOUND.format(target=target), StepStatus.PASSED),
            Finding(message, StepStatus.PASSED if runs else StepStatus.OPEN),
        )

    def _lasts(self, context: CelContext, target: str) -> bool:
        """Whether the partition or shortage is still there."""
        kind = PARTITION if self.verb == "partition" else SHORTAGE
        faults = {(row["kind"], row["target"], row["peer"]) for row in context.view.status["faults"]}
        return (kind, target, self.peer) in faults
