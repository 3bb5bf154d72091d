"""Determines which faults a journaled action, such as `kill` or `heal`, started or ended. These are its effects.

`core.simulator.faults.act` records them, and `Decoder` derives them for a stored event that has none.
"""

from collections.abc import Iterable
from contextlib import suppress
from dataclasses import replace
from typing import Any

from core.journal.events import Effect, Intervened
from core.journal.fault_verbs import FAULT_VERBS, KILLED, NOSPACE, PAUSED, SPLIT, STOPPED, UNDO
from core.journal.reading import Entry
from core.lib.impairments import BY_VERB, ETCD, IMPAIRMENTS, NODES, PARTITION, BadArgument
from core.lib.impairments.impairment import owner_of
from core.lib.kube.node_pools import POOL_FAULTS
from core.models import DISABLED, DROP, HOLD, LOAD, NO_PREVOTE, SHORTAGE, TAKEN_OVER, cut_among

Key = tuple[str, str, str]

ENDED_KINDS = {
    "kill": (PAUSED,),
    "restart": (STOPPED, PAUSED),
    "resume": (PAUSED,),
    "heal": (PARTITION, SPLIT, *IMPAIRMENTS, *POOL_FAULTS),
    "terminate": (STOPPED, PAUSED, PARTITION, *IMPAIRMENTS),
    "clear": (*IMPAIRMENTS, *POOL_FAULTS),
    "release": (HOLD,),
    "relieve": (SHORTAGE,),
    "relist": (DROP,),
    "load": (LOAD,),
    "unload": (LOAD,),
    "disarm": (NOSPACE,),
    "reclaim": (NOSPACE,),
    "enable": (DISABLED,),
    "hand-back": (TAKEN_OVER,),
    "prevote": (NO_PREVOTE,),
}
"""For events without effects: the kinds of fault that each verb could end."""


def link_of(effect: Effect) -> frozenset[str]:
    """Return the ends of the link that an effect cuts or reconnects. Empty for any other effect."""
    return next(iter(cut_among([effect._asdict()])), frozenset())


def key_of(effect: Effect) -> Key:
    """Return what identifies a fault. A partition has the same key whichever end is its target."""
    if link := link_of(effect):
        return effect.kind, min(link), max(link)
    return effect.kind, effect.target, effect.peer


def undo_of(effect: Effect) -> tuple[str, str, str] | None:
    """Return the verb, target and argument that end a fault, or None if no verb does."""
    if (verb := UNDO.get(effect.kind)) is None:
        return None
    return verb.undo, effect.target, verb.undo_argument.format(peer=effect.peer).strip()


def action_of(effect: Effect) -> tuple[str, str, str] | None:
    """Return the verb, target and argument that start a fault, or None if it has an owner or no verb ends it."""
    verb = next((name for name, each in FAULT_VERBS.items() if each.undo and each.starts == effect.kind), None)
    if verb is None or owner_of(effect.target, effect.peer):
        return None
    amount = BY_VERB[verb].format(effect.amount) if verb in BY_VERB else ""
    return verb, effect.target, "off" if effect.kind == NO_PREVOTE else f"{effect.peer} {amount}".strip()


def started_by(verb: str, target: str, argument: str) -> Effect | None:
    """Return the fault that a verb such as `kill` starts, or None. For `split`, one effect stands for all the cut links."""
    kind = FAULT_VERBS[verb].starts if verb in FAULT_VERBS else ""
    if not kind or (kind == NO_PREVOTE and argument != "off"):
        return None
    if kind == STOPPED and target.startswith("pod/"):
        return Effect(KILLED, target)
    if verb in BY_VERB:
        with suppress(BadArgument):
            peer, amount = BY_VERB[verb].parse(argument)
            return Effect(kind, target, peer, amount=amount)
        return None
    return Effect(kind, target, argument if kind in (PARTITION, SHORTAGE, LOAD, DROP, *POOL_FAULTS) else "")


class Decoder:
    """Returns the effects of a cluster's fault events, which you pass oldest first.

    `active` are the faults from before the first event.
    """

    def __init__(self, active: Iterable[Effect] = ()) -> None:
        self._active = {key_of(effect): effect for effect in active}

    def effects(self, event: Intervened) -> tuple[Effect, ...]:
        """Return the recorded effects, or derive them from the verb if the event has none."""
        effects = self._derive(event) if event.effects is None else event.effects
        for effect in effects:
            if effect.is_active:
                self._active[key_of(effect)] = effect
            else:
                self._active.pop(key_of(effect), None)
        return effects

    def _derive(self, event: Intervened) -> tuple[Effect, ...]:
        kinds, peer = ENDED_KINDS.get(event.verb, ()), ""
        if event.verb in ("heal", "relieve"):
            peer = event.peer
        elif event.verb == "clear" and event.peer:
            name, _, peer = event.peer.partition(" ")
            kinds = (BY_VERB[name].kind if name in BY_VERB else name,)
        ended = [
            effect._replace(is_active=False)
            for effect in self._active.values()
            if effect.kind in kinds and _is_at(effect, event.target, peer)
        ]
        started = started_by(event.verb, event.target, event.peer)
        return (*ended, started) if started else tuple(ended)


def with_effects(entries: Iterable[Entry[Any]]) -> list[Entry[Any]]:
    """Return the entries, which are oldest first, with the effects of each fault event."""
    decoder = Decoder()
    return [
        entry._replace(event=replace(entry.event, effects=decoder.effects(entry.event)))
        if isinstance(entry.event, Intervened)
        else entry
        for entry in entries
    ]


def _is_at(effect: Effect, target: str, peer: str) -> bool:
    if effect.kind == SPLIT:  # its links are unknown, so the first repair in its group ends it
        return target.startswith(ETCD if effect.target == ETCD else "node")
    ends = {effect.target, effect.peer}
    if peer:
        return ends == {target, peer}
    if target in (ETCD, NODES):
        prefix = ETCD if target == ETCD else "node"
        return any(end.startswith(prefix) for end in ends)
    return target in ends
