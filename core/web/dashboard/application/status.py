"""The status in the corner of a card."""

from collections import Counter
from functools import cached_property

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.pod_states import tone_of
from core.analysis.readmodel.secrecy import EXPLANATIONS
from core.lib.kube.nodes import word_of
from core.lib.kube.objects import Key, Obj, is_deleting, key_of
from core.lib.kube.pods import is_ready
from core.lib.kube.podsummary import summary
from core.lib.kube.resources import WORKLOADS
from core.lib.language import tr, trn
from core.web.dashboard.application.fields import shortened
from core.web.dashboard.application.model import Tone
from core.web.dashboard.feed.compact import compact, endpointslice
from core.web.dashboard.feed.custom import status_of

TONES: dict[str, Tone] = {
    "make": "wait",
    "wait": "wait",
    "bad": "bad",
    "done": "gone",
    "gone": "gone",
    "Pending": "wait",
    "Released": "wait",
    "Failed": "bad",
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
        if resource == "pods":
            return _pod(obj)
        if is_deleting(obj):
            return "Terminating", "gone"
        if resource in WORKLOADS:
            return _workload(compact(resource, obj) or {})
        if resource == "services":
            return self._service(obj)
        word, tone = status_of(obj)
        return shortened(word_of(obj) if resource == "nodes" else word), TONES.get(tone or word, "")

    def _service(self, service: Obj) -> tuple[str, Tone]:
        if EXPLANATIONS in self.view.hidden or service["spec"].get("type") == "ExternalName":
            return service["spec"].get("type", ""), ""
        count = self._ready_endpoints[key_of(service)]
        return trn("{count} endpoint", "{count} endpoints", count), "" if count else "wait"

    @cached_property
    def _ready_endpoints(self) -> Counter[Key]:
        counts = Counter[Key]()
        for obj in self.view.objects.all("endpointslices.discovery.k8s.io"):
            state = endpointslice(obj)
            counts[Key(key_of(obj).namespace, state["service"])] += state["ready"]
        return counts


def _pod(pod: Obj) -> tuple[str, Tone]:
    word = summary(pod).word
    if word == "Running" and not is_ready(pod):
        return tr("not ready"), "wait"
    return shortened(word), TONES.get(tone_of(word), "")


def _workload(state: Obj) -> tuple[str, Tone]:
    if "phase" in state:
        return state["phase"], TONES.get(state["phase"], "")
    if "schedule" in state:
        return ("Suspended", "gone") if state["suspended"] else (shortened(state["schedule"]), "")
    if not state["want"]:
        return tr("scaled to 0"), "gone"
    text = tr("{ready} of {total} ready", ready=state["ready"], total=state["want"])
    return text, "wait" if state["ready"] < state["want"] else ""
