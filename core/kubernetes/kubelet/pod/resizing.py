"""Decides how the resources that were allocated in a resize reach the running containers. Pure.

Reference: kubelet `kuberuntime_manager.go` (computePodResizeAction, doPodResizeAction).
"""

from dataclasses import replace

from core.kubernetes.kubelet.pod.allocation import POD_LEVEL, Resources, resources_in
from core.kubernetes.kubelet.pod.look import Kind, Look, Slot
from core.kubernetes.runtime.built.images import container_image
from core.kubernetes.runtime.cgroups import Limits, applied_limits, limits_of
from core.kubernetes.runtime.records import Container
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


def needs_restart(look: Look, slot: Slot) -> bool:
    """Return whether the resize in progress changes a resource whose `resizePolicy` is RestartContainer."""
    if look.applied is None or slot.record is None or slot.kind is Kind.INIT:
        return False
    old, new = slot.record.config, limits_for(look.pod["spec"], slot.spec)
    memory_request = limits_of({"resources": look.applied.get(slot.name)}).memory_request
    changed = {
        "cpu": (old.cpu_request, old.cpu_limit) != (new.cpu_request, new.cpu_limit),
        "memory": (memory_request, old.memory_limit) != (new.memory_request, new.memory_limit),
    }
    policies = slot.spec.get("resizePolicy") or ()
    return any(changed[each["resourceName"]] for each in policies if each["restartPolicy"] == "RestartContainer")


def resize_error(look: Look) -> str:
    """Return why the resize in progress cannot be applied now, or an empty string."""
    if look.applied is None:
        return ""
    errors = []
    for slot in look.slots:
        limit = limits_for(look.pod["spec"], slot.spec).memory_limit
        if slot.record is None or not limit or limit == slot.record.config.memory_limit or needs_restart(look, slot):
            continue
        if (used := usage(slot.record, look.now).memory_bytes) >= limit + _assumed_bytes(slot.record):
            errors.append(BELOW_USAGE.format(name=slot.name, limit=limit, used=used))
    listed = f"[{', '.join(errors)}]" if len(errors) > 1 else "".join(errors)
    return listed and f"cannot decrease memory limits: {listed}"


def still_applied(look: Look) -> Resources | None:
    """Return the resources that are in effect, or None if every running container has the allocated ones."""
    outdated = [slot.name for slot in look.slots if _is_outdated(look, slot)]
    if look.applied is None or not outdated:
        return None
    return resources_in(look.pod["spec"]) | {name: look.applied.get(name, {}) for name in (*outdated, POD_LEVEL)}


def _assumed_bytes(container: Container) -> float:
    """An assumed figure shrinks with the limit, so it does not block a resize."""
    if container.task is None or not has_assumed_memory(container_image(container.config).application):
        return 0
    return sum(each.memory_mib for each in container.task.processes if RUNNING in each.state) * MIB


def _is_outdated(look: Look, slot: Slot) -> bool:
    if slot.record is None or not slot.runs(look.now):
        return False
    allocated = replace(limits_for(look.pod["spec"], slot.spec), memory_request=0)
    return applied_limits(slot.record.config) != allocated or needs_restart(look, slot)
