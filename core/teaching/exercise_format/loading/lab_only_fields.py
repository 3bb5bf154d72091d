"""Refuses the fields that only a lab uses, if another kind of exercise has them or they would have no effect."""

from collections.abc import Iterator

from core.teaching.exercise_format.loading.lesson import LESSON
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.kinds import LAB
from core.teaching.parsing.controls import BY_HAND
from core.teaching.parsing.expected_failures import FAILURES, INCIDENTS
from core.teaching.parsing.fields import Fields
from core.teaching.parsing.problems import BadLab
from core.teaching.scripts.manual_roles import NO_ROLES, role_commands
from core.teaching.topics.topics import DRILL, GAME_DAY

LAB_ONLY = "only a lab can have {name!r}; remove it from this {kind}"
NO_ROOM = "'reconciliation' needs `level: components`, and no open part"


def hidden_reconciliations(lab: Lab) -> Iterator[BadLab]:
    """Yield an error for each step whose view leaves no room for its `reconciliation`."""
    for step in lab.steps:
        shown = step.presentation
        has_room = shown.level == "components" and shown.parts in ((), ("none",))
        if shown.reconciliation and not has_room:
            yield BadLab(LESSON, step.line_of("reconciliation"), NO_ROOM)


def misplaced_fields(card: Fields, lab: Lab) -> Iterator[BadLab]:
    """Yield an error for each such field in `lab.yaml` or in a step."""
    if lab.kind == LAB.name:
        return
    values = {"prepare": lab.prepares, "outcomes": lab.outcomes, FAILURES: lab.expected_failures}
    found = [(card.place, card.lines.get(name, 1), name) for name, value in values.items() if value]
    for step in lab.steps:
        found += [(LESSON, step.line_of(name), name) for name in (FAILURES, INCIDENTS) if getattr(step, name)]
        if step.presentation.reconciliation:
            found.append((LESSON, step.line_of("reconciliation"), "reconciliation"))
    for place, line, name in found:
        yield BadLab(place, line, LAB_ONLY.format(name=name, kind=lab.kind))


def misplaced_roles(card: Fields, lab: Lab) -> Iterator[BadLab]:
    """Yield an error for each use of a role in a drill, a task or a game day."""
    if lab.kind not in (DRILL, GAME_DAY):
        return
    error = NO_ROLES.format(name=BY_HAND)
    if "controls" in card.lines and BY_HAND in lab.controls:
        yield BadLab(card.place, card.lines["controls"], error)
    for step in lab.steps:
        shown = step.presentation
        lists = {"controls": step.controls, "parts": shown.parts, "highlight": shown.highlight}
        for field, names in lists.items():
            if any(name.partition("/")[0] == BY_HAND for name in names):
                yield BadLab(LESSON, step.line_of(field), error)
        if step.setup:
            yield from role_commands(step.setup.script)
