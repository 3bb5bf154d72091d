"""The resources that the kubelet has allocated to a Pod, which differ from its spec while a resize is pending.

Upstream: kubelet `allocation/allocation_manager.go`.
"""

from core.kubernetes.runtime.disk import Disk
from core.kubernetes.runtime.records import Sandbox
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import container_statuses, containers_of, is_updated
from core.lib.kube.quantities import amounts, write_like

Resources = dict[str, Obj]
"""The `resources` of each container that has any, by name. Those of the whole Pod are under `POD_LEVEL`."""
POD_LEVEL = ""


def resources_in(spec: Obj) -> Resources:
    """Return the resources that a Pod's spec asks for."""
    found = {each["name"]: each["resources"] for each in containers_of(spec) if each.get("resources")}
    if spec.get("resources"):
        found[POD_LEVEL] = spec["resources"]
    return found


def with_resources(spec: Obj, resources: Resources) -> Obj:
    """Return a copy of a Pod's spec that asks for `resources`."""
    containers = {
        kind: [each | {"resources": resources.get(each["name"], {})} for each in spec[kind]]
        for kind in ("initContainers", "containers")
        if kind in spec
    }
    return spec | containers | {"resources": resources.get(POD_LEVEL, {})}


def sandbox_of(pod: Obj, disk: Disk) -> Sandbox | None:
    """Return the Pod's newest sandbox."""
    own = [each for each in disk.sandboxes.of_pod(str(key_of(pod))) if each.pod_uid == pod["metadata"]["uid"]]
    return own[-1] if own else None


def as_allocated(pod: Obj, disk: Disk) -> Obj:
    """Return the Pod with the allocated resources in its spec: the same object unless a resize is pending."""
    if not is_updated(pod):
        return pod
    desired, sandbox = resources_in(pod["spec"]), sandbox_of(pod, disk)
    allocated = desired | _reported(pod) if sandbox is None or sandbox.allocated is None else sandbox.allocated
    allocated = {name: resources for name, resources in allocated.items() if resources}
    return pod if allocated == desired else pod | {"spec": with_resources(pod["spec"], allocated)}


def _reported(pod: Obj) -> Resources:
    """Return the resources in a Pod's status, which stand in for the allocation if no sandbox has recorded it."""
    status = pod.get("status") or {}
    reported = {name: each.get("resources") or {} for name, each in container_statuses(pod).items()}
    if pod["spec"].get("resources") and status.get("resources"):
        reported[POD_LEVEL] = _pod_level(pod["spec"], status["resources"])
    return reported


def _pod_level(spec: Obj, totals: Obj) -> Obj:
    """Derive the Pod-level resources from the status totals, without overhead and container-only resources."""
    overhead = amounts(spec.get("overhead"))
    found = {}
    for side in ("limits", "requests"):
        if desired := spec["resources"].get(side):
            total = amounts(totals.get(side))
            found[side] = {
                name: write_like(total[name] - overhead.get(name, 0), desired[name])
                for name in desired
                if name in total
            }
    return found
