"""The writes with which a user has done a control loop's job differently from that loop."""

from collections.abc import Iterator
from contextlib import suppress
from itertools import pairwise
from typing import NamedTuple

from core.analysis.gaps import Gap, GapKind
from core.analysis.gaps.endpoints import listed_backend
from core.analysis.readmodel.history import Version
from core.analysis.why.answer import Clause, fails
from core.analysis.why.view import View
from core.journal.actors import is_person
from core.journal.sentences import actor_name
from core.lib.kube.nodes import readiness
from core.lib.kube.objects import Key, Obj, is_deleting, key_of
from core.lib.kube.pods import is_ready, node_of
from core.lib.language import marked, tr, trc
from core.linux.network.objects import SLICES, ListedObjects, slices_by_service
from core.simulator.engine.history.past import Forgotten

ADDED = marked("{actor} added {pod} as a ready endpoint, although that Pod was not ready")
REMOVED = marked("{actor} removed the endpoint of {pod}, although that Pod was ready")


class EndpointWrite(NamedTuple):
    """The `version` of an EndpointSlice that added or removed the ready endpoint of a Pod."""

    version: Version
    pod: str
    is_added: bool


def wrong_endpoint_writes(view: View, gap: Gap) -> list[EndpointWrite]:
    """Return a user's writes that opened a Service's gap by themselves, newest first."""
    if gap.kind is not GapKind.ENDPOINTS or view.hidden:
        return []
    last: dict[str, EndpointWrite] = {}
    for write in sorted(_endpoint_writes(view, gap.key), key=lambda each: each.version.revision):
        last[write.pod] = write
    by_users = (each for each in last.values() if is_person(each.version.actor))
    in_gap = (each for each in by_users if each.pod in (gap.stale if each.is_added else gap.missing))
    wrong = (each for each in in_gap if _contradicts_pod(view, each))
    return sorted(wrong, key=lambda each: -each.version.revision)


def endpoint_clauses(view: View, gap: Gap) -> Iterator[Clause]:
    """Yield a clause for the newest of `wrong_endpoint_writes`."""
    for version, pod, is_added in wrong_endpoint_writes(view, gap)[:1]:
        names = {"actor": actor_name(version.actor), "pod": Key.parse(pod).name}
        text = tr(ADDED if is_added else REMOVED, **names)
        yield fails(text, f"service/{gap.key}", trc("a proof", "its endpoints"))


def binding_by_hand(view: View, pod: Obj) -> Version | None:
    """Return the version in which a user bound a Pod to its node, if a user did."""
    for new, old in pairwise(() if view.hidden else view.versions("pods", *key_of(pod))):
        if new.obj is None or old.obj is None:
            return None
        if node_of(new.obj) and not node_of(old.obj):
            return new if is_person(new.actor) else None
    return None


def binding_clauses(view: View, pod: Obj) -> Iterator[Clause]:
    """Report who chose the node of a Pod that its kubelet has rejected."""
    if is_rejected(pod) and (version := binding_by_hand(view, pod)):
        text = tr(
            "{actor} bound the Pod to {node} by hand, and the API server does not check whether a Pod fits",
            actor=actor_name(version.actor),
            node=node_of(pod),
        )
        yield fails(text, f"pod/{key_of(pod)}", "spec.nodeName")


def marked_by_hand(view: View, node: Obj) -> str:
    """Return the user who marked a node as not ready, or an empty string if a component did."""
    for new, old in pairwise(() if view.hidden else view.versions("nodes", *key_of(node))):
        if old.obj is None or readiness(old.obj) == "True":
            return actor_name(new.actor) if is_person(new.actor) else ""
    return ""


def is_rejected(pod: Obj) -> bool:
    """Return whether a kubelet has refused to admit a Pod."""
    return str((pod.get("status") or {}).get("message", "")).startswith("Pod was rejected")


def _endpoint_writes(view: View, service: str) -> Iterator[EndpointWrite]:
    for current in ListedObjects(view.objects.all).find(SLICES, slices_by_service, service):
        versions = view.versions(SLICES, *key_of(current))
        for version, previous in zip(versions, [*versions[1:], None], strict=False):
            if previous is None and version.version != 1:  # what it changed is no longer known
                break
            old, new = _ready_pods(previous.obj if previous else None), _ready_pods(version.obj)
            yield from (EndpointWrite(version, pod, pod in new) for pod in sorted(old ^ new))


def _ready_pods(entry: Obj | None) -> set[str]:
    endpoints = (entry.get("endpoints") or ()) if entry else ()
    ready = (each for each in endpoints if (each.get("conditions") or {}).get("ready") is not False)
    names = (listed_backend(entry or {}, each).name for each in ready)
    return {name for name in names if "/" in name}


def _contradicts_pod(view: View, write: EndpointWrite) -> bool:
    with suppress(Forgotten):
        pod = view.history.objects(write.version.revision).get("pods", *Key.parse(write.pod))
        was_ready = pod is not None and is_ready(pod) and not is_deleting(pod)
        return was_ready != write.is_added
    return False
