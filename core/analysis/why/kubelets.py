"""What a pod's kubelet sees and is about to do: its plan, made anew by whoever asks. To look changes nothing."""

from collections.abc import Iterator

from core.analysis.why.answer import Next
from core.analysis.why.availability import unavailability_of
from core.analysis.why.view import View
from core.kubernetes.kubelet.pod.actions import Action, Wait
from core.kubernetes.kubelet.pod.allocation import as_allocated
from core.kubernetes.kubelet.pod.context import SyncContext, sync_context
from core.kubernetes.kubelet.pod.plan import plan
from core.kubernetes.runtime.descriptions.configmaps import SHARED_NAMESPACE
from core.lib.kube.objects import Obj
from core.lib.kube.pods import is_finished, node_of
from core.lib.kube.resources import home_of


def sync_context_of(view: View, pod: Obj) -> SyncContext | None:
    """None for a pod that has no node or is over, while its kubelet is not heard, for who is silent promises nothing, and of
    the past."""
    node, namespace, objects = node_of(pod), pod["metadata"]["namespace"], view.objects
    if view.is_past or not node or is_finished(pod) or unavailability_of(view, f"kubelet/{node}"):
        return None
    disk = view.disk(node)
    return sync_context(
        as_allocated(pod, disk),
        disk,
        view.now,
        lambda resource, name: objects.get(resource, home_of(resource, namespace), name),
        lambda: objects.all("services"),
        find_shared=lambda resource, name: objects.get(resource, SHARED_NAMESPACE, name),
    )


def waits_of(sync: SyncContext | None) -> list[Wait]:
    """What its kubelet waits for, the soonest first."""
    actions: list[Action] = plan(sync) if sync is not None else []
    waits = [action for action in actions if isinstance(action, Wait)]
    return sorted(waits, key=lambda wait: (wait.until is None, wait.until or 0.0))


def wait_for(sync: SyncContext | None, container: str) -> Wait | None:
    """What keeps one container from being made or started."""
    return next((wait for wait in waits_of(sync) if wait.container == container), None)


def after_wait(sync: SyncContext | None, wait: Wait | None, text: str) -> Iterator[Next]:
    """`text` happens when a wait is over; nothing when nobody knows when that is."""
    if sync is not None and wait is not None and wait.until is not None:
        yield Next(text, max(0.0, wait.until - sync.now), f"component/kubelet/{sync.node}")
