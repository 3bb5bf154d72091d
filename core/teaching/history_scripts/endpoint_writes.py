"""Repeats a user's write to an EndpointSlice of the controller. Its name and its Pods differ in the new cluster."""

from collections.abc import Iterator

from core.analysis.by_hand.model import Verb
from core.lib.kube.objects import Obj, controller_of, key_of, labels_of
from core.lib.kube.services import target_pod
from core.lib.kube.wellknown import SERVICE_NAME
from core.teaching.history_scripts.shell_names import ShellNames


def is_managed_slice(obj: Obj) -> bool:
    """Return whether the object is an EndpointSlice that belongs to a Service."""
    return obj["kind"] == "EndpointSlice" and (controller_of(obj) or {}).get("kind") == "Service"


def endpoint_commands(shown: Obj, before: Obj | None, after: Obj, names: ShellNames) -> Iterator[str]:
    """Yield the actions of the controller's role. `shown` is the slice with placeholders."""
    service = f"{key_of(shown).namespace}/{labels_of(shown).get(SERVICE_NAME)}"
    old, new = _readiness(before) if before else {}, _readiness(after)
    if old == new:
        yield f"by-hand {Verb.UPDATE_SLICES} {service}"
    for pod in old | new:
        if old.get(pod) != new.get(pod):
            verb = Verb.ADD_ENDPOINT if new.get(pod) else Verb.MARK_ENDPOINT_NOT_READY
            yield f"by-hand {verb if pod in new else Verb.REMOVE_ENDPOINT} {service} {names.mark_key(pod)}"


def _readiness(endpoint_slice: Obj) -> dict[str, bool]:
    namespace = key_of(endpoint_slice).namespace
    pods = ((target_pod(each, namespace), each) for each in endpoint_slice.get("endpoints") or ())
    return {str(pod): (each.get("conditions") or {}).get("ready") is not False for pod, each in pods if pod}
