"""build: twenty lines of a controller, which have to hold in every world of a table: told twice, told late, killed in the
middle. The student's program is walked by an interpreter of ours and never run by Python
(`core.teaching.exercise_format.code`)."""

from dataclasses import dataclass
from functools import lru_cache
from typing import Any, ClassVar

from core.lib.language import Quote, phrase
from core.teaching.exercise_format.answer_types import BadAnswer
from core.teaching.exercise_format.code.budget import Stopped
from core.teaching.exercise_format.code.grammar import LETTERS_MAX, TOO_LONG
from core.teaching.exercise_format.code.interpreter import read
from core.teaching.exercise_format.model.step import Finding, Step, StepResult, StepStatus
from core.teaching.exercise_format.worlds.runner import play
from core.teaching.exercise_format.worlds.world import World, read_objects, read_world
from core.teaching.expressions.cel_context import CelContext
from core.teaching.expressions.compiling import BadExpression, stored_name
from core.teaching.parsing.fields import Fields

REMEMBERED = 256  # programs whose verdict is known: a page asks for it after every change in the cluster


@dataclass(frozen=True, slots=True, eq=False)
class Table:
    """The worlds, and the resource whose names the function is called with."""

    keys: str
    worlds: tuple[World, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class Build(Step):
    """Passed when the program holds in all worlds. `code` is what the editor begins with."""

    kind: ClassVar[str] = "build"
    word: ClassVar[str] = phrase("coding task")

    code: str
    table: Table

    @classmethod
    def own(cls, fields: Fields) -> dict[str, Any]:
        """The text of the editor, and the worlds."""
        code, common = fields.take("code", str), read_objects(fields)
        keys = fields.take("keys", str)
        try:
            read(code)
        except Stopped as error:
            fields.report(str(error), "code")
        try:
            keys = stored_name(keys)
        except BadExpression as error:
            fields.report(str(error), "keys")
        return {"code": code, "table": Table(keys, tuple(read_world(each, common) for each in fields.inner("worlds")))}

    def take(self, text: str) -> str:
        """The program, with the line ends of all other systems."""
        if len(text) > LETTERS_MAX:
            raise BadAnswer(TOO_LONG)
        return text.replace("\r\n", "\n")

    def judge(self, context: CelContext, given: Any) -> StepResult:
        """World by world, or what is wrong with the text itself."""
        return StepResult(StepStatus.OPEN) if given is None else judged(self.table, given)


@lru_cache(REMEMBERED)
def judged(table: Table, code: str) -> StepResult:
    """The same program does the same in the same worlds, so it plays in them once."""
    try:
        program = read(code)
    except Stopped as stopped:
        return StepResult.over((Finding(stopped.message, StepStatus.WRONG),))
    findings = []
    for world in table.worlds:
        problem, trace = play(program, table.keys, world)
        say = phrase("{world}: {problem}", world=Quote(world.name), problem=problem) if problem else world.name
        findings.append(Finding(say, StepStatus.WRONG if problem else StepStatus.PASSED, trace=trace))
    return StepResult.over(tuple(findings))
