"""Refuses the fields that only a lab uses, if another kind of exercise has them."""

from collections.abc import Iterator

from core.teaching.labs.kinds import LAB
from core.teaching.labs.loading.lesson import LESSON
from core.teaching.labs.model.lab import Lab
from core.teaching.labs.parsing.expected_failures import FAILURES, INCIDENTS
from core.teaching.labs.parsing.fields import Fields
from core.teaching.labs.parsing.problems import BadLab

LAB_ONLY = "only a lab can have {name!r}; remove it from this {kind}"


def misplaced_fields(card: Fields, lab: Lab) -> Iterator[BadLab]:
    """Yield an error for each such field in `lab.yaml` or in a step."""
    if lab.kind == LAB.name:
        return
    values = {"prepare": lab.prepares, "outcomes": lab.outcomes, FAILURES: lab.expected_failures}
    found = [(card.place, card.lines.get(name, 1), name) for name, value in values.items() if value]
    for step in lab.steps:
        found += [(LESSON, step.line_of(name), name) for name in (FAILURES, INCIDENTS) if getattr(step, name)]
    for place, line, name in found:
        yield BadLab(place, line, LAB_ONLY.format(name=name, kind=lab.kind))
