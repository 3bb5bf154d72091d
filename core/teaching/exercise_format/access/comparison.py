"""Reads and tests all kinds of access goal."""

from core.lib.kube.steps import TooComplex
from core.lib.language import noted
from core.teaching.exercise_format.access.connection_rules import ConnectionRule, read_connection_rules
from core.teaching.exercise_format.access.connections import connection_difference
from core.teaching.exercise_format.access.permission_rules import PermissionGoal, read_permission_goal
from core.teaching.exercise_format.access.permissions import permission_difference
from core.teaching.exercise_format.access.route_rules import RouteGoal, read_route_goal
from core.teaching.exercise_format.access.routes import route_difference
from core.teaching.exercise_format.access.snapshot import AccessState
from core.teaching.parsing.fields import Fields

ACCESS_KEYS = ("connections", "permissions", "routes")
TOO_MANY_ROUTES = noted("The routes are too large to compare. Remove the rules that you do not need.")
TOO_COMPLEX = noted("The policies or roles are too large to compare. Remove the rules that you do not need.")

AccessGoal = PermissionGoal | RouteGoal | tuple[ConnectionRule, ...]


def read_access_goal(fields: Fields) -> AccessGoal:
    """Read a goal that has one of ACCESS_KEYS. Raises BadLab."""
    if fields.has("connections"):
        return read_connection_rules(fields)
    if fields.has("routes"):
        return read_route_goal(fields.mapping("routes"))
    return read_permission_goal(fields.mapping("permissions"))


def access_difference(goal: AccessGoal, state: AccessState) -> str:
    """Return a `noted` sentence about something that is missing or extra, or an empty string if the goal is met."""
    try:
        if isinstance(goal, PermissionGoal):
            return permission_difference(goal, state)
        if isinstance(goal, RouteGoal):
            return route_difference(goal, state)
        return connection_difference(goal, state)
    except TooComplex:
        return TOO_MANY_ROUTES if isinstance(goal, RouteGoal) else TOO_COMPLEX
