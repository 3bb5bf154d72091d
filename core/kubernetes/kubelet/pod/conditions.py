"""Generates a Pod's conditions from the states of its containers.

Upstream: `pkg/kubelet/status/generate.go`.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace

from core.kubernetes.kubelet.pod.container_facts import ContainerFacts, inits_of, mains_of
from core.kubernetes.kubelet.pod.context import ContainerInfo, Kind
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

Explanation = tuple[str, str] | None
"""Reason and message of a condition; None where nothing has to be explained."""


@dataclass(frozen=True, slots=True)
class ConditionInputs:
    """The inputs for a Pod's conditions. `gates` has a message for each readiness gate that is not satisfied."""

    phase: str
    containers: Sequence[ContainerFacts]
    has_sandbox: bool
    gates: Sequence[str]


def _containers_ready(facts: ConditionInputs) -> tuple[bool, Explanation]:
    if facts.phase in FINISHED:
        return False, COMPLETED if facts.phase == SUCCEEDED else ("PodFailed", "")
    counted = [each for each in facts.containers if each.info.kind in (Kind.SIDECAR, Kind.MAIN)]
    names = " ".join(each.info.name for each in counted if not each.ready)
    return not names, ("ContainersNotReady", NOT_READY.format(names=names)) if names else None


def _ready(facts: ConditionInputs) -> tuple[bool, Explanation]:
    holds, explanation = _containers_ready(facts)
    if holds and facts.gates:
        return False, ("ReadinessGatesNotReady", ", ".join(facts.gates))
    return holds, explanation


def _initialized(facts: ConditionInputs) -> tuple[bool, Explanation]:
    if facts.phase == SUCCEEDED:
        return True, COMPLETED
    has_begun = any(each.info.record is not None for each in mains_of(facts.containers))
    names = " ".join(
        each.info.name
        for each in inits_of(facts.containers)
        if not (each.started if each.info.kind is Kind.SIDECAR else each.ready)
    )
    if has_begun or not names:
        return True, None
    return False, ("ContainersNotInitialized", INCOMPLETE.format(names=names))


CONDITIONS: dict[str, Callable[[ConditionInputs], tuple[bool, Explanation]]] = {
    # those that the kubelet owns, in the order in which it writes them
    "PodReadyToStartContainers": lambda facts: (facts.has_sandbox and facts.phase not in FINISHED, None),
    "Initialized": _initialized,
    "Ready": _ready,
    "ContainersReady": _containers_ready,
    "PodScheduled": lambda facts: (True, None),
}


def conditions_of(
    pod: Obj, phase: str, containers: Sequence[ContainerFacts], stamp: str, *, has_sandbox: bool = True
) -> list[Obj]:
    """Return a Pod's conditions, with those of other components first. `stamp` is the time of new transitions."""
    known = {condition["type"]: condition for condition in (pod.get("status") or {}).get("conditions") or ()}
    facts = ConditionInputs(phase, containers, has_sandbox, ())
    if gates := pod["spec"].get("readinessGates"):
        facts = replace(facts, gates=_unsatisfied_gates(gates, known, facts))
    result = [condition for kind, condition in known.items() if kind not in CONDITIONS and kind != UNKNOWN_IMAGE]
    written: Obj = {"observedGeneration": pod["metadata"].get("generation", 1), "lastProbeTime": None}
    for kind, generate in CONDITIONS.items():
        holds, explanation = generate(facts)
        entry = new_condition(kind, "True" if holds else "False", stamp, *(explanation or ()), **written)
        result.append(renewed(entry, known.get(kind)))
    if unknown := [each.info.name for each in containers if _has_unknown_image(each.info)]:
        entry = new_condition(UNKNOWN_IMAGE, "True", stamp, STAND_IN, message_for(unknown), **written)
        result.append(renewed(entry, known.get(UNKNOWN_IMAGE)))
    return result


def _unsatisfied_gates(gates: list[Obj], known: dict[str, Obj], facts: ConditionInputs) -> list[str]:
    """Return a message for each readiness gate that is not True. One of the kubelet's own conditions has its new value."""
    own = {kind: {"status": str(generate(facts)[0])} for kind, generate in CONDITIONS.items() if kind != "Ready"}
    current = known | own
    names = [gate["conditionType"] for gate in gates]
    return [_gate_message(name, current.get(name)) for name in names if current.get(name, {}).get("status") != "True"]


def _gate_message(gate: str, condition: Obj | None) -> str:
    if condition is None:
        return NOT_GATED.format(gate=gate)
    return f'the status of pod readiness gate "{gate}" is not "True", but {condition.get("status", "")}'


def _has_unknown_image(info: ContainerInfo) -> bool:
    """Return whether a container runs an image that the simulator does not know. Ephemeral containers never count."""
    record = None if info.kind is Kind.EPHEMERAL else info.record
    return record is not None and not container_image(record.config).known
