"""The status of one container, as the real kubelet writes it.

Upstream: kubelet `kubelet_pods.go` (convertToAPIContainerStatuses).
"""

from core.kubernetes.kubelet.pod.container_facts import ContainerFacts
from core.kubernetes.kubelet.pod.context import Kind
from core.kubernetes.runtime.records import Container, State
from core.lib.kube.objects import Obj
from core.lib.kube.times import timestamp

CONTAINER_CREATING, POD_INITIALIZING = "ContainerCreating", "PodInitializing"
NOT_LOCATED = "The container could not be located when the pod was terminated"
WAS_RUNNING = "The container could not be located when the pod was deleted.  The container used to be Running"


def container_status(facts: ContainerFacts, *, has_inits: bool = False) -> Obj:
    """Return a container's ContainerStatus. With `has_inits`, the default waiting reason is PodInitializing."""
    if facts.held is not None:
        return facts.held
    info, record = facts.info, facts.info.record
    spec, is_ephemeral = info.spec, info.kind is Kind.EPHEMERAL
    status: Obj = {"name": info.name}
    status["state"], status["lastState"] = _states(facts, POD_INITIALIZING if has_inits else CONTAINER_CREATING)
    status["ready"] = facts.ready and not is_ephemeral
    status["restartCount"] = record.attempt if record else 0
    status["image"] = record.image if record else spec["image"]
    status["imageID"] = record.image_id if record else ""
    if record:
        status["containerID"] = f"containerd://{record.id}"
    if not is_ephemeral:
        status["started"] = facts.started
    resources = spec.get("resources") or {}
    if record:
        if "requests" in resources:
            status["allocatedResources"] = resources["requests"]
        status["resources"] = resources
    mounts = spec.get("volumeMounts")
    if mounts:
        status["volumeMounts"] = [_mount(mount) for mount in mounts]
    return status


def unknown_status(status: Obj, image: str) -> Obj:
    """Return the status of a finished Pod's container that the runtime has removed, or has never had."""
    unknown = {"exitCode": 137, "reason": "ContainerStatusUnknown", "startedAt": None, "finishedAt": None}
    result = {key: status[key] for key in status if key not in ("containerID", "resources", "allocatedResources")}
    result |= {"state": {"terminated": unknown | {"message": NOT_LOCATED}}, "image": image, "imageID": ""}
    if "containerID" in status:
        result["lastState"] = {"terminated": unknown | {"message": WAS_RUNNING}}
        result["restartCount"] += 1
    return result


def _states(facts: ContainerFacts, default_reason: str) -> tuple[Obj, Obj]:
    """Return the `state` and the `lastState` for a container's status."""
    record, previous = facts.info.record, facts.info.previous
    last = _terminated(previous) if previous else {}
    if record is None:
        reason, message = facts.waiting or (default_reason, "")
        return _waiting(reason, message), last
    if facts.state is State.EXITED:
        ended = _terminated(record)
        return (ended, last) if facts.waiting is None else (_waiting(*facts.waiting), ended)
    if facts.state is State.RUNNING and record.started_at is not None:
        return {"running": {"startedAt": timestamp(record.started_at)}}, last
    return _waiting(default_reason), last


def _waiting(reason: str, message: str = "") -> Obj:
    return {"waiting": {"reason": reason, "message": message} if message else {"reason": reason}}


def _terminated(record: Container) -> Obj:
    assert record.exits_at is not None
    started = record.started_at if record.started_at is not None else record.exits_at
    state = {
        "exitCode": record.code,
        "reason": record.reason,
        **({"message": record.message} if record.message else {}),
        "startedAt": timestamp(started),
        "finishedAt": timestamp(record.exits_at),
        "containerID": f"containerd://{record.id}",
    }
    return {"terminated": state}


def _mount(mount: Obj) -> Obj:
    result = {"name": mount["name"], "mountPath": mount["mountPath"]}
    if mount.get("readOnly"):
        is_recursive = mount.get("recursiveReadOnly") in ("Enabled", "IfPossible")  # a volume has no submounts
        result |= {"readOnly": True, "recursiveReadOnly": "Enabled" if is_recursive else "Disabled"}
    return result
