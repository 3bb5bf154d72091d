"""When each step of an explanation became true, as far as the cluster has recorded that."""

from collections.abc import Sequence
from contextlib import suppress
from functools import cache

from core.analysis.incidents.evidence import onset_of
from core.analysis.incidents.grouping import Incident
from core.analysis.incidents.onsets import outages
from core.analysis.incidents.requests import SERVICE, incoming
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.answer import Clause, Evidence, Verdict
from core.analysis.why.availability import panel_of
from core.analysis.why.saturation import SAMPLES_BACK, Server
from core.analysis.why.subjects import MEMBER, UnknownSubject, subject_at
from core.journal.events import UsageSampled
from core.journal.traffic import is_troubled
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import is_ready, node_of
from core.lib.language import trc
from core.models import wire_of


def step_times(view: ClusterView, incident: Incident, clauses: Sequence[Clause]) -> list[float | None]:
    """Return a cluster time for each clause: that of its proof, or else since when its subject has been failing.

    A step that would begin after one of its effects has only recurred then, and gets no time.
    """
    since = cache(lambda evidence: _failing_since(view, incident, evidence))
    earliest = min((each.time for each in incident.causes), default=0.0)
    times = (each.evidence.at or (None if each.verdict == Verdict.HOLDS else since(each.evidence)) for each in clauses)
    known = [max(time, earliest) if time and earliest - 1 < time < view.now else None for time in times]
    return [time if time and time == min(filter(None, known[number:])) else None for number, time in enumerate(known)]


def _failing_since(view: ClusterView, incident: Incident, evidence: Evidence) -> float | None:
    subject = evidence.subject
    for part in view.parts.values():
        if not part.runs and panel_of(part.target) == subject:
            return view.now - part.age
    if subject.startswith(f"{MEMBER}/"):  # its onset is that of the lost quorum
        if evidence.what == trc("a proof", "its peers") and len(incident.causes) > 1:
            return None  # any of these faults can have taken its last peer
        fault = incident.fault_on(subject.removeprefix(f"{MEMBER}/"))
        return fault.time if fault else None
    if subject.startswith("node/") and (age := view.cuts.get(wire_of(subject.removeprefix("node/")))) is not None:
        return view.now - age
    with suppress(UnknownSubject):
        target = subject_at(view, subject)
        if target.kind == "pods" and evidence.what == trc("a proof", "its usage"):
            return _overloaded_since(view, target.obj)
        if target.kind == "services" and any(map(is_troubled, incoming(view, str(target.key)))):
            outage = outages(view).get(f"{SERVICE}{target.key}")
            return outage.start if outage else None
        if target.kind == "pods" and is_ready(target.obj):
            return None
        if onset := onset_of(view, target, {}):
            return onset.time
    return None


def _overloaded_since(view: ClusterView, pod: Obj) -> float | None:
    key, since = str(key_of(pod)), None
    for past in view.journal(UsageSampled, most=SAMPLES_BACK, node=node_of(pod)):
        if not any(row.pod == key and Server(row, past.event).is_overloaded for row in past.event.pods):
            return since
        since = view.now - past.age
    return None
