"""What is next for a pod: the rules, asked in the order of its life, until one has something to do.

A plan is what can be done now, or, when that is nothing, what is waited for. Doing a step changes what the next one needs
(one container's image may be the next one's as well), so a plan goes no further than one container: then it is time for
another look. So reading it is harmless, at any moment and by anybody: the page shows it (`next_of`).
"""

from collections.abc import Callable, Iterator
from math import inf

from core.kubernetes.kubelet.pod.actions import Action, RuntimeAction, StopSandbox, Tell, Wait
from core.kubernetes.kubelet.pod.look import Look, Slot
from core.kubernetes.kubelet.pod.rules.attachment import attach
from core.kubernetes.kubelet.pod.rules.end import End, end_of, expires_at
from core.kubernetes.kubelet.pod.rules.hooks import interrupted_hooks, is_held
from core.kubernetes.kubelet.pod.rules.order import whose_turn
from core.kubernetes.kubelet.pod.rules.restart import restart
from core.kubernetes.kubelet.pod.rules.running import attend, notices
from core.kubernetes.kubelet.pod.rules.sandbox import prepare
from core.kubernetes.kubelet.pod.rules.start import create
from core.kubernetes.kubelet.pod.rules.stop import stop_all
from core.kubernetes.kubelet.pod.rules.volumes import mount, write
from core.kubernetes.runtime.records import State
from core.lib.language import noted


def plan(look: Look) -> list[Action]:
    """The next actions; only Waits if there is nothing to be done now."""
    if told := [*notices(look), *interrupted_hooks(look)]:
        return told
    end = end_of(look)
    if end is not None:
        return list(_finish(look, end))
    expires = expires_at(look)
    waits: list[Action] = [] if expires is None else [Wait(expires, noted("the Pod reaches activeDeadlineSeconds"))]
    for rule in (attach, mount):
        if actions := list(rule(look)):
            return actions + waits
    written = list(write(look))
    if has_work(written):
        return written
    waits += written
    if actions := list(prepare(look)):
        return actions + waits
    for slot in whose_turn(look):
        actions = list(_rule_of(look, slot)(look, slot))
        if has_work(actions):
            return actions
        waits += actions
        if is_held(slot):
            break
    return waits


def has_work(actions: list[Action]) -> bool:
    """Whether anything of it can be done now."""
    return any(not isinstance(action, Wait) for action in actions)


def next_of(look: Look) -> RuntimeAction | Wait | None:
    """What is done first, or, if there is nothing to do, what is waited for first; None when all is as the spec wants it."""
    return min(
        (action for action in plan(look) if not isinstance(action, Tell)),
        key=lambda action: (action.until or inf) if isinstance(action, Wait) else 0.0,
        default=None,
    )


def _rule_of(look: Look, slot: Slot) -> Callable[[Look, Slot], Iterator[Action]]:
    """By how far the container's newest attempt has come."""
    if slot.record is None:
        return create
    return restart if slot.state(look.now) is State.EXITED else attend


def _finish(look: Look, end: End) -> Iterator[Action]:
    """Stop what runs, then take the sandbox down."""
    if end.failure is not None and not look.has_said(end.failure[0], 0.0):
        yield Tell("Normal", *end.failure, topic=end.failure[0])
    stopping = list(stop_all(look, end.grace, end.why))
    yield from stopping
    if stopping:
        return
    if look.sandbox is not None and look.sandbox.stopped_at is None:
        yield StopSandbox(end.why)
