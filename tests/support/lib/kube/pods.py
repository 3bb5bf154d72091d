"""Builds Pods with chosen container statuses."""

from typing import Any

from core.lib.kube.objects import Obj


def state(name: str, restarts: int = 0, *, ready: bool = False, last: str = "", **now: Obj) -> Obj:
    """What a kubelet says of one container; `last`: when the one before it ended."""
    before = {"terminated": {"exitCode": 1, "finishedAt": last}} if last else {}
    return {"name": name, "ready": ready, "started": ready, "restartCount": restarts, "state": now, "lastState": before}


def up(name: str, restarts: int = 0, **more: Any) -> Obj:
    return state(name, restarts, ready=True, running={}, **more)


def pod(phase: str, *states: Obj, inits: tuple[Obj, ...] = (), meta: Obj | None = None, **status: Any) -> Obj:
    """A pod with a container for each state; init containers `a` and `b`, and the sidecar `s`, where `inits` are told."""
    of_inits = [{"name": "a"}, {"name": "b"}, {"name": "s", "restartPolicy": "Always"}] if inits else []
    return {
        "metadata": {"name": "p", "namespace": "default", "creationTimestamp": "2026-01-01T00:00:00Z", **(meta or {})},
        "spec": {
            "initContainers": of_inits,
            "containers": [{"name": one["name"]} for one in states] or [{"name": "c"}],
        },
        "status": {
            "phase": phase,
            "initContainerStatuses": list(inits),
            "containerStatuses": list(states),
            **status,
        },
    }
