"""The steps by which the kubelet starts a Pod, and how far the node has come."""

from collections.abc import Iterator

from core.analysis.why.availability import unavailability_of
from core.analysis.why.kubelets import sync_context_of
from core.kubernetes.kubelet.pod.projected import is_service_account
from core.kubernetes.kubelet.pod.rules.attachment import wait_for_attach
from core.kubernetes.kubelet.pod.rules.volumes import check_mounts
from core.kubernetes.runtime.records import State
from core.lib.kube.objects import Obj, is_deleting, key_of
from core.lib.kube.pods import is_finished, is_sidecar, runtime_uid
from core.lib.language import tr, trn
from core.web.dashboard.parts.node.sandboxes import NodeRuntime
from core.web.dashboard.parts.node_model import Step


def steps_of(runtime: NodeRuntime, pod: Obj) -> list[Step]:
    """Return the steps of a Pod whose containers have not all started yet. No step is current while nothing can work."""
    if runtime.is_off or is_deleting(pod) or is_finished(pod):
        return []
    progress = list(_progress(runtime, pod))
    reached = next((index for index, (_, is_done) in enumerate(progress) if not is_done), None)
    if reached is None or progress[-1][1]:
        return []
    view, node = runtime.view, runtime.disk.node
    is_working = not any(unavailability_of(view, f"{kind}/{node}") for kind in ("kubelet", "runtime"))
    return [
        Step(name, "done" if index < reached else "current" if index == reached and is_working else "open")
        for index, (name, _) in enumerate(progress)
    ]


def _progress(runtime: NodeRuntime, pod: Obj) -> Iterator[tuple[str, bool]]:
    """Yield each step, and whether it is done."""
    key, uid, spec, now = str(key_of(pod)), runtime_uid(pod), pod["spec"], runtime.view.now
    sandbox, created = runtime.sandbox_record(key, uid), runtime.container_records(key, uid)

    def has_started(container: Obj) -> bool:
        record = created.get(container["name"])
        return record is not None and (record.attempt > 0 or record.state(now) is not State.CREATED)

    def has_succeeded(container: Obj) -> bool:
        record = created.get(container["name"])
        return record is not None and record.state(now) is State.EXITED and record.code == 0

    def has_image(container: Obj) -> bool:
        stored = runtime.images.find(container["image"])
        pull = sandbox.pulls.get(container["name"]) if sandbox else None
        is_pulling = pull is not None and (pull.done_at > now or pull.failures > 0)
        return container["name"] in created or (stored is not None and stored.done_at <= now and not is_pulling)

    if not all(map(is_service_account, spec.get("volumes") or ())):
        yield tr("Mount the volumes"), sandbox is not None or _has_volumes(runtime, pod)
    yield tr("Create the sandbox"), sandbox is not None and sandbox.is_ready(now)
    if inits := spec.get("initContainers"):
        are_done = all(has_started(each) if is_sidecar(each) else has_succeeded(each) for each in inits)
        yield trn("Run the init container", "Run the init containers", len(inits)), are_done
    main, count = spec["containers"], len(spec["containers"])
    yield trn("Pull the image", "Pull the images", count), all(map(has_image, main))
    yield trn("Create the container", "Create the containers", count), all(each["name"] in created for each in main)
    yield trn("Start the process", "Start the processes", count), all(map(has_started, main))


def _has_volumes(runtime: NodeRuntime, pod: Obj) -> bool:
    sync = sync_context_of(runtime.view, pod)
    return sync is not None and not any(wait_for_attach(sync)) and not any(check_mounts(sync))
