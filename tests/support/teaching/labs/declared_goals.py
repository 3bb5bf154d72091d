"""Compiles a single declared goal."""

from core.teaching.exercise_format.declared_goals.compiling import DEFAULT_SCOPE, compile_goal
from core.teaching.exercise_format.declared_goals.reading import fields_of, read_declared


def to_expression(goal, scope=DEFAULT_SCOPE):
    fields = fields_of(goal)
    declared = read_declared(fields)
    fields.end()
    return compile_goal(declared, scope)
