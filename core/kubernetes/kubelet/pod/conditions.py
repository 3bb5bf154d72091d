"""A pod's conditions: one row each, from how its containers stand. Reference: kubelet `status/generate.go`."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass

from core.kubernetes.kubelet.pod.look import Kind, Slot
from core.kubernetes.kubelet.pod.standing import ContainerFacts, inits_of, mains_of
from core.kubernetes.runtime.built.images import container_image
from core.lib.kube.conditions import new_condition, renewed
from core.lib.kube.objects import Obj
from core.lib.kube.pods import FINISHED
from core.lib.kube.unknown_images import STAND_IN, UNKNOWN_IMAGE, message_for

SUCCEEDED, FAILED = FINISHED
COMPLETED = ("PodCompleted", "")
NOT_READY = "containers with unready status: [{names}]"
INCOMPLETE = "containers with incomplete status: [{names}]"
NOT_GATED = 'corresponding condition of pod readiness gate "{gate}" does not exist.'

Doubt = tuple[str, str] | None
"""Reason and message of a condition; None where nothing has to be explained."""


@dataclass(frozen=True, slots=True)
class Facts:
    """What the conditions are told from. `gates`: a message for each readiness gate that is closed."""

    phase: str
    standings: Sequence[ContainerFacts]
    has_sandbox: bool
    gates: Sequence[str]


def _containers_ready(facts: Facts) -> tuple[bool, Doubt]:
    if facts.phase in FINISHED:
        return False, COMPLETED if facts.phase == SUCCEEDED else ("PodFailed", "")
    counted = [each for each in facts.standings if each.slot.kind in (Kind.SIDECAR, Kind.MAIN)]
    names = " ".join(each.slot.name for each in counted if not each.ready)
    return not names, ("ContainersNotReady", NOT_READY.format(names=names)) if names else None


def _ready(facts: Facts) -> tuple[bool, Doubt]:
    holds, doubt = _containers_ready(facts)
    if holds and facts.gates:
        return False, ("ReadinessGatesNotReady", ", ".join(facts.gates))
    return holds, doubt


def _initialized(facts: Facts) -> tuple[bool, Doubt]:
    if facts.phase == SUCCEEDED:
        return True, COMPLETED
    has_begun = any(each.slot.record is not None for each in mains_of(facts.standings))
    names = " ".join(
        each.slot.name
        for each in inits_of(facts.standings)
        if not (each.started if each.slot.kind is Kind.SIDECAR else each.ready)
    )
    if has_begun or not names:
        return True, None
    return False, ("ContainersNotInitialized", INCOMPLETE.format(names=names))


CONDITIONS: dict[str, Callable[[Facts], tuple[bool, Doubt]]] = {
    # those that the kubelet owns, in the order in which it writes them
    "PodReadyToStartContainers": lambda facts: (facts.has_sandbox and facts.phase not in FINISHED, None),
    "Initialized": _initialized,
    "Ready": _ready,
    "ContainersReady": _containers_ready,
    "PodScheduled": lambda facts: (True, None),
}


def conditions_of(
    pod: Obj, phase: str, standings: Sequence[ContainerFacts], moment: str, *, has_sandbox: bool = True
) -> list[Obj]:
    """All conditions, those of others first. `moment`: when those that turn now did so."""
    known = {condition["type"]: condition for condition in (pod.get("status") or {}).get("conditions") or ()}
    wanted = [gate["conditionType"] for gate in pod["spec"].get("readinessGates") or ()]
    gates = [_gate_message(gate, known.get(gate)) for gate in wanted if known.get(gate, {}).get("status") != "True"]
    facts = Facts(phase, standings, has_sandbox, gates)
    result = [condition for kind, condition in known.items() if kind not in CONDITIONS and kind != UNKNOWN_IMAGE]
    written = {"observedGeneration": pod["metadata"].get("generation", 1), "lastProbeTime": None}
    for kind, judge in CONDITIONS.items():
        holds, doubt = judge(facts)
        entry = new_condition(kind, "True" if holds else "False", moment, *(doubt or ()), **written)
        result.append(renewed(entry, known.get(kind)))
    if unknown := [each.slot.name for each in standings if _has_unknown_image(each.slot)]:
        entry = new_condition(UNKNOWN_IMAGE, "True", moment, STAND_IN, message_for(unknown), **written)
        result.append(renewed(entry, known.get(UNKNOWN_IMAGE)))
    return result


def _gate_message(gate: str, condition: Obj | None) -> str:
    if condition is None:
        return NOT_GATED.format(gate=gate)
    return f'the status of pod readiness gate "{gate}" is not "True", but {condition.get("status", "")}'


def _has_unknown_image(slot: Slot) -> bool:
    """A debug container does not make its Pod a stand-in."""
    record = None if slot.kind is Kind.EPHEMERAL else slot.record
    return record is not None and not container_image(record.config).known
