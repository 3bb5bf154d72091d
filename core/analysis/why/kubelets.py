"""What a pod's kubelet sees and is about to do: its plan, made anew by whoever asks. To look changes nothing."""

from collections.abc import Iterator

from core.analysis.why.answer import Next
from core.analysis.why.silence import silence_of
from core.analysis.why.view import View
from core.kubernetes.kubelet.pod.actions import Action, Wait
from core.kubernetes.kubelet.pod.allocation import as_allocated
from core.kubernetes.kubelet.pod.look import Look, look_at
from core.kubernetes.kubelet.pod.plan import plan
from core.kubernetes.runtime.descriptions.configmaps import SHARED_NAMESPACE
from core.lib.kube.objects import Obj
from core.lib.kube.pods import is_finished, node_of
from core.lib.kube.resources import home_of


def look_of(view: View, pod: Obj) -> Look | None:
    """None for a pod that has no node or is over, while its kubelet is not heard, for who is silent promises nothing, and of
    the past."""
    node, namespace, objects = node_of(pod), pod["metadata"]["namespace"], view.objects
    if view.is_past or not node or is_finished(pod) or silence_of(view, f"kubelet/{node}"):
        return None
    disk = view.disk(node)
    return look_at(
        as_allocated(pod, disk),
        disk,
        view.now,
        lambda resource, name: objects.get(resource, home_of(resource, namespace), name),
        lambda: objects.all("services"),
        find_shared=lambda resource, name: objects.get(resource, SHARED_NAMESPACE, name),
    )


def waits_of(look: Look | None) -> list[Wait]:
    """What its kubelet waits for, the soonest first."""
    actions: list[Action] = plan(look) if look is not None else []
    waits = [action for action in actions if isinstance(action, Wait)]
    return sorted(waits, key=lambda wait: (wait.until is None, wait.until or 0.0))


def wait_for(look: Look | None, container: str) -> Wait | None:
    """What keeps one container from being made or started."""
    return next((wait for wait in waits_of(look) if wait.container == container), None)


def then(look: Look | None, wait: Wait | None, text: str) -> Iterator[Next]:
    """`text` happens when a wait is over; nothing when nobody knows when that is."""
    if look is not None and wait is not None and wait.until is not None:
        yield Next(text, max(0.0, wait.until - look.now), f"component/kubelet/{look.node}")
