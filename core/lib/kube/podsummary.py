"""A pod as a line of `kubectl get pods`: its STATUS, how many containers are ready, how often they were started again.

STATUS is no field of a pod. It is read off the phase and the states of the containers, from the first init container on:
`Init:0/1`, `PodInitializing`, `Running`, `CrashLoopBackOff`, `Completed`, `Terminating`. The API server's tables, the
picture, its panels and its text view all ask here.

Reference: kubernetes `pkg/printers/internalversion`, `printPod`.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from core.lib.kube.objects import Obj, condition, is_deleting, is_true
from core.lib.kube.pods import is_finished, is_ready, is_sidecar, lasting_containers
from core.lib.kube.times import parse_timestamp

GATED = "SchedulingGated"
INITIALIZING = "PodInitializing"
COMPLETED, RUNNING, NOT_READY, TERMINATING, UNKNOWN = "Completed", "Running", "NotReady", "Terminating", "Unknown"
NODE_LOST = "NodeLost"  # the reason of a pod whose node is unreachable


@dataclass(frozen=True, slots=True)
class Summary:
    """
    word          STATUS
    ready, total  of the containers that last as long as the pod: sidecars count, other init containers do not
    restarts      of those; of all init containers while the pod is not past them
    restarted     virtual seconds of the last restart; 0 for never
    """

    word: str
    ready: int
    total: int
    restarts: int
    restarted: float


def summary(pod: Obj) -> Summary:
    """How a pod is."""
    spec, status = pod.get("spec") or {}, pod.get("status") or {}
    inits, states = spec.get("initContainers") or (), status.get("containerStatuses") or ()
    sidecars = {container["name"] for container in inits if is_sidecar(container)}
    begun, stuck = _begun(status.get("initContainerStatuses") or (), sidecars)
    is_past = stuck is None or is_true(pod, "Initialized")
    word = status.get("reason") or status.get("phase") or UNKNOWN
    if (condition(pod, "PodScheduled") or {}).get("reason") == GATED:
        word = GATED
    if stuck is not None:
        why = _trouble(stuck)
        word = f"Init:{why}" if why and why != INITIALIZING else f"Init:{len(begun) - 1}/{len(inits)}"
    if is_past:
        word = _past_init(states, word, is_ready=is_ready(pod))
    if is_deleting(pod):
        word = UNKNOWN if status.get("reason") == NODE_LOST else word if is_finished(pod) else TERMINATING
    lasting = [*(state for state in begun if state["name"] in sidecars), *(states if is_past else ())]
    counted = lasting if is_past else begun
    return Summary(
        word=word,
        ready=sum(map(_is_up, lasting)),
        total=len(lasting_containers(pod)),
        restarts=sum(state.get("restartCount", 0) for state in counted),
        restarted=_last_end(counted),
    )


def _begun(states: Iterable[Obj], sidecars: set[str]) -> tuple[list[Obj], Obj | None]:
    """The init containers whose turn has come, and the last of them when the pod is not past it."""
    begun = []
    for state in states:
        begun.append(state)
        ended = (state.get("state") or {}).get("terminated")
        is_done = ended is not None and not ended.get("exitCode")
        if not is_done and not (state["name"] in sidecars and state.get("started")):
            return begun, state
    return begun, None


def _past_init(states: Sequence[Obj], word: str, *, is_ready: bool) -> str:
    """The word of a pod past its init containers: the first trouble of a container, or else `word`.

    Where the first has done its work, another may still run, or have failed: that says more.
    """
    word = next(filter(None, map(_trouble, states)), word)
    if word != COMPLETED:
        return word
    is_up = any(map(_is_up, states))
    failed = next((_trouble(state) for state in states if _exit_code(state)), "")
    return RUNNING if is_up and is_ready else failed or (NOT_READY if is_up else word)


def _trouble(state: Obj) -> str:
    """Why a container does not run: what it waits for, or how it ended; nothing when it runs."""
    now = state.get("state") or {}
    ended = now.get("terminated")
    if ended is None:
        return (now.get("waiting") or {}).get("reason") or ""
    signal = ended.get("signal")
    return ended.get("reason") or (f"Signal:{signal}" if signal else f"ExitCode:{ended.get('exitCode', 0)}")


def _exit_code(state: Obj) -> int:
    return ((state.get("state") or {}).get("terminated") or {}).get("exitCode") or 0


def _is_up(state: Obj) -> bool:
    return bool(state.get("ready")) and (state.get("state") or {}).get("running") is not None


def _last_end(states: Iterable[Obj]) -> float:
    ends = [((state.get("lastState") or {}).get("terminated") or {}).get("finishedAt") for state in states]
    return max((parse_timestamp(end) for end in ends if end), default=0.0)
