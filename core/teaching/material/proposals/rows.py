"""The checkboxes of a step's goals: one row for each field. Pure.

`wants` are the goals of the step, and `offered` those that the author can add. No function changes its arguments.
"""

from dataclasses import dataclass

from core.teaching.exercise_format.declared_goals.sentences import describe
from core.teaching.material.proposals.goal_fields import (
    ANY,
    Goal,
    GoalField,
    fields_of,
    leaves,
    subject_of,
    with_any,
    with_field,
    without_field,
)
from core.teaching.material.proposals.needed_values import unstated_values
from core.teaching.material.proposals.rule_lines import rule_lines


@dataclass(frozen=True, slots=True)
class Row:
    """`unstated` has the values and names that a checked row needs, and that the step's text does not state.

    `details` has the rules that the sentence leaves out.
    """

    key: str
    sentence: str
    details: list[str]
    is_checked: bool
    can_be_any: bool
    unstated: list[str]
    warns_of_placement: bool
    """Whether this is the first checked row that names a node. Each run has its own seed, and so its own placement."""


def rows_of(wants: list[Goal], offered: list[Goal], text: str) -> list[Row]:
    """Return the rows in the current language. They keep the order of `offered`, whichever are checked."""
    checked = {field.key for goal in wants for field in fields_of(goal)}
    on_node = (field.key for goal in wants for field in fields_of(goal) if _names_node(field))
    first_on_node = next(on_node, None)
    rows: dict[str, Row] = {}
    for goal in (*offered, *wants):
        fields = fields_of(goal)
        for field in fields:
            is_checked = field.key in checked
            rows[field.key] = Row(
                key=field.key,
                sentence=describe(goal if len(fields) == 1 else field.goal),
                details=rule_lines(field.goal),
                is_checked=is_checked,
                can_be_any=is_checked and _can_be_any(field),
                unstated=unstated_values(field, text) if is_checked else [],
                warns_of_placement=field.key == first_on_node,
            )
    return list(rows.values())


def toggled(wants: list[Goal], offered: list[Goal], key: str, is_checked: bool) -> list[Goal]:
    """Return the goals with or without the field of a row. An unknown key changes nothing."""
    if not is_checked:
        rest = (without_field(goal, field) if (field := _field(goal, key)) else goal for goal in wants)
        return [goal for goal in rest if goal is not None]
    source = next((goal for goal in offered if _field(goal, key)), None)
    if source is None or any(_field(goal, key) for goal in wants):
        return list(wants)
    field = _field(source, key)
    assert field is not None
    return with_added(wants, field, source)


def with_added(wants: list[Goal], field: GoalField, source: Goal) -> list[Goal]:
    """Return the goals with a field of `source`, in the goal about the same subject if there is one."""
    for index, goal in enumerate(wants):
        if subject_of(goal) == subject_of(source):
            return [*wants[:index], with_field(goal, field, source), *wants[index + 1 :]]
    return [*wants, source if fields_of(source) == [field] else field.goal]


def with_any_value(wants: list[Goal], key: str) -> list[Goal]:
    """Return the goals with the field of a row still required, but with any value."""
    fields = ((goal, _field(goal, key)) for goal in wants)
    return [with_any(goal, field) if field and _can_be_any(field) else goal for goal, field in fields]


def still_offered(wants: list[Goal], offered: list[Goal]) -> list[Goal]:
    """Return `offered` and the goals that it lacks. Store this before a change, so that the author can undo it."""
    known = {field.key for goal in offered for field in fields_of(goal)}
    return [*offered, *(goal for goal in wants if any(field.key not in known for field in fields_of(goal)))]


def _field(goal: Goal, key: str) -> GoalField | None:
    return next((field for field in fields_of(goal) if field.key == key), None)


def _names_node(field: GoalField) -> bool:
    is_about_node = str(field.goal.get("exists")).startswith("node/")
    return is_about_node or any(path[-1:] == ("nodeName",) for _, path, _ in leaves(field.goal))


def _can_be_any(field: GoalField) -> bool:
    return field.path[:1] == ("has",) and field.value not in (ANY, [ANY], {}, [], None)
