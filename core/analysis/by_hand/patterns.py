"""Finds the action that a script means by a pattern, such as `bind default/web-* worker-2`."""

from fnmatch import fnmatchcase

from core.analysis.by_hand.model import Action
from core.analysis.by_hand.parsing import WILDCARD, parse_action
from core.analysis.by_hand.roles import role_of, work_of
from core.analysis.readmodel.cluster_view import ClusterView


def matching_action(view: ClusterView, text: str) -> Action | None:
    """Return the first choice of an open item that matches, or None.

    Text without a wildcard is an action itself. Raises BadAction.
    """
    pattern = parse_action(text, allows_wildcards=True)
    if WILDCARD not in text:
        return pattern
    items = work_of(view, role_of(pattern)).items
    actions = (choice.action for item in items for choice in item.choices)
    return next((action for action in actions if _matches(action, pattern)), None)


def _matches(action: Action, pattern: Action) -> bool:
    names = (action.subject, pattern.subject), (action.argument, pattern.argument)
    return action.verb is pattern.verb and all(fnmatchcase(*pair) for pair in names)
