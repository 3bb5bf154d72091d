"""Decides how the resources that were allocated in a resize reach the running containers.

Upstream: kubelet `kuberuntime_manager.go` (computePodResizeAction, doPodResizeAction).
"""

from dataclasses import replace

from core.kubernetes.kubelet.pod.allocation import POD_LEVEL, Resources, resources_in
from core.kubernetes.kubelet.pod.context import ContainerInfo, Kind, SyncContext
from core.kubernetes.runtime.built.images import container_image
from core.kubernetes.runtime.cgroups import Limits, applied_limits, limits_of
from core.kubernetes.runtime.records import Container
from core.kubernetes.runtime.stand_ins import with_stand_in
from core.kubernetes.runtime.stats import MIB, usage
from core.lib.kube.objects import Obj
from core.linux.programs.servers.lifecycle import RUNNING, has_assumed_memory

BELOW_USAGE = 'attempting to set container "{name}" memory limit ({limit}) below current usage ({used})'


def limits_for(spec: Obj, container: Obj) -> Limits:
    """Return a container's resources. The limits in the Pod's `spec` apply where it has none."""
    own = limits_of(container)
    if not spec.get("resources"):
        return own
    pod = limits_of(spec)
    return replace(own, cpu_limit=own.cpu_limit or pod.cpu_limit, memory_limit=own.memory_limit or pod.memory_limit)


def needs_restart(sync: SyncContext, info: ContainerInfo) -> bool:
    """Return whether the resize in progress changes a resource whose `resizePolicy` is RestartContainer."""
    if sync.applied is None or info.record is None or info.kind is Kind.INIT:
        return False
    old, new = info.record.config, limits_for(sync.pod["spec"], info.spec)
    memory_request = limits_of({"resources": sync.applied.get(info.name)}).memory_request
    changed = {
        "cpu": (old.cpu_request, old.cpu_limit) != (new.cpu_request, new.cpu_limit),
        "memory": (memory_request, old.memory_limit) != (new.memory_request, new.memory_limit),
    }
    policies = info.spec.get("resizePolicy") or ()
    return any(changed[each["resourceName"]] for each in policies if each["restartPolicy"] == "RestartContainer")


def resize_error(sync: SyncContext) -> str:
    """Return why the resize in progress cannot be applied now, or an empty string."""
    if sync.applied is None:
        return ""
    errors = []
    for info in sync.containers:
        limit = limits_for(sync.pod["spec"], info.spec).memory_limit
        if info.record is None or not limit or limit == info.record.config.memory_limit or needs_restart(sync, info):
            continue
        if (used := usage(info.record, sync.now).memory_bytes) >= limit + _assumed_bytes(info.record):
            errors.append(BELOW_USAGE.format(name=info.name, limit=limit, used=used))
    listed = f"[{', '.join(errors)}]" if len(errors) > 1 else "".join(errors)
    return listed and f"cannot decrease memory limits: {listed}"


def still_applied(sync: SyncContext) -> Resources | None:
    """Return the resources that are in effect, or None if every running container has the allocated ones."""
    outdated = [info.name for info in sync.containers if _is_outdated(sync, info)]
    if sync.applied is None or not outdated:
        return None
    return resources_in(sync.pod["spec"]) | {name: sync.applied.get(name, {}) for name in (*outdated, POD_LEVEL)}


def _assumed_bytes(container: Container) -> float:
    """Return the part of a container's memory usage that is only an estimate, and so must not block a resize."""
    application = with_stand_in(container_image(container.config).application, container.config.stand_in)
    if container.task is None or not has_assumed_memory(application):
        return 0
    return sum(each.memory_mib for each in container.task.processes if RUNNING in each.state) * MIB


def _is_outdated(sync: SyncContext, info: ContainerInfo) -> bool:
    if info.record is None or not info.runs(sync.now):
        return False
    allocated = replace(limits_for(sync.pod["spec"], info.spec), memory_request=0)
    return applied_limits(info.record.config) != allocated or needs_restart(sync, info)
