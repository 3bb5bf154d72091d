"""The cause, the chain and the repair of a drill, for pages that have no cluster."""

from dataclasses import dataclass
from typing import Any

from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.outage_debrief import ShownLink, shown_link
from core.teaching.drills.worked_repair import worked_repair
from core.teaching.parsing.text import displayed_text, html_without_dashboard, inline_html

LONG_TEXT = 700  # characters that fit on the screen in the regular size
LONG_REPAIR, LINE_WIDTH = 9, 70  # lines, and the characters of each


@dataclass(frozen=True, slots=True)
class Solution:
    """`cause`, `explanation` and `prevention` are HTML. A task has no `cause` and no `faulty_object`."""

    cause: str
    faulty_object: str
    explanation: str
    repair: str
    prevention: str
    has_long_explanation: bool

    @property
    def has_long_repair(self) -> bool:
        """Whether the commands need smaller type on the screen."""
        return sum(1 + len(line) // LINE_WIDTH for line in self.repair.splitlines()) > LONG_REPAIR


def solution_of(drill: DrillLab) -> Solution:
    """Return the solution in the reader's language."""
    say, is_task = drill.lab.translations.say, drill.card.is_task
    explanation = say(drill.debrief.text)
    return Solution(
        cause="" if is_task else inline_html(say(drill.cause.cause)),
        faulty_object="" if is_task else drill.cause.objects[0],
        explanation=html_without_dashboard(explanation),
        repair=worked_repair(drill.scripts),
        prevention=html_without_dashboard(say(drill.debrief.prevention)),
        has_long_explanation=len(displayed_text(explanation)) > LONG_TEXT,
    )


def links_of(drill: DrillLab, chain: dict[str, Any]) -> list[ShownLink]:
    """Return the links of an outage with the times and diagrams of the stored `chain`."""
    say = drill.lab.translations.say
    return [shown_link(chain, link.say, lambda text: inline_html(say(text))) for link in drill.debrief.chain]
