"""Converts between actions and a script's patterns, such as `bind default/web-* worker-2`."""

import re
from collections.abc import Iterator
from fnmatch import fnmatchcase

from core.analysis.by_hand.model import Action, Verb
from core.analysis.by_hand.parsing import POD, SYNTAX, WILDCARD, parse_action
from core.analysis.by_hand.plans import find
from core.analysis.by_hand.roles import role_of, work_of
from core.analysis.readmodel.cluster_view import ClusterView
from core.kubernetes.controllers.workloads.daemonpods import target_node_name
from core.lib.kube.names import ALPHABET

GENERATED_SUFFIX = re.compile(rf"(?<=-)(\d{{8}}-)?[{ALPHABET}]{{5}}$")
"""The random end of a Pod's name, after the scheduled time if it belongs to a CronJob."""


def matching_action(view: ClusterView, text: str) -> Action | None:
    """Return the first choice of an open item that matches, or None.

    Of a DaemonSet's Pods, the one for the node comes first. Text without a wildcard is an action
    itself. Raises BadAction.
    """
    pattern = parse_action(text, allows_wildcards=True)
    if WILDCARD not in text:
        return pattern
    matches = (action for action in _open_actions(view, pattern) if _matches(action, pattern))
    return min(matches, key=lambda action: _binds_to_wrong_node(view, action), default=None)


def pattern_of(view: ClusterView, action: Action) -> str:
    """Return the text that repeats an action in a cluster whose Pods have other generated names.

    A pattern matches only open items, so any other action keeps its names.
    """
    if action not in _open_actions(view, action):
        return str(action)
    words = zip(SYNTAX[action.verb], (action.subject, action.argument), strict=False)
    names = []
    for word, name in words:
        is_pod = word.usage == POD.usage
        names.append(GENERATED_SUFFIX.sub(WILDCARD, name) if is_pod else name)
    return " ".join([action.verb, *names])


def _open_actions(view: ClusterView, like: Action) -> Iterator[Action]:
    items = work_of(view, role_of(like)).items
    return (choice.action for item in items for choice in item.choices)


def _matches(action: Action, pattern: Action) -> bool:
    names = (action.subject, pattern.subject), (action.argument, pattern.argument)
    return action.verb is pattern.verb and all(fnmatchcase(*pair) for pair in names)


def _binds_to_wrong_node(view: ClusterView, action: Action) -> bool:
    if action.verb is not Verb.BIND:
        return False
    return target_node_name(find(view, "pods", action.subject)) not in ("", action.argument)
