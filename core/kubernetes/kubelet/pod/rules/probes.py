"""Derives from a container's probes whether it has started, is ready, or has to be killed.

The startup probe holds back the other two. A container whose liveness or startup probe has failed is stopped.
"""

from collections.abc import Iterator
from dataclasses import dataclass

from core.kubernetes.kubelet.pod.actions import Action, EmitEvent, StartProbes, Wait
from core.kubernetes.kubelet.pod.context import ContainerInfo, Kind, SyncContext, restart_policy
from core.kubernetes.kubelet.pod.rules.hooks import awaits_post_start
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
    """Whether a container has started and is ready. `verdicts` has the kind and the results of each started probe."""

    started: bool = False
    ready: bool = False
    verdicts: tuple[tuple[str, ProbeState], ...] = ()


SUCCEEDED, HEALTHY = Health(ready=True), Health(started=True, ready=True)


def health(sync: SyncContext, info: ContainerInfo) -> Health:
    """Return whether a container has started and is ready, by its probes. An init container is ready after success."""
    record, state = info.record, info.state(sync.now)
    if record is None or state is State.CREATED:
        return Health()
    if info.kind is Kind.INIT:
        return SUCCEEDED if state is State.EXITED and record.code == 0 else Health(started=state is State.RUNNING)
    if state is State.EXITED or awaits_post_start(info):
        return Health()
    if not (kinds := _kinds(info)):
        return HEALTHY
    verdicts = {kind: found for kind in kinds if (found := state_of(record, kind, info.spec[f"{kind}Probe"]))}
    started, ready = (
        kind not in kinds or (kind in verdicts and verdicts[kind].success) for kind in (STARTUP, READINESS)
    )
    return Health(bool(started), bool(started and ready), tuple(verdicts.items()))


def checks_of(sync: SyncContext, info: ContainerInfo, most: int) -> dict[str, list[Check]]:
    """Return the latest checks of each probe that has begun."""
    record, found = info.record, {}
    for kind, verdict in health(sync, info).verdicts:
        until = sync.now
        if kind == STARTUP and verdict.history:
            until = verdict.history[-1].at
        elif kind == LIVENESS and record is not None and record.deadline is not None:
            until = record.deadline - (record.grace or 0.0)
        found[kind] = verdict.checks(until, most)
    return found


def probe(sync: SyncContext, info: ContainerInfo) -> Iterator[Action]:
    """Yield the actions that start a container's probes, report failures, and stop it if liveness or startup fails."""
    record, kinds = info.record, _kinds(info)
    assert record is not None
    if not kinds:
        return
    found = health(sync, info)
    if due := tuple(kind for kind in kinds if (found.started or kind == STARTUP) and not has_begun(record, kind)):
        yield StartProbes(info.name, due, noted("the container is running"))
    for kind, verdict in found.verdicts:
        yield from _probe_events(sync, info, kind, verdict)
        if kind != READINESS and verdict.success is False:
            restarted = "" if restart_policy(sync, info) == "Never" else RESTARTED
            says = (SIDECAR_KILLED if info.kind is Kind.SIDECAR else PROBE_KILLED).format(
                name=info.name, kind=kind, restarted=restarted
            )
            grace = float(info.spec[f"{kind}Probe"].get("terminationGracePeriodSeconds", sync.grace))
            if not restarted and not any(each.runs(sync.now) for each in sync.of(Kind.MAIN) if each is not info):
                says, grace = KILLING, sync.grace  # no container is left, so the kubelet stops the whole Pod
            yield from stop_one(sync, info, grace, noted("its {kind} probe failed", kind=kind), says=says)
            return
        if not verdict.success or (verdict.history and not verdict.history[-1].has_succeeded):
            why = noted("the {kind} probe of container {container} runs again", kind=kind, container=info.name)
            yield Wait(verdict.next_at(sync.now), why, needs_timer=False)


def _kinds(info: ContainerInfo) -> list[str]:
    return [kind for kind in KINDS if f"{kind}Probe" in info.spec]


def _probe_events(sync: SyncContext, info: ContainerInfo, kind: str, verdict: ProbeState) -> Iterator[EmitEvent]:
    """Yield an Event for each unreported probe failure or warning. Several can occur between two syncs."""
    topic = f"{info.name} {kind}"
    for check in verdict.history[-FAILURE_THRESHOLD:]:
        if check.result != SUCCESS and not sync.has_event(topic, check.at):
            reason, text = EVENTS.get(check.result, ERRORED)
            message = text.format(kind=kind.capitalize(), why=verdict.message)
            yield EmitEvent("Warning", reason, message, info.name, topic, check.at)
