"""The name and the status on a card. `static/js/layout` uses the same words for the Cluster view."""

from collections import Counter, defaultdict
from functools import cached_property

from core.analysis.gaps import GapKind, gaps_of, loop_unavailability, replica_counts
from core.analysis.incidents.deadlines import NOW, node_deadline
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.pod_states import tone_of
from core.analysis.readmodel.secrecy import EXPLANATIONS
from core.lib.kube import unreadable
from core.lib.kube.controlplane import CONTROLLER_MANAGER
from core.lib.kube.nodes import word_of
from core.lib.kube.objects import Key, Obj, is_deleting, key_of, labels_of
from core.lib.kube.pods import TEMPLATE_HASH, is_ready, node_of
from core.lib.kube.podsummary import summary
from core.lib.kube.resources import WORKLOADS
from core.lib.kube.services import uses_slice
from core.lib.kube.storage import ATTACHMENTS, CLAIMS
from core.lib.language import tr, trc
from core.web.dashboard.application.fields import shortened
from core.web.dashboard.application.model import Tone
from core.web.dashboard.feed.compact import attachment, compact, endpointslice
from core.web.dashboard.feed.custom import status_of
from core.web.dashboard.marks.pods import SUFFIX_LENGTH, is_off

NAME_MAX = 34  # enough for a static Pod of the control plane, and the CRD of a Gateway
HASHED_NAME_MAX = 26
TONES: dict[str, Tone] = {
    "make": "wait",
    "wait": "wait",
    "bad": "bad",
    "done": "gone",
    "gone": "gone",
    "Pending": "wait",
    "Released": "wait",
    "Failed": "bad",
    "failed": "bad",
    "superseded": "gone",
    "Lost": "bad",
    "Complete": "gone",
    "Suspended": "gone",
}
"""The tone of a card, by the tone in the feed or by the object's phase."""


class Statuses:
    """The statuses of the objects in one view."""

    def __init__(self, view: ClusterView) -> None:
        self.view = view

    def of(self, resource: str, obj: Obj) -> tuple[str, Tone]:
        """Return a few words about an object's state, and their tone."""
        try:
            return self._read(resource, obj)
        except Exception as error:
            unreadable.report(error, obj)
            return tr(unreadable.STATUS), "wait"

    def _read(self, resource: str, obj: Obj) -> tuple[str, Tone]:
        if resource == "pods":
            return self._pod(obj)
        if resource == CLAIMS and (status := self._unsettled_attachment(obj)):
            return status
        if is_deleting(obj):
            return "Terminating", "gone"
        if resource in WORKLOADS:
            return _workload(self.view, resource, obj)
        if resource == "services":
            return self._service(obj)
        if resource == "nodes":
            return self._node(obj)
        word, tone = status_of(obj)
        return shortened(word), TONES.get(tone or word, "")

    def _service(self, service: Obj) -> tuple[str, Tone]:
        if EXPLANATIONS in self.view.hidden or service["spec"].get("type") == "ExternalName":
            return service["spec"].get("type", ""), ""
        counts = self._endpoints[key_of(service)]
        ready, total = counts["ready"], counts["total"]
        if stale := self._stale_endpoints.get(str(key_of(service))):
            return tr("{count} stale", count=stale), "bad"
        if not total:
            return tr("no endpoints"), "wait"
        if counts["dead"]:
            return tr("{dead} of {ready} down", dead=counts["dead"], ready=ready), "bad"
        return tr("{ready} of {total} ready", ready=ready, total=total), "" if ready == total else "wait"

    @cached_property
    def _stale_endpoints(self) -> dict[str, int]:
        """By Service. They count only while the controller cannot remove them, which otherwise takes a moment."""
        if self.view.hidden or not loop_unavailability(self.view, CONTROLLER_MANAGER, "endpoint-slice"):
            return {}
        return {str(gap.key): len(gap.stale) for gap in gaps_of(self.view) if gap.kind is GapKind.ENDPOINTS}

    @cached_property
    def _endpoints(self) -> dict[Key, Counter[str]]:
        counts: dict[Key, Counter[str]] = defaultdict(Counter)
        for obj in self.view.objects.all("endpointslices.discovery.k8s.io"):
            state, namespace = endpointslice(obj), key_of(obj).namespace
            service = self.view.objects.get("services", namespace, state["service"])
            if service is None or not uses_slice(service, obj):
                continue
            ready = set(state.get("pods", ())) - set(state.get("unready", ()))
            pods = (self.view.objects.get("pods", namespace, name) for name in ready)
            dead = sum(is_off(self.view, node_of(pod)) for pod in pods if pod)
            counts[Key(namespace, state["service"])].update(ready=state["ready"], total=state["total"], dead=dead)
        return counts

    def _unsettled_attachment(self, claim: Obj) -> tuple[str, Tone] | None:
        """Return the status of a claim whose volume is attaching, detaching, or on a node that is not ready."""
        if not (state := self._attachments.get(claim["spec"].get("volumeName"))):
            return None
        node, name = self.view.objects.get("nodes", "", state["node"]), shortened(state["node"])
        if node is None or word_of(node) != "Ready":
            return trc("of a volume", "stuck on {node}", node=name), "bad"
        if state["going"]:
            return trc("of a volume", "leaving {node}", node=name), "wait"
        return None if state["attached"] else (trc("of a volume", "to {node}", node=name), "wait")

    @cached_property
    def _attachments(self) -> dict[str, Obj]:
        """The first attachment of each volume. A completed one takes precedence."""
        states = sorted(map(attachment, self.view.objects.all(ATTACHMENTS)), key=lambda each: not each["attached"])
        return {state["volume"]: state for state in reversed(states)}

    def _node(self, node: Obj) -> tuple[str, Tone]:
        if is_off(self.view, key_of(node).name):
            return tr("powered off"), "bad"
        if (word := word_of(node)) != "Ready":
            is_starting = self.view.now < (node_deadline(node) or NOW)
            return (tr("starting"), "wait") if is_starting else (word, "bad")
        return (tr("cordoned"), "wait") if node.get("spec", {}).get("unschedulable") else (word, "")

    def _pod(self, pod: Obj) -> tuple[str, Tone]:
        word = summary(pod).word
        if word == "Running" and is_off(self.view, node_of(pod)):
            return tr("no response"), "bad"
        if word == "Running" and not is_ready(pod):
            return tr("not ready"), "wait"
        return shortened(word), TONES.get(tone_of(word), "")


def pod_name(pod: Obj) -> str:
    """Return a Pod's name. A long one loses its template hash first, as in `storefront x2k4p`."""
    name = key_of(pod).name
    if len(name) > HASHED_NAME_MAX:
        name = name.replace(f"-{labels_of(pod).get(TEMPLATE_HASH)}-", " ")
    return shortened(name, NAME_MAX, tail=SUFFIX_LENGTH)


def _workload(view: ClusterView, resource: str, workload: Obj) -> tuple[str, Tone]:
    state = compact(resource, workload) or {}
    if "phase" in state:
        return state["phase"], TONES.get(state["phase"], "")
    if "schedule" in state:
        return ("Suspended", "gone") if state["suspended"] else (shortened(state["schedule"]), "")
    counts = replica_counts(view, workload)
    if not counts.desired:
        return tr("scaled to 0"), "gone"
    ready, desired, existing = counts.ready, counts.desired, counts.existing
    total = existing if desired <= ready < existing else desired  # a rollout's extra Pod counts, as in an incident
    return tr("{ready} of {total} ready", ready=ready, total=total), "wait" if ready < total else ""
