"""Reads the text of an action, which comes from a form or a script."""

import re
from typing import NamedTuple

from core.analysis.by_hand.model import Action, BadAction, Verb
from core.lib.language import tr

TEXT_MAX = 700  # characters; enough for a verb and two objects with the longest names
QUOTED_MAX = 40
WILDCARD = "*"


class Word(NamedTuple):
    """What can follow a verb. `usage` stands for it in an error message."""

    usage: str
    pattern: str


_NAME = r"[a-z0-9][a-z0-9.-]{0,252}"
_KEY = rf"[a-z0-9][a-z0-9-]{{0,62}}/{_NAME}"
POD = Word("NAMESPACE/POD", _KEY)
REPLICA_SET = Word("NAMESPACE/REPLICASET", _KEY)
SERVICE = Word("NAMESPACE/SERVICE", _KEY)
NODE = Word("NODE", _NAME)
ENDPOINT = Word(POD.usage, rf"{_KEY}|[0-9a-f.:]{{2,45}}")
TAINT = Word("KEY:EFFECT", r"[A-Za-z0-9._/-]+:[A-Za-z]+")

SYNTAX: dict[Verb, tuple[Word, ...]] = {
    Verb.BIND: (POD, NODE),
    Verb.CREATE_POD: (REPLICA_SET,),
    Verb.DELETE_POD: (POD,),
    Verb.ADOPT_POD: (REPLICA_SET, POD),
    Verb.RELEASE_POD: (REPLICA_SET, POD),
    Verb.UPDATE_STATUS: (REPLICA_SET,),
    Verb.ADD_ENDPOINT: (SERVICE, POD),
    Verb.MARK_ENDPOINT_NOT_READY: (SERVICE, POD),
    Verb.REMOVE_ENDPOINT: (SERVICE, ENDPOINT),
    Verb.UPDATE_SLICES: (SERVICE,),
    Verb.MARK_NODE_UNKNOWN: (NODE,),
    Verb.MARK_PODS_NOT_READY: (NODE,),
    Verb.TAINT_NODE: (NODE, TAINT),
    Verb.UNTAINT_NODE: (NODE, TAINT),
}


def parse_verb(text: str) -> Verb:
    """Return the verb with which the text of an action starts. Raises BadAction."""
    first, *_ = text.split(maxsplit=1) or [""]
    if first not in SYNTAX:
        message = tr(
            "Unknown action {name!r}. Choose from: {verbs}",
            name=first[:QUOTED_MAX],
            verbs=", ".join(Verb),
        )
        raise BadAction(message)
    return Verb(first)


def parse_action(text: str, *, allows_wildcards: bool = False) -> Action:
    """Return the action for a text such as `bind default/web-x2k9d worker-2`. Raises BadAction."""
    if len(text) > TEXT_MAX:
        raise BadAction(tr("An action can have at most {count} characters.", count=TEXT_MAX))
    verb, words = parse_verb(text), text.split()[1:]
    expected = SYNTAX[verb]
    matches = (
        re.fullmatch(each.pattern, word) or (allows_wildcards and WILDCARD in word)
        for each, word in zip(expected, words, strict=True)
    )
    if len(words) != len(expected) or not all(matches):
        usage = " ".join([verb, *(each.usage for each in expected)])
        raise BadAction(tr("Write this action as: {usage}", usage=usage))
    return Action(verb, *words)
