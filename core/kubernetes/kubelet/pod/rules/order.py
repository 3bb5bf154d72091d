"""Whose turn it is: init containers one by one, a sidecar counting as done once it has started, then all containers at once.

Ephemeral containers were asked for to look around, so they wait for nobody. Once a container has begun in the present
sandbox the pod is initialized, and what init containers do is the past.
"""

from core.kubernetes.kubelet.pod.look import Kind, Look, Slot
from core.kubernetes.kubelet.pod.rules.probes import health
from core.kubernetes.runtime.records import State


def whose_turn(look: Look) -> list[Slot]:
    """The containers that are to be kept up now."""
    turn, mains = look.of(Kind.EPHEMERAL), look.of(Kind.MAIN)
    begun = any(slot.record is not None and look.is_current(slot.record) for slot in mains)
    for slot in look.of(Kind.INIT, Kind.SIDECAR):
        if begun and slot.kind is Kind.INIT:
            continue
        turn.append(slot)
        if not (begun or _lets_others_on(look, slot)):
            return turn
    return turn + mains


def _lets_others_on(look: Look, slot: Slot) -> bool:
    """A sidecar once it has started, an init container once it has succeeded in this sandbox."""
    if slot.kind is Kind.SIDECAR:
        return health(look, slot).started
    record = slot.record
    if record is None or not look.is_current(record):
        return False
    return record.state(look.now) is State.EXITED and record.code == 0
