"""Generates docs/reference/journal.md and the dashboard's constants from the classes in `core.journal.events`."""

from collections.abc import Iterable

from core.journal import describing
from core.journal.events import DERIVED, JOURNALED
from core.journal.fault_verbs import FAULT_VERBS, UNDO
from core.journal.terms import TERMS
from core.journal.traffic import RECOVERED, REFUSAL_MILLIS, REFUSALS, SLOW_MILLIS
from core.kubernetes.apiserver.processing.trace import Stage
from core.kubernetes.controllers.nodes.nodelifecycle import GRACE
from core.kubernetes.etcd.raft import Role, Type
from core.kubernetes.scheduler.queue import SubQueue
from core.lib.impairments import IMPAIRMENTS
from core.models import State
from core.web.dashboard.views.miniature import SIGNS

WORDS: dict[str, Iterable[str]] = {
    "ROLES": Role,
    "STATES": State,
    "MESSAGES": Type,
    "STAGES": Stage,
    "QUEUES": SubQueue,
    "SIGNS": SIGNS,
    "DEEDS": describing.Translated({verb: fault.now for verb, fault in FAULT_VERBS.items()}),
    "TERMS": describing.Translated(dict(sorted(TERMS.items()))),
    "EFFECTS": {verb: fault.effect for verb, fault in FAULT_VERBS.items()},
    "IMPAIRED": describing.Translated({kind: each.state for kind, each in IMPAIRMENTS.items()}),
    "UNDO_VERBS": {kind: verb.undo for kind, verb in UNDO.items()},
    "REFUSALS": REFUSALS,
    "COUNTING": {"refusalMillis": REFUSAL_MILLIS, "recoveredSeconds": RECOVERED, "slowMillis": SLOW_MILLIS},
    "NODE_MONITOR": {"graceSeconds": GRACE},
    "BY_REVISION": [event.kind for event in DERIVED],
}


def as_document(text: str) -> str:
    """Return the text of docs/reference/journal.md."""
    return describing.document(JOURNALED, DERIVED)


def as_module(text: str) -> str:
    """Return the text of static/js/events.gen.js."""
    return describing.module(JOURNALED + DERIVED, WORDS)
