"""Request refused: the API server did not do what somebody outside asked of it last."""

from core.apiserver.section.trace import Stage
from core.journal.events import RequestAnswered
from core.journal.terms import term
from core.language import marked, retold, tr, trc
from core.why.answer import Answer, Next, answer, fails
from core.why.requests import each_once
from core.why.silence import APISERVER, panel_of
from core.why.subjects import Thing
from core.why.symptoms import Symptom
from core.why.view import View

LOOKED_AT = 60  # entries, among which those from outside are few
REFUSALS = {
    # the stage that refused → why, as far as the stage says it
    Stage.AUTHENTICATION: marked("nobody knows who asked"),
    Stage.AUTHORIZATION: marked("no role lets {actor} do that"),
    Stage.DECODE: marked("what was sent is no such object"),
    Stage.MUTATING: marked("an admission plugin has something against it"),
    Stage.VALIDATION: marked("a field is not as it has to be"),
    Stage.VALIDATING: marked("an admission plugin has something against it"),
    Stage.REGISTRY: marked("it does not fit what is stored"),
    Stage.ETCD: marked("etcd did not take it"),
}


def why(view: View, thing: Thing) -> Answer | None:
    """Which stage refused, and in which words."""
    requests = each_once(view.journal(RequestAnswered, most=LOOKED_AT))
    last = next((request for request in requests if request.event.client), None)
    if last is None or not last.event.refused:
        return None
    event, address, when = last.event, panel_of(APISERVER), view.now - last.age
    who = next((line.who for line in event.stages if line.stage == event.refused and line.who), "")
    reason = tr(REFUSALS[Stage(event.refused)], actor=event.actor)
    if who:
        refused = tr(
            "Stage {stage} refused it ({who}): {reason}", stage=term(event.refused), who=retold(who), reason=reason
        )
    else:
        refused = tr("Stage {stage} refused it: {reason}", stage=term(event.refused), reason=reason)
    clauses = (
        fails(refused, address, trc("a proof", "its stages"), when),
        fails(tr("It said: {message}", message=event.message), address, trc("a proof", "its answer"), when),
    )
    request = f"{event.verb} {event.resource} {event.name}".rstrip()
    symptom = Symptom(
        marked("Why was it refused to {request}?"), marked("{subject} refused a request"), {"request": request}
    )
    later = Next(tr("nothing by itself: whoever asked is told, and asks differently or leaves it"), None, address)
    return answer(symptom, *clauses, then=later)
