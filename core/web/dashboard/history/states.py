"""The label and the tone of one version of an object. The rules are those of the diagram (`feed/compact.py`). Pure."""

from collections.abc import Callable

from core.analysis.readmodel.pod_states import tone_of
from core.lib.kube import unreadable
from core.lib.kube.nodes import pressures, word_of
from core.lib.kube.objects import Obj, is_deleting
from core.lib.kube.pods import is_ready
from core.lib.kube.podsummary import RUNNING, TERMINATING, summary
from core.lib.kube.resources import WORKLOADS
from core.lib.kube.storage import CLAIMS, VOLUMES, phase_of
from core.lib.language import marked
from core.web.dashboard.feed import compact
from core.web.dashboard.lanes import Label

State = tuple[Label, str]

READY = marked("{ready} of {total} ready")
UNREADY: Label = marked("Running, not ready"), {}
DELETED: State = (marked("deleted"), {}), ""
UNREADABLE: State = (unreadable.MARK, {}), "wait"
VERSION = marked("version {number}")
PHASE_TONES = {"Pending": "wait", "Suspended": "wait", "Failed": "bad", "Lost": "bad", "Complete": "done"}


def _pod(obj: Obj) -> State:
    word = summary(obj).word
    return (UNREADY, "wait") if word == RUNNING and not is_ready(obj) else (word, tone_of(word))


def _node(obj: Obj) -> State:
    word, notes = word_of(obj), list(pressures(obj))
    if obj.get("spec", {}).get("unschedulable"):
        notes.append("SchedulingDisabled")
    return ",".join([word, *notes]), "bad" if word != "Ready" else "wait" if notes else "ok"


def _count(ready: int, total: int, empty_tone: str) -> State:
    tone = empty_tone if not total else "ok" if ready >= total else "wait"
    return (READY, {"ready": ready, "total": total}), tone


def _workload(obj: Obj) -> State:
    row = compact.daemonset(obj) if obj.get("kind") == "DaemonSet" else compact.workload(obj)
    return _count(row["ready"], row["want"], "gone")


def _endpoints(obj: Obj) -> State:
    row = compact.endpointslice(obj)
    label, tone = _count(row["ready"], row["total"], "bad")
    return label, tone if row["ready"] else "bad"


def _phase(phase: str) -> State:
    return phase, PHASE_TONES.get(phase, "ok")


REPLICATED = tuple(resource for resource in WORKLOADS if not resource.endswith(".batch"))
STATES: dict[str, Callable[[Obj], State]] = {
    "pods": _pod,
    "nodes": _node,
    **dict.fromkeys(REPLICATED, _workload),
    "endpointslices.discovery.k8s.io": _endpoints,
    "jobs.batch": lambda obj: _phase(compact.job(obj)["phase"]),
    **dict.fromkeys((CLAIMS, VOLUMES), lambda obj: _phase(phase_of(obj))),
}


def state_of(resource: str, obj: Obj, version: int) -> State:
    """Return an object's state. One without a known status shows its `version`, which counts its writes."""
    if resource in STATES:
        return STATES[resource](obj)
    return (TERMINATING, "gone") if is_deleting(obj) else ((VERSION, {"number": version}), "done")
