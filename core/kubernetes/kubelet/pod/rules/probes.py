"""What follows from a container's probes: whether it has started, whether it is ready, and when it is killed.

The startup probe holds back the other two. A container whose liveness or startup probe has failed is stopped.
"""

from collections.abc import Iterator
from dataclasses import dataclass

from core.kubernetes.kubelet.pod.actions import Action, StartProbes, Tell, Wait
from core.kubernetes.kubelet.pod.look import Kind, Look, Slot, policy_of
from core.kubernetes.kubelet.pod.rules.hooks import is_held
from core.kubernetes.kubelet.pod.rules.stop import KILLING, stop_one
from core.kubernetes.kubelet.prober import (
    FAILURE,
    FAILURE_THRESHOLD,
    KINDS,
    LIVENESS,
    READINESS,
    STARTUP,
    SUCCESS,
    WARNING,
    Check,
    ProbeState,
    has_begun,
    state_of,
)
from core.kubernetes.runtime.records import State
from core.lib.language import noted

PROBE_KILLED = "Container {name} failed {kind} probe{restarted}"
SIDECAR_KILLED = "Init container {name} failed {kind} probe"
RESTARTED = ", will be restarted"
EVENTS = {
    # the result of a check → the reason and the message of its Event
    FAILURE: ("Unhealthy", "{kind} probe failed: {why}"),
    WARNING: ("ProbeWarning", "{kind} probe warning: {why}"),
}
ERRORED = "Unhealthy", "{kind} probe errored and resulted in unknown state: {why}"


@dataclass(frozen=True, slots=True)
class Health:
    """A container as its Pod's status has it. `verdicts`: the kind and the results of each probe that has begun."""

    started: bool = False
    ready: bool = False
    verdicts: tuple[tuple[str, ProbeState], ...] = ()


SUCCEEDED, WELL = Health(ready=True), Health(started=True, ready=True)


def health(look: Look, slot: Slot) -> Health:
    """An init container is ready once it has succeeded, and any other while its probes say so."""
    record, state = slot.record, slot.state(look.now)
    if record is None or state is State.CREATED:
        return Health()
    if slot.kind is Kind.INIT:
        return SUCCEEDED if state is State.EXITED and record.code == 0 else Health(started=state is State.RUNNING)
    if state is State.EXITED or is_held(slot):
        return Health()
    if not (kinds := _kinds(slot)):
        return WELL
    verdicts = {kind: found for kind in kinds if (found := state_of(record, kind, slot.spec[f"{kind}Probe"]))}
    started, ready = (
        kind not in kinds or (kind in verdicts and verdicts[kind].success) for kind in (STARTUP, READINESS)
    )
    return Health(bool(started), bool(started and ready), tuple(verdicts.items()))


def checks_of(look: Look, slot: Slot, most: int) -> dict[str, list[Check]]:
    """Return the latest checks of each probe that has begun."""
    record, found = slot.record, {}
    for kind, verdict in health(look, slot).verdicts:
        until = look.now
        if kind == STARTUP and verdict.history:
            until = verdict.history[-1].at
        elif kind == LIVENESS and record is not None and record.deadline is not None:
            until = record.deadline - (record.grace or 0.0)
        found[kind] = verdict.checks(until, most)
    return found


def probe(look: Look, slot: Slot) -> Iterator[Action]:
    """Start the probes that are due, report their failures, and stop the container when they have given it up."""
    record, kinds = slot.record, _kinds(slot)
    assert record is not None
    if not kinds:
        return
    found = health(look, slot)
    if due := tuple(kind for kind in kinds if (found.started or kind == STARTUP) and not has_begun(record, kind)):
        yield StartProbes(slot.name, due, noted("the container is running"))
    for kind, verdict in found.verdicts:
        yield from _tell(look, slot, kind, verdict)
        if kind != READINESS and verdict.success is False:
            restarted = "" if policy_of(look, slot) == "Never" else RESTARTED
            says = (SIDECAR_KILLED if slot.kind is Kind.SIDECAR else PROBE_KILLED).format(
                name=slot.name, kind=kind, restarted=restarted
            )
            grace = float(slot.spec[f"{kind}Probe"].get("terminationGracePeriodSeconds", look.grace))
            if not restarted and not any(each.runs(look.now) for each in look.of(Kind.MAIN) if each is not slot):
                says, grace = KILLING, look.grace  # no container is left, so the kubelet stops the whole Pod
            yield from stop_one(look, slot, grace, noted("its {kind} probe failed", kind=kind), says=says)
            return
        if not verdict.success or (verdict.history and not verdict.history[-1].has_succeeded):
            why = noted("the {kind} probe of container {container} runs again", kind=kind, container=slot.name)
            yield Wait(verdict.next_at(look.now), why, needs_timer=False)


def _kinds(slot: Slot) -> list[str]:
    return [kind for kind in KINDS if f"{kind}Probe" in slot.spec]


def _tell(look: Look, slot: Slot, kind: str, verdict: ProbeState) -> Iterator[Tell]:
    """An Event for each new check that was not a success. At high speed, several can pass between two syncs."""
    topic = f"{slot.name} {kind}"
    for check in verdict.history[-FAILURE_THRESHOLD:]:
        if check.result != SUCCESS and not look.has_said(topic, check.at):
            reason, text = EVENTS.get(check.result, ERRORED)
            message = text.format(kind=kind.capitalize(), why=verdict.message)
            yield Tell("Warning", reason, message, slot.name, topic, check.at)
