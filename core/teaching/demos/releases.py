"""Recognizes what 0.3.0 added to demo scripts. Scenes began to pause in that release, and earlier scripts rely on a
running clock.
"""

import re

from core.lib.glossary import find_term
from core.teaching.expressions.compiling import Expression
from core.teaching.parsing.text import TERM
from core.teaching.scripts.scenario import Exchange

NEW_COMMAND = re.compile(
    r"(?:parts|level\s+(?:connections|permissions)|layout\s+ticket"
    r"|corrupt|duplicate|fail-pod|isolate|limit-bandwidth|randomize-dns|stress-cpu|stress-memory)\b"
)
NEW_VARIABLES = frozenset({"snapshots", "undrained"})
NEW_TERMS = frozenset({"CronJob", "Gateway", "HTTPRoute", "NetworkPolicy", "init container", "sidecar"})
NEW_MANIFEST = re.compile(r"apiVersion\W+chaos-mesh\.org/")
EXPRESSION = re.compile(r"(?:within\s+\S+|let\s+\w+ =)\s+(.+)")


def is_new_command(exchange: Exchange) -> bool:
    """Return whether a valid command, or its input, needs 0.3.0."""
    if found := EXPRESSION.match(exchange.command):
        return bool(NEW_VARIABLES & Expression(found[1].strip()).names)
    return bool(NEW_COMMAND.match(exchange.command)) or any(map(NEW_MANIFEST.search, exchange.given))


def has_new_term(caption: str) -> bool:
    """Return whether a caption marks a glossary term that needs 0.3.0."""
    terms = (find_term(found[1].strip()) for found in TERM.finditer(caption))
    return any(term.name in NEW_TERMS for term in terms if term)
