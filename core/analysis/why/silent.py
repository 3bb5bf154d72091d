"""Component not responding: a component is stopped, paused or unreachable."""

from core.analysis.why.answer import Answer, Next, answer, fails
from core.analysis.why.kube_proxy import failing_pod
from core.analysis.why.last_fault import last_fault
from core.analysis.why.members import absent
from core.analysis.why.silence import APISERVER, CUT, Silence, outage, silence_of
from core.analysis.why.static_pods import causes, failing_api_servers, node_holding, remedy
from core.analysis.why.subjects import MEMBER, Thing, part_at
from core.analysis.why.symptoms import NOT_WORKING, SILENT, Symptom
from core.analysis.why.units import failing_unit, refused_kubelet
from core.analysis.why.view import View
from core.analysis.why.webhooks import without_lease
from core.lib.language import marked, tr, trc
from core.models import State

STORELESS = Symptom(marked("Why can it not store anything?"), marked("{subject} cannot store anything"))
UNHEARD = NOT_WORKING
HEALED = {
    State.STOPPED: marked("this does not resolve on its own: restart it"),
    State.PAUSED: marked("this does not resolve on its own: resume it"),
    CUT: marked("this does not resolve on its own: reconnect the network link"),
}


def why(view: View, thing: Thing) -> Answer | None:
    """What is between it and the others, and whose doing that is."""
    if thing.kind == MEMBER:
        row = next(row for row in view.status["etcd"]["members"] if row["name"] == thing.address.partition("/")[2])
        found = tuple(absent(view, row))
        is_static = row["state"] == State.STOPPED and node_holding(view, row["name"])
        return answer(SILENT, *found, then=remedy(view, row["name"]) if is_static else ()) if found else None
    part = part_at(view, thing.address)
    silence = outage(view) if thing.kind == APISERVER else part and silence_of(view, part.target)
    if not silence and thing.kind == APISERVER and (servers := failing_api_servers(view)):
        return answer(UNHEARD, *causes(view, servers[0]), then=remedy(view, servers[0]))
    if not silence and part and part.kind == "kubelet":
        return refused_kubelet(view, part.node, UNHEARD)
    if not silence:
        return without_lease(view, part.kind) if part else None
    if silence.subject != thing.address:
        symptom = STORELESS if thing.kind == APISERVER else UNHEARD
        return answer(symptom, fails(silence.sentence, silence.subject), because=silence.subject)
    state = fails(silence.sentence, thing.address, trc("a proof", "its state"))
    if silence.state == State.STOPPED and node_holding(view, silence.target):
        return answer(SILENT, state, *causes(view, silence.target), then=remedy(view, silence.target))
    if silence.state == State.STOPPED and (
        failing := failing_unit(view, silence.target) or failing_pod(view, silence.target, state)
    ):
        return failing
    return answer(SILENT, state, *last_fault(view, silence.target), then=mended(silence))


def mended(silence: Silence) -> tuple[Next, ...]:
    """Here nothing of that heals by itself."""
    heals = HEALED.get(silence.state, marked("this does not resolve on its own: undo the fault"))
    return (Next(tr(heals), None, silence.subject),)
