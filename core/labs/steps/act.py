"""act and make: something to do, by kubectl, by click or by a manifest. What counts is what the cluster then is."""

from dataclasses import dataclass
from typing import Any, ClassVar

from core.labs.clauses import Clause, read_clause
from core.labs.fields import Fields
from core.labs.step import Step, Verdict
from core.labs.view import View
from core.language import phrase


@dataclass(frozen=True, slots=True, kw_only=True)
class Act(Step):
    """Passed when every clause holds."""

    kind: ClassVar[str] = "act"
    word: ClassVar[str] = phrase("do it")

    wants: tuple[Clause, ...]

    @classmethod
    def own(cls, fields: Fields) -> dict[str, Any]:
        """The clauses."""
        return {"wants": _clauses(fields)}

    def judge(self, view: View, given: Any) -> Verdict:
        """Clause by clause."""
        return Verdict.over(tuple(clause.check(view) for clause in self.wants))


@dataclass(frozen=True, slots=True, kw_only=True)
class Make(Act):
    """A manifest to change, or to write: `manifest` is what the editor begins with."""

    kind: ClassVar[str] = "make"
    word: ClassVar[str] = phrase("write it")

    manifest: str

    @classmethod
    def own(cls, fields: Fields) -> dict[str, Any]:
        """The text of the editor, and the clauses."""
        return {"manifest": fields.take("manifest", str, ""), "wants": _clauses(fields)}


def _clauses(fields: Fields) -> tuple[Clause, ...]:
    return tuple(read_clause(clause) for clause in fields.inner("wants"))
